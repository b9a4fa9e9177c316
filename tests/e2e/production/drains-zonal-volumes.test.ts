import { testDrains } from "../support/nodes/drains.ts";
import { workers } from "../support/nodes/nodes.ts";

testDrains(workers);
