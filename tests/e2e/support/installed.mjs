// Another team's program: makes the data layer of the installed package, without a cluster, and prints its stores.
import * as pulumi from "@pulumi/pulumi";
import { DataLayer, prepareDataLayer, readSettings } from "bana-data-layer";

await pulumi.runtime.setMocks({
  newResource: ({ name, inputs }) => ({ id: name, state: { ...inputs, result: "generated" } }),
  call: ({ inputs }) => inputs,
});
// The SDK's stand-in for the engine does not know hooks.
const registered = (_request, done) => done(null, {});
Object.assign(pulumi.runtime.getMonitor(), { registerResourceHook: registered, registerErrorHook: registered });

const settings = readSettings("bana-data-layer", {
  "bana-data-layer:cluster": '{"context":"none"}',
  // The package has the workers' program, and nothing to build it with.
  "bana-data-layer:search":
    '{"collections":{"brands":{"documents":"sale.brands","fields":[{"name":"title","type":"string"}]}}}',
});
await prepareDataLayer(settings).catch(({ message }) => console.log(message));

const found = { hasLayer: false, existing: () => Promise.resolve([]) };
const { context } = settings.cluster;
const args = { settings, manifests: undefined, context, postgresqlClusters: new Map(), found };
const layer = new DataLayer("bana", args);
console.log(layer.connections.map(({ name }) => name).join(" "));
