// npm's script `prepare`: compiles the project to dist/, which is what the package contains. Node strips no types below
// node_modules. It also runs after `npm ci` in a checkout, where nothing is to be done.
import { readFileSync } from "node:fs";
import { cp, mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const root = resolve(dirname(fileURLToPath(import.meta.url)), "../..");
const dist = join(root, "dist");

async function build() {
  const { compile, compileProject } = await import("../../policies/build.mjs");
  await rm(dist, { recursive: true, force: true });
  await Promise.all([compile(), compileProject(join(root, "tools", "package", "tsconfig.json"), dist)]);
  const { settingsDeclaration } = await import("../../dist/tools/pages/settings-type.js");
  await writeFile(join(dist, "components", "settings", "input.d.ts"), settingsDeclaration());
  await removeUnusedDeclarations();
  for (const folder of ["components", "tools"]) await copy(folder);
  for (const file of await readdir(root)) if (/^Pulumi\..*yaml$/.test(file)) await copy(file);
  await copy("stack.schema.json");
  for (const part of ["bin", "mandatory.json", "package.json", "PulumiPolicy.yaml"]) await copy(join("policies", part));
  await cp(join(root, "policies", "README.md"), join(dist, "policies", "README.md"));
  for (const role of ["deployer", "preview"]) await copy(join("docs", `${role}-role.yaml`));
  await writeManifest();
  for (const store of ["search", "kafka/statefulset"]) await writeProgram(store);
}

/** The package has the programs of the search workers and of Kafka's Jobs ready: it has no TypeScript sources to bundle. */
async function writeProgram(store) {
  const { bundle, programFile } = await import(`../../dist/components/stores/${store}/program.js`);
  const folder = join("components", "stores", store);
  await writeFile(join(dist, folder, programFile), bundle(join(root, folder)));
}

/** Scripts, SQL, configuration and sources of other languages, but no pages and nothing that only a checkout uses. */
const isReadByCode = (file) =>
  !/(^|\/)node_modules$|\.(ts|md)$|^tools\/(launcher\/(bootstrap\.mjs|go\/kubeconform)|package\/(prepare\.mjs|tsconfig\.json))$/.test(
    file,
  );

async function copy(name) {
  await mkdir(dirname(join(dist, name)), { recursive: true });
  await cp(join(root, name), join(dist, name), {
    recursive: true,
    filter: (source) => isReadByCode(relative(root, source)),
  });
}

/** Keeps the declarations that those of the package's entry point refer to. */
async function removeUnusedDeclarations() {
  const used = new Set();
  const use = (file) => {
    if (used.has(file)) return;
    used.add(file);
    const imports = readFileSync(join(dist, file), "utf8").matchAll(/(?:from |import\()"(\.[^"]+)\.ts"/g);
    for (const [, name] of imports) use(join(dirname(file), `${name}.d.ts`));
  };
  use("components/index.d.ts");
  const files = await readdir(dist, { recursive: true });
  const unused = files.filter((file) => file.endsWith(".d.ts") && !used.has(file));
  await Promise.all(unused.map((file) => rm(join(dist, file))));
}

/** A package.json for the compiled code, which reads the pinned versions in it. It has no name: dist/ is no package. */
async function writeManifest() {
  const { type, dependencies, devDependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const sdk = "@pulumi/pulumi";
  const manifest = { type, dependencies: { ...dependencies, [sdk]: devDependencies[sdk] } };
  await writeFile(join(dist, "package.json"), JSON.stringify(manifest, undefined, 2));
}

/** Whether a package manager is about to pack this folder: for an archive, or for a dependency with a git URL. */
function isPacked() {
  const { npm_package_resolved: source, npm_config_user_agent: manager = "" } = process.env;
  // npm then says which folder. pnpm and Yarn do not, but nobody installs a checkout with them: its lock file is npm's.
  return source !== undefined || /^(pnpm|yarn)\//.test(manager);
}

if (process.argv[2] === "--remove") await rm(dist, { recursive: true, force: true });
else if (isPacked()) await build();
