import { existsSync, realpathSync, statSync } from "node:fs";
import { dirname, isAbsolute, join, relative, sep } from "node:path";

/**
 * The file that findings point to, as a path from the repository's root: the configuration, or else the project file.
 * A state comes last, because nobody commits it.
 */
export function locationOf(config: string | undefined, state: string | undefined): string {
  const here = realpathSync(".");
  const project = findUp(here, "Pulumi.yaml") ?? findUp(here, "Pulumi.yml");
  const files = [config, project, state].flatMap((file) =>
    file && statSync(file).isFile() ? [realpathSync(file)] : [],
  );
  const git = [here, ...files].map((path) => findUp(path, ".git")).find(Boolean);
  const paths = files.map((file) => relative(git ? dirname(git) : here, file));
  const inside = paths.find((path) => !path.startsWith(`..${sep}`) && !isAbsolute(path));
  return (inside ?? paths[0] ?? "Pulumi.yaml").replaceAll(sep, "/");
}

function findUp(directory: string, name: string): string | undefined {
  if (existsSync(join(directory, name))) return join(directory, name);
  return dirname(directory) === directory ? undefined : findUp(dirname(directory), name);
}
