/** PostgreSQL's pods for a test file. The benchmark, which runs without Jest, uses postgresql-pod.ts directly. */
import { afterAll, beforeAll } from "@jest/globals";
import { prepareImage, removeScripts } from "./postgresql-pod.ts";

export * from "./postgresql-pod.ts";

beforeAll(prepareImage);
afterAll(removeScripts);
