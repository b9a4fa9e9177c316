/** End-to-end tests: started by `npm test`, which gives them a cluster. */
import unit from "./jest.config.mjs";

/** @type {import("jest").Config} */
export default {
  ...unit,
  testMatch: ["<rootDir>/tests/e2e/**/*.test.ts"],
  reporters: ["<rootDir>/tests/e2e/support/reporter.mjs"],
  // The runner chooses the stack files, and some suites that gate no update test the files that we ship.
  globalSetup: undefined,
  setupFilesAfterEnv: [],
  maxWorkers: 1,
  testTimeout: 1_260_000,
};
