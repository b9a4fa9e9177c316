/** End-to-end tests: started by `npm test`, which gives them a cluster. */
import unit from "./jest.config.mjs";

/** @type {import("jest").Config} */
export default {
  ...unit,
  testMatch: ["<rootDir>/tests/e2e/**/*.test.ts"],
  reporters: ["<rootDir>/tests/e2e/support/reporter.mjs"],
  maxWorkers: 1,
  testTimeout: 1_260_000,
};
