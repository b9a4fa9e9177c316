import { afterAll, expect, jest, test } from "@jest/globals";
import { globSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { linkPlugins, type PluginOptions } from "../../../tools/launcher/pulumi/plugins.ts";

const folder = realpathSync(mkdtempSync(path.join(tmpdir(), "bana-plugins-")));
afterAll(() => rmSync(folder, { recursive: true }));

test("plugins stay usable in a shell whose PULUMI_HOME is that of the state directory", async () => {
  const install = 'install -D /bin/true "$PULUMI_HOME/plugins/$3-$4-v$5/pulumi-$3-$4"';
  writeFileSync(path.join(folder, "pulumi"), `#!/bin/sh\n${install}\n`, { mode: 0o755 });
  const log = { path: path.join(folder, "log"), note: jest.fn(), progress: jest.fn() };
  const options: PluginOptions = {
    cacheDir: path.join(folder, "cache"),
    home: path.join(folder, "home"),
    cli: { directory: folder, hasLanguageHost: true },
    report: { phase: (_, work) => work(log), warn: jest.fn() },
  };
  jest.replaceProperty(process, "env", { PATH: "/usr/bin:/bin", PULUMI_HOME: options.home });
  const downloaded = await linkPlugins(options);
  await linkPlugins(options);
  const links = globSync(path.join(options.home, "plugins/*/*")).sort();
  expect(links.map((link) => realpathSync(link))).toEqual(downloaded.map(({ program }) => program));
});
