import { describe } from "@jest/globals";
import { debezium } from "../../../tools/local/images/debezium.ts";
import { testConnector } from "./all-suites.ts";

describe("Debezium 3.8", () => testConnector(debezium, 26220));
