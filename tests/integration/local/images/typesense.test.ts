import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { assemble, projectInputs } from "../../../../tools/local/artifacts/rootfs.ts";
import { images } from "../../../../tools/local/images/list.ts";
import { typesense } from "../../../../tools/local/images/typesense.ts";
import { typesenseServer } from "../../../support/servers/store-programs.ts";

const log = { path: "/dev/null", note: () => undefined, progress: () => undefined };
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "bana-typesense-image-"));
});
afterEach(() => {
  jest.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

function choose(server: string | undefined): void {
  jest.replaceProperty(process, "env", { ...process.env, BANA_TYPESENSE_SERVER: server });
}

function program(content: string, mode = 0o700): string {
  const file = path.join(folder, "my server");
  writeFileSync(file, content, { mode });
  return file;
}

describe("BANA_TYPESENSE_SERVER", () => {
  test("becomes the image's entry point, for any user, and the server of the tests", async () => {
    const server = program("27.1");
    choose(server);
    const { filesystem, config } = typesense();
    const root = path.join(folder, "root");
    await assemble(log, folder, root, { ...filesystem, debian: undefined });
    const entryPoint = path.join(root, config.entrypoint?.[0] ?? "");
    expect(readFileSync(entryPoint, "utf8")).toBe("27.1");
    expect(statSync(entryPoint).mode & 0o777).toBe(0o755);
    expect(await typesenseServer()).toBe(server);
  });

  test("rebuilds only Typesense's image, and again when the program's content changes", () => {
    const inputs = () => images().map((image) => JSON.stringify([image, projectInputs(image.filesystem)]));
    choose(undefined);
    for (const content of ["27.1", "29.0"]) {
      const before = inputs();
      choose(program(content));
      expect(inputs().filter((one) => !before.includes(one))).toEqual([expect.stringContaining("pypi-typesense")]);
    }
  });

  test.each([
    ["is empty", () => ""],
    ["is a relative path", () => "typesense-server"],
    ["does not exist", () => path.join(folder, "missing")],
    ["is not a file", () => folder],
    ["is an empty file", () => program("")],
    ["is not executable (chmod +x)", () => program("27.1", 0o600)],
  ])("is refused if it %s", (problem, value) => {
    const server = value();
    choose(server);
    expect(typesense).toThrow(`BANA_TYPESENSE_SERVER="${server}" ${problem}. Set it to the absolute path`);
  });
});
