import { parseManifest } from "../../components/layer/operators/manifest.ts";
import type { ExportedState } from "../../tools/launcher/drift/exported-state.ts";
import { succeed } from "../support/command.ts";
import { isReady, kubectl, list, type Pod } from "./support/kubernetes.ts";
import { hosts, passwordOf, primary, replica, replicaStreams } from "./support/postgresql.ts";
import { renderedDifferences } from "./support/rendered.ts";
import { session } from "./support/session.ts";
import { outputs, planned, pulumi } from "./support/stack.ts";

describe("a new stack", () => {
  test("has all eleven pods Ready, all Jobs completed and a streaming replica when up ends", async () => {
    const pods = await list<Pod>("pods");
    const ours = pods.filter(({ metadata }) => metadata.labels?.["app.kubernetes.io/part-of"] === "bana-data-layer");
    const ofJobs = ours.filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind === "Job");
    const serving = ours.filter((pod) => !ofJobs.includes(pod));
    const names = ["nx-debezium-", ...[0, 1, 2].map((ordinal) => `nx-kafka-${ordinal}`), "nx-pgbouncer-", primary.name];
    names.push(replica.name, ...[0, 1, 2].map((ordinal) => `nx-redis-${ordinal}`), "nx-typesense-0");
    expect(serving.map(({ metadata }) => metadata.name).sort()).toEqual(
      names.map((name) => (name.endsWith("-") ? (expect.stringMatching(`^${name}`) as unknown) : name)),
    );
    expect(serving.filter((pod) => !isReady(pod)).map(({ metadata }) => metadata.name)).toEqual([]);
    expect(ofJobs.filter(({ status }) => status.phase !== "Succeeded").map(({ metadata }) => metadata.name)).toEqual(
      [],
    );
    expect(await replicaStreams()).toBe(true);
  });

  // This comes before the refresh, which rewrites the state's inputs in the API server's notation.
  describe("and the output of npm run render", () => {
    let yaml: string;
    beforeAll(async () => {
      yaml = await succeed("npm", ["run", "--silent", "render", "--", "--stack", "local"], { cwd: session().checkout });
    });

    test("have the same objects, except for generated values", async () => {
      const state = JSON.parse(await pulumi("stack", "export", "--show-secrets")) as ExportedState;
      expect(renderedDifferences(yaml, state)).toEqual([]);
    });

    test("cannot share a password, because Kubernetes refuses every rendered Secret", async () => {
      const secrets = parseManifest(yaml).filter(({ kind }) => kind === "Secret");
      expect(secrets.length).toBeGreaterThan(6);
      for (const secret of secrets) {
        const created = kubectl(["create", "--dry-run=server", "--filename=-"], JSON.stringify(secret));
        await expect(created).rejects.toThrow("illegal base64 data");
      }
    });
  });

  test("has no changes in a second preview", async () => {
    expect(await planned()).toEqual([]);
  });

  test("has no changes in a refresh", async () => {
    await pulumi("refresh", "--yes", "--skip-preview", "--expect-no-changes");
  });

  test("has connection details in its outputs, and encrypts passwords in outputs and state", async () => {
    const password = await passwordOf("nx_seller_operator");
    expect(JSON.stringify(await outputs("--show-secrets"))).toContain(password);
    const plain = JSON.stringify(await outputs());
    expect(plain).toContain(hosts.pgbouncer);
    expect(plain).not.toContain(password);
    expect(await pulumi("stack", "export")).not.toContain(password);
  });
});
