import { expect, test } from "@jest/globals";
import { settingsSchema } from "../../../components/settings/schema.ts";
import { configurationPage, reference } from "../../../tools/pages/configuration.ts";
import { expectPage } from "./page.ts";

test("docs/configuration.md matches the schema (npm run docs regenerates it)", () => {
  expectPage("configuration.md", configurationPage);
});

const settings = reference(settingsSchema);

test("every setting has a description that stands on its own", () => {
  expect(settings.match(/^\| `[^`]+` +\| +(\||(?!rclone)[a-z]).*/gm)).toBeNull();
});

test("the entries of an optional list are not shown as required", () => {
  expect(settings.match(/^\| `[^`]+\[\]` .*required.*/gm)).toBeNull();
});
