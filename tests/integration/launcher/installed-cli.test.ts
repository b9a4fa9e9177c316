import { mkdtempSync, readdirSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, jest, test } from "@jest/globals";
import { cacheDirectory } from "../../../tools/launcher/cache-directory.ts";
import { findCli } from "../../../tools/launcher/pulumi/cli.ts";
import { silentReporter } from "../../support/silent-reporter.ts";
import { cliDirectory } from "./cli-directory.ts";

const home = mkdtempSync(path.join(tmpdir(), "bana-pulumi-home-"));
afterAll(() => rmSync(home, { recursive: true }));

// The first run may build Pulumi.
test("a Pulumi on PATH is taken, and the user's Pulumi home stays untouched", async () => {
  const directory = await cliDirectory();
  const PATH = [directory, process.env["PATH"]].join(path.delimiter);
  jest.replaceProperty(process, "env", { ...process.env, PATH, PULUMI_HOME: home });
  expect(await findCli(cacheDirectory(), silentReporter)).toMatchObject({ directory: realpathSync(directory) });
  expect(readdirSync(home)).toEqual([]);
}, 1_800_000);
