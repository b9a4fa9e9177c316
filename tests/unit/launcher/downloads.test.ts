import { existsSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { forgetOldFailures, tryDownload } from "../../../tools/launcher/pulumi/downloads.ts";
import { silentReporter as report } from "../../support/silent-reporter.ts";

let cacheDir: string;
beforeEach(() => {
  cacheDir = mkdtempSync(path.join(tmpdir(), "bana-downloads-"));
});
afterEach(() => rmSync(cacheDir, { recursive: true }));

const download = (fill: (directory: string) => Promise<void>) =>
  tryDownload({ key: { cacheDir, name: "program", inputs: { version: "1" } }, title: "Looking", report, fill });

const unreachable = () => Promise.reject(new Error("no route to host"));
const works = (directory: string) => {
  writeFileSync(path.join(directory, "program"), "");
  return Promise.resolve();
};

/** Sets the time of the recorded failures. */
function failedHoursAgo(hours: number): void {
  const directory = path.join(cacheDir, "failed-downloads");
  const seconds = Date.now() / 1000 - hours * 3600;
  for (const name of readdirSync(directory)) utimesSync(path.join(directory, name), seconds, seconds);
}

test("a download is kept in the cache", async () => {
  const entry = (await download(works)) ?? "";
  expect(existsSync(path.join(entry, "program"))).toBe(true);
  expect(await download(unreachable)).toBe(entry);
});

test("a failed download is not tried again until its failure is old and forgotten", async () => {
  expect(await download(unreachable)).toBeUndefined();
  failedHoursAgo(11);
  forgetOldFailures(cacheDir);
  expect(await download(works)).toBeUndefined();

  failedHoursAgo(13);
  expect(await download(works)).toBeUndefined();
  forgetOldFailures(cacheDir);
  expect(await download(works)).toBeDefined();
});

test("there is nothing to forget in an empty cache", () => {
  expect(() => forgetOldFailures(cacheDir)).not.toThrow();
});
