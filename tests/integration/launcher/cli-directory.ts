import { cacheDirectory } from "../../../tools/launcher/cache-directory.ts";
import { buildCli, findCli } from "../../../tools/launcher/pulumi/cli.ts";
import { silentReporter } from "../../support/silent-reporter.ts";

/** Directory of the Pulumi CLI that the launcher would use. */
export async function cliDirectory(): Promise<string> {
  const cacheDir = cacheDirectory();
  return ((await findCli(cacheDir, silentReporter)) ?? (await buildCli(cacheDir, silentReporter))).directory;
}
