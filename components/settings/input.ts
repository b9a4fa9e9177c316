import type { SchemaInput } from "./schema.ts";

/** The package has this type with descriptions and defaults: see tools/pages/settings-type.ts. */
export type SettingsInput = SchemaInput;
