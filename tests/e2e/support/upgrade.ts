/**
 * A layer of a released version is upgraded as docs/upgrade.md says, with plain Pulumi and the kubeconfigs that users have. Its owner
 * takes the safe value in every choice; production/last-release.test.ts keeps the former behaviour.
 */
import { rmSync } from "node:fs";
import { eventually } from "../../support/eventually.ts";
import { ApplicationPod } from "./application-pod.ts";
import { missing, none, removeApplication, startApplication, startWriting, written } from "./application.ts";
import { toolOnBroker } from "./kafka.ts";
import { get, kubectl, type Named } from "./kubernetes.ts";
import { localImages } from "./local-images.ts";
import { tunnelTo } from "./other-addresses.ts";
import { primary, replica, sql } from "./postgresql.ts";
import { choicesIn, exactlyOnceSupport, expectOneRestart, provideRandomPlugin } from "./release.ts";
import { session } from "./session.ts";
import type { User } from "./user.ts";

const client = new ApplicationPod("reports", "client-rights.mjs", {
  namespace: "nx-backend",
  secret: "nx-client-reports",
});

/** With the passwords that its pod got before the upgrade. */
async function expectClientsRights(): Promise<void> {
  const ask = async (...args: string[]): Promise<unknown> => JSON.parse(await client.run(args, { timeout: 120 }));
  const denied = { refused: expect.stringContaining("permission denied") as unknown };
  expect(await ask("sql", "table sale.shown", "delete from sale.shown", "table sale.hidden")).toEqual([
    [1],
    denied,
    denied,
  ]);
  expect(await ask("redis", "set reports:a 1")).toEqual(["OK"]);
  expect(await ask("produce", "reports.daily", "1")).toEqual([0]);
  expect(await ask("send", "nx_seller_core.sale.application")).toEqual({
    refused: expect.stringMatching(/not authorized/i) as unknown,
  });
  const [open, closed] = [9092, 29092].map((port) => `nx-kafka.nx-broker.svc.cluster.local:${port}`) as [
    string,
    string,
  ];
  expect(await ask("open", open, closed)).toEqual([open]);
}

/** The application writes to `public`, which is no longer captured. This copies its rows to a schema that still is. */
const copyToSale = `set role nx_seller_operator;
  create table public.application (number int primary key);
  create table sale.application (number int primary key);
  create function sale.copy() returns trigger language plpgsql as 'begin insert into sale.application values (new.number); return null; end';
  create trigger copy after insert on public.application for each row execute function sale.copy()`;

async function numbersInEvents(table: string): Promise<number[]> {
  const from = [`--topic=nx_seller_core.${table}`, "--from-beginning", "--timeout-ms=10000"];
  const events = await toolOnBroker("console-consumer", ...from);
  return [...events.matchAll(/"after":\{"number":(\d+)/g)].map(([, number]) => Number(number));
}

/** Adds the context `tunnel` to the user's kubeconfig: the same cluster at another address. */
async function addTunnel(user: User): Promise<void> {
  const value = (path: string) => user.type(`kubectl config view --flatten --minify --output 'jsonpath={${path}}'`);
  const server = await tunnelTo(new URL(await value(".clusters[0].cluster.server")));
  await user.type(
    `echo ${await value(".clusters[0].cluster.certificate-authority-data")} | base64 -d >../ca.crt`,
    `kubectl config set-cluster tunnel --server ${server} --tls-server-name kubernetes --certificate-authority ../ca.crt --embed-certs`,
    `kubectl config set-context tunnel --cluster tunnel --user ${await value(".users[0].name")}`,
  );
}

/** What an update must keep: passwords, volumes and stores. */
export async function kept() {
  const fields = (path: string) => `--output=jsonpath={range .items[*]}{.metadata.name} ${path}{"\\n"}{end}`;
  const own = ["--all-namespaces", "--selector=app.kubernetes.io/part-of=bana-data-layer"];
  return {
    passwords: (await kubectl(["get", "secrets", ...own, fields("{.data.password}")])).split("\n").sort(),
    stores: (await kubectl(["get", "statefulsets", ...own, fields("{.metadata.uid}")])).split("\n").sort(),
    volumes: (await kubectl(["get", "persistentvolumeclaims", ...own, fields("{.metadata.uid}")])).split("\n").sort(),
  };
}

const startOf = async (server: Named): Promise<number> =>
  Date.parse((await get("pod", server)).metadata.creationTimestamp);

/** Declares the test of the upgrade. The layer stays for later tests of the file, and the user's context for it is `tunnel`. */
export function describeUpgrade(user: User, released: string): void {
  const hasClients = !["40dec98", "13e2e95", "f1e2291"].includes(released);

  async function declareClient(): Promise<void> {
    const rights = ["postgresql.read[0]=sale", "redis.prefixes[0]=reports:", "kafka.write[0]=reports."];
    const options = rights.map((right) => `--plaintext 'bana-data-layer:clients.reports.${right}'`);
    if (hasClients) await user.type(`pulumi config set-all --path ${options.join(" ")}`);
  }

  const up = (context: string) =>
    user.type(
      `pulumi config set --path bana-data-layer:cluster.context ${context}`,
      "pulumi up --skip-preview --suppress-outputs",
    );

  beforeAll(async () => {
    await user.type(`git -C '${session().checkout}' archive ${released} | tar -x`, "npm ci");
    provideRandomPlugin(user.folder, `${user.folder}/../pulumi`);
    await user.createStack("local");
    // The first releases name a Redis that the embedded cluster no longer has.
    await user.type(`pulumi config set --path bana-data-layer:images.redis ${localImages()["redis"]}`);
    await declareClient();
    await up(session().cluster.context);
    await sql(primary, copyToSale);
    await startApplication();
    if (!hasClients) return;
    await sql(
      primary,
      "create table sale.shown as select 1 as id; create table sale.hidden (id int); revoke all on sale.hidden from reports",
    );
    await client.start();
  });
  afterAll(async () => {
    await removeApplication();
    if (hasClients) await client.remove();
    await user.type("pulumi destroy --run-program --skip-preview");
    user.remove();
  });

  test(`a data layer of ${released} is updated under a running application, through another address of its cluster`, async () => {
    const before = await kept();
    const started = await startOf(primary);
    const writing = startWriting();
    await written(writing, 20, 120);

    rmSync(user.folder, { recursive: true });
    await user.checkOutInstalled();
    // The new checkout has a new Pulumi.local.yaml.
    await declareClient();
    await addTunnel(user);
    await user.type("pulumi config set --path bana-data-layer:cluster.context tunnel");
    const choices = choicesIn(await user.try("pulumi up --skip-preview"));
    expect(await startOf(primary)).toBe(started);
    expect([...choices.keys()].sort()).toEqual([
      "cluster.clientPorts",
      "debezium.capture",
      ...(released === "fee28b79" ? ["debezium.fencing"] : []),
      ...(hasClients ? ["kafka.enforceClientRights"] : []),
    ]);
    await user.type(...[...choices.values()].map(({ safe }) => safe));
    await expectOneRestart(() => up("tunnel"));
    const untilUpgraded = writing.acknowledged.postgresql.length + 1;

    await written(writing, 20, 120);
    await writing.stop();
    expect(await missing(writing.acknowledged)).toEqual(none);
    expect(await kept()).toEqual(before);
    if (hasClients) await expectClientsRights();
    const rows = writing.acknowledged.postgresql;
    await eventually(
      async () => expect(await numbersInEvents("sale.application")).toEqual(expect.arrayContaining([...rows])),
      { timeout: 120 },
    );
    const ofPublic = await numbersInEvents("public.application");
    expect(ofPublic).toContain(rows[0]);
    expect(rows.slice(untilUpgraded).filter((number) => ofPublic.includes(number))).toEqual([]);
    expect(await exactlyOnceSupport()).toBe(released === "fee28b79" ? "enabled" : "preparing");
    // If the primary restarts at all, then after its replica.
    const restarted = await startOf(primary);
    expect(restarted === started || (await startOf(replica)) < restarted).toBe(true);
    await user.type("pulumi preview --expect-no-changes");
  });
}
