/**
 * Usage: node deployment.ts CHECKOUT SHAPE. Runs the checkout's program without an engine, and prints its outputs and the URNs that
 * hold data. It relies only on components/program.ts and on the settings, which every release has.
 */
import * as pulumi from "@pulumi/pulumi";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { record } from "../../tools/launcher/render/record.ts";

const [root = "", shape = ""] = process.argv.slice(2);
const project = "bana-data-layer";

function operator(file: string) {
  const manifest = path.join(import.meta.dirname, "../support/golden/operators", file);
  return { manifest, sha256: createHash("sha256").update(readFileSync(manifest)).digest("hex") };
}

/** These are not the shipped stack files, so that a change of those does not look like a lost resource. */
const shapes: Readonly<Record<string, object>> = {
  statefulsets: { tls: { mode: "offered" } },
  operators: {
    objectStore: { bucket: "backups", credentials: { accessKeyId: "id", secretAccessKey: "key" } },
    operators: {
      cloudNativePg: operator("cloudnative-pg.yaml"),
      barmanCloud: operator("barman-cloud.yaml"),
      strimzi: { mode: "existing" },
    },
    postgresql: { implementation: "cloudnative-pg" },
    kafka: { implementation: "strimzi" },
    redis: { replicasPerMaster: 2 },
    typesense: { replicas: 3 },
  },
};

/** Starts an empty cluster, in which the checks may look up nothing, and points `KUBECONFIG` at it. */
async function useEmptyCluster(): Promise<void> {
  const server = createServer(({ url = "" }, response) => {
    const isDiscovery = /^\/(api(\/v1)?|apis\/[^/]+\/[^/]+)$/.test(url);
    response.writeHead(url.includes("cnpg.io") ? 404 : isDiscovery ? 200 : 403).end('{"resources":[]}');
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const cluster = {
    server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    "insecure-skip-tls-verify": true,
  };
  const folder = mkdtempSync(path.join(tmpdir(), "bana-release-"));
  process.on("exit", () => rmSync(folder, { recursive: true }));
  const contexts = [{ name: "empty", context: { cluster: "empty", user: "any" } }];
  const file = path.join(folder, "kubeconfig");
  writeFileSync(file, JSON.stringify({ clusters: [{ name: "empty", cluster }], contexts }));
  Object.assign(process.env, { KUBECONFIG: file, NO_PROXY: "127.0.0.1" });
}

/** Parts of the SDK's stand-in for the engine. */
interface Request {
  getName(): string;
  getType(): string;
  getParent(): string;
  getProtect(): boolean;
  getAliasurnsList(): string[];
}
interface Monitor {
  newUrn: (parent: string, type: string, name: string) => string;
  registerResource: (request: Request, done: unknown) => unknown;
  supportsFeature: (request: { getId(): string }, done: (error: null, answer: object) => void) => unknown;
}

/** Besides what is protected: servers, generated passwords and IDs, and the layer's CA. */
const holdsData = /:StatefulSet::|:PersistentVolumeClaim::|\$random:[^$]+(?<!-tls-step)$|:Stash::nx-tls-authority/;

const [urns, aliases]: [string[], string[]] = [[], []];

function watchUrns(): void {
  const monitor = pulumi.runtime.getMonitor() as unknown as Monitor;
  const { registerResource, supportsFeature } = monitor;
  // The stand-in would leave out all ancestors except for the parent.
  monitor.newUrn = (parent, type, name) => {
    const ancestors = parent.split("::")[2] ?? "pulumi:pulumi:Stack";
    return `urn:pulumi:${shape}::${project}::${ancestors === "pulumi:pulumi:Stack" ? "" : `${ancestors}$`}${type}::${name}`;
  };
  // Without this feature, the SDK resolves aliases to URNs itself.
  monitor.supportsFeature = (request, done) =>
    request.getId() === "aliasSpecs"
      ? done(null, { getHassupport: () => false })
      : supportsFeature.call(monitor, request, done);
  monitor.registerResource = (request, done) => {
    const urn = monitor.newUrn(request.getParent(), request.getType(), request.getName());
    if (request.getProtect() || holdsData.test(urn)) urns.push(urn);
    aliases.push(...request.getAliasurnsList());
    return registerResource.call(monitor, request, done);
  };
}

await useEmptyCluster();
const { outputs } = await record(project, shape, async () => {
  watchUrns();
  const sections = Object.entries({ cluster: { context: "empty" }, ...shapes[shape] });
  pulumi.runtime.setAllConfig(
    Object.fromEntries(sections.map(([name, value]) => [`${project}:${name}`, JSON.stringify(value)])),
  );
  const { program } = (await import(path.join(root, "components/program.ts"))) as {
    program: () => Promise<Record<string, unknown>>;
  };
  return program();
});
const stores = (outputs["stores"] as readonly { name: string }[]).map(({ name }) => `stores[${name}]`);
process.stdout.write(`\n${JSON.stringify({ outputs: [...Object.keys(outputs), ...stores], urns, aliases })}`, () =>
  process.exit(),
);
