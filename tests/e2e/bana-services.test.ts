/** A service as BANA's, with the settings of docs/bana.md: in clear text, and with TLS required. */
import { ApplicationPod } from "./support/application-pod.ts";
import { drizzleExamples, sections, type Example } from "../support/clients-page.ts";
import { mergeConfiguration } from "./support/configuration-file.ts";
import { eventually } from "../support/eventually.ts";
import { kubectl } from "./support/kubernetes.ts";
import { launch } from "./support/launcher.ts";
import { blocksOf } from "../support/page.ts";
import { primary, sql } from "./support/postgresql.ts";
import { bunPod, importServiceImage, Service } from "./support/services/service.ts";
import { configure, planned, pulumi } from "./support/stack.ts";

const page = bunPod("page", "clients-page.mjs");
const up = () => pulumi("up", "--yes", "--skip-preview");

async function expectToPrint(examples: readonly (readonly Example[])[]): Promise<void> {
  const printed = JSON.parse(await page.run(["run", JSON.stringify(examples)], { timeout: 240 })) as object;
  const expected = examples
    .flat()
    .flatMap(({ file, expected: stdout }) => (stdout ? [[file, { code: 0, stdout }]] : []));
  expect(printed).toMatchObject(Object.fromEntries(expected) as Record<string, unknown>);
}

beforeAll(async () => {
  await importServiceImage();
  mergeConfiguration(blocksOf("docs/bana.md", "The services", "yaml")[0] ?? "");
  mergeConfiguration(`
    bana-data-layer:cluster: { clientPorts: authenticated }
    bana-data-layer:clients: { payment: { kafka: { write: [nx.seller.payment.success, nx.seller.cdc.] } } }
    bana-data-layer:search:
      collections:
        receipts: { documents: sale.receipt_documents, changes: { sale.Receipt: id }, fields: [{ name: number, type: int64 }] }`);
  // The client's topic is then among those of tables.
  await configure("debezium.capture[16]", "payment.Refund");
}, 1_800_000);

describe.each(["off", "required"])("with tls.mode %s", (mode) => {
  const services = [new Service(1), new Service(2)];
  // A fan-out needs both pods, so a failure shows what each of them says.
  async function allWork(): Promise<void> {
    const results = await Promise.allSettled(services.map((service) => service.works()));
    expect(results.flatMap((result) => (result.status === "rejected" ? [String(result.reason)] : []))).toEqual([]);
  }

  beforeAll(async () => {
    await configure("tls.mode", mode);
    await up();
    await page.start();
  });
  afterAll(async () => {
    await Promise.all([page, ...services].map((pod) => pod.remove()));
    // Each mode begins with an empty cluster.
    if (mode === "off") await pulumi("destroy", "--yes", "--skip-preview");
  });

  test("Drizzle's first migration runs in two Jobs at once, and push finds nothing to drop", async () => {
    await expectToPrint([drizzleExamples]);
    expect(await sql(primary, "select count(*) from drizzle.sale")).toBe("1");
    await sql(
      primary,
      `set role nx_seller_operator; create table public."Category" (id text primary key);
      create view sale.receipt_documents as select id, id::bigint as number from sale."Receipt"`,
    );
  });

  test("the other examples of docs/clients.md run on Bun, also with @platformatic/kafka 2", async () => {
    const programs = sections.map((section) => section.filter(({ file }) => file.endsWith(".mjs")));
    // Bun prints objects in its own way, so only the exit code counts for those.
    const printed = JSON.parse(await page.run(["run", JSON.stringify(programs)], { timeout: 240 })) as Record<
      string,
      { code: number }
    >;
    expect(Object.entries(printed).filter(([, { code }]) => code !== 0)).toEqual([]);
    const newer = programs.flat().filter(({ file }) => file === "platformatic.mjs");
    await expectToPrint([
      newer.map((each) => ({ ...each, text: each.text.replace("@platformatic/kafka", "platformatic-kafka-2") })),
    ]);
  });

  test("the drivers that docs/pooling.md calls safe read the right column after a migration", async () => {
    expect(JSON.parse(await bunPod("page", "services/prepared.mjs").run([], { timeout: 60 }))).toEqual({
      ...{ "node-pg": 25, "postgres.js, unprepared": 25, "Bun.sql, unprepared": 25 },
      ...{ "postgres.js": 7, "Bun.sql": 7 },
    });
  });

  test("two pods do all their work, through a restart of each store, and miss no event", async () => {
    await Promise.all(services.map((service) => service.start()));
    await allWork();
    for (const [namespace, workload] of [
      ["nx-persistent", "deployment/nx-pgbouncer"],
      ["nx-persistent", "statefulset/nx-postgresql-primary"],
      ["nx-broker", "statefulset/nx-redis"],
      ["nx-broker", "statefulset/nx-kafka"],
      ["nx-search", "statefulset/nx-typesense"],
    ] as const) {
      await kubectl(["rollout", "restart", workload, "--namespace", namespace]);
      await kubectl(["rollout", "status", workload, "--namespace", namespace, "--timeout=400s"]);
      await allWork();
    }
    const sent = (kind: string) => services.flatMap((service) => service.ids(kind));
    const [rows, payments] = [sent("transaction"), sent("payment")];
    await eventually(() => {
      for (const service of services) {
        const [changes, events] = [new Set(service.ids("change event")), new Set(service.ids("domain event"))];
        expect([...rows.filter((id) => !changes.has(id)), ...payments.filter((id) => !events.has(id))]).toEqual([]);
      }
    });
  });

  if (mode === "required") return;

  test("a client writes its domain topics, and no table's", async () => {
    const client = new ApplicationPod("payment", "client-rights.mjs", {
      namespace: "nx-backend",
      secret: "nx-client-payment",
    });
    await client.start();
    const send = (topic: string) => client.run(["send", `nx.seller.${topic}`], { timeout: 60 });
    for (const topic of ["payment.success", "cdc.dlq"]) expect(await send(topic)).toContain('"errorCode":0');
    for (const table of ["public.Category", "sale.Receipt", "payment.successes"])
      expect(await send(table)).toMatch(/authoriz/i);
    await client.remove();
  });

  test("a change of the events' form warns, and search follows across it", async () => {
    await configure("debezium.jsonSchemas", "none");
    expect(await up()).toContain("nx.seller.sale.*");
    const id = `${Date.now()}0`;
    await sql(primary, `insert into sale."Receipt" values ('${id}')`);
    await eventually(() => launch(["connect", "typesense", "--", "GET", `/collections/receipts/documents/${id}`]), {
      timeout: 120,
    });
    expect(await planned()).toEqual([]);
    await configure("debezium.jsonSchemas", "value");
  });
});
