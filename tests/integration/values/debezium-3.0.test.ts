import { describe } from "@jest/globals";
import { specifiedDebezium } from "../../../tools/local/images/debezium.ts";
import { testConnector } from "./all-suites.ts";

describe("Debezium 3.0", () => testConnector(specifiedDebezium, 26200));
