/**
 * The values in change events, with the real connector. The tests of a version share one worker and one database. Each version has a file,
 * so that both run at the same time.
 */
import { afterAll, afterEach, beforeAll, describe } from "@jest/globals";
import type { Image } from "../../../tools/local/images/image.ts";
import { Capture } from "./capture.ts";
import { testCaches } from "./suites/caches.ts";
import { testExclusions } from "./suites/exclusions.ts";
import { testHistories } from "./suites/histories.ts";
import { testInterruptions } from "./suites/interruptions.ts";
import { testMigrations } from "./suites/migrations.ts";
import { testNames } from "./suites/names.ts";
import { testNulls } from "./suites/nulls.ts";
import { testObstacles } from "./suites/obstacles.ts";
import { testRaces } from "./suites/races.ts";
import { testTypes } from "./suites/types.ts";

export function testConnector(image: Image, port: number): void {
  const capture = new Capture(image, port);
  beforeAll(() => capture.start(), 900_000);
  afterEach(() => capture.clear());
  afterAll(() => capture.remove());

  describe("nulls:", () => testNulls(capture));
  describe("types:", () => testTypes(capture));
  describe("names:", () => testNames(capture));
  describe("migrations:", () => testMigrations(capture));
  describe("caches:", () => testCaches(capture));
  describe("races:", () => testRaces(capture));
  describe("interruptions:", () => testInterruptions(capture));
  describe("histories:", () => testHistories(capture));
  describe("obstacles:", () => testObstacles(capture));
  describe("exclusions:", () => testExclusions(capture));

  // Any column filter changes the snapshot queries of all tables.
  describe("with a column filter,", () => {
    beforeAll(async () => {
      await capture.superuser.query("create schema away; create table away.other (token text)");
      await capture.exclude(["away.other.token"]);
    });
    describe("races:", () => testRaces(capture));
    describe("interruptions:", () => testInterruptions(capture));
  });
}
