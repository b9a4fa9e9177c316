import { expect, test } from "@jest/globals";
import path from "node:path";
import ts from "typescript";
import { settingsDeclaration } from "../../../tools/pages/settings-type.ts";

const components = path.resolve(import.meta.dirname, "../../../components");
const [declaration, program] = [path.join(components, "settings/input.ts"), path.join(components, "user.ts")];
const text = `import type { DataLayerCreateArgs } from "./create-args.ts";
import type { SchemaInput } from "./settings/schema.ts";
export const args: DataLayerCreateArgs = { redis: { masters: 6 }, clients: { reports: { namespace: "bi" } } };
export const acceptsAll = (input: SchemaInput): import("./settings/input.ts").SettingsInput => input;
// @ts-expect-error
export const wrong: DataLayerCreateArgs = { kafka: { implementation: "other" } };`;

test("an editor shows the description and default of a setting of DataLayer.create, and checks its type", () => {
  const files = { [declaration]: settingsDeclaration(), [program]: text };
  const editor = ts.createLanguageService({
    ...ts.sys,
    useCaseSensitiveFileNames: () => true,
    getCompilationSettings: () => ({
      strict: true,
      module: ts.ModuleKind.NodeNext,
      allowImportingTsExtensions: true,
      types: [],
    }),
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getScriptFileNames: () => [program],
    getScriptVersion: () => "1",
    getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(files[file] ?? ts.sys.readFile(file) ?? ""),
  });
  const hover = (word: string) => editor.getQuickInfoAtPosition(program, text.indexOf(word));
  expect(ts.displayPartsToString(hover("masters")?.documentation)).toMatch(/masters|shards/i);
  expect(hover("masters")?.tags).toMatchObject([{ name: "default", text: [{ text: "3" }] }]);
  expect(hover("namespace")?.tags).toMatchObject([{ name: "default", text: [{ text: '"nx-backend"' }] }]);
  const errors = [declaration, program].flatMap((file) => editor.getSemanticDiagnostics(file));
  expect(errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"))).toEqual([]);
});
