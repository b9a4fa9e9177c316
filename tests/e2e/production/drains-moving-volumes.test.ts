import { testDrains } from "../support/nodes/drains.ts";
import { letVolumesMove, workers } from "../support/nodes/nodes.ts";

beforeAll(letVolumesMove);

testDrains(workers.toReversed());
