import { DataLayer } from "bana-data-layer";

/** Add settings here, such as `redis: { masters: 3 }`. Those under `bana-data-layer:` in the stack's configuration override them. */
const layer = await DataLayer.create("bana", {});

/** How to connect to each store. */
export const stores = layer.connections;
