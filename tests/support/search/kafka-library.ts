/** Import this first. The Kafka client is an ES module, which Node can require and jest cannot. */
import { runInThisContext } from "node:vm";

const mockRequire = (runInThisContext("process") as NodeJS.Process)
  .getBuiltinModule("module")
  .createRequire(import.meta.filename);
jest.doMock("@platformatic/kafka", () => mockRequire("@platformatic/kafka") as unknown);
