/** What `import ... from "bana-data-layer"` gives to other Pulumi programs: see docs/package.md. */
export type { Connection } from "./contract/connection.ts";
export type { DataLayerCreateArgs } from "./create-args.ts";
export { DataLayer } from "./data-layer.ts";
export { prepareDataLayer, readSettings, type DataLayerArgs } from "./prepare.ts";
export type { Settings } from "./settings/index.ts";
