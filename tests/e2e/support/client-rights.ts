/** The client of docs/logins.md, in a namespace of its own, on either stack. */
import { mandatoryPolicies } from "../../../tools/launcher/pulumi/policy-pack.ts";
import { ApplicationPod } from "./application-pod.ts";
import { mergeConfiguration } from "./configuration-file.ts";
import { eventually } from "../../support/eventually.ts";
import { apply, get, kubectl, replacePod, type Pod } from "./kubernetes.ts";
import { launch, tryLaunch } from "./launcher.ts";
import { testOnLocal } from "./on-local.ts";
import { exampleText } from "../../support/clients-page.ts";
import { blocksOf } from "../../support/page.ts";
import { secretData } from "./postgresql.ts";
import { configure, planned, pulumi, takeOverWithEmptyState, tryPulumi, unset } from "./stack.ts";

const namespace = "analytics";
const secret = { namespace, name: "nx-client-reports" };
const labelled = (name: string) => ({ "app.kubernetes.io/name": name });
const pod = (name: string, place?: ConstructorParameters<typeof ApplicationPod>[2]) =>
  new ApplicationPod(name, "client-rights.mjs", place);

const application = pod("commerce", { namespace: "nx-backend", labels: labelled("commerce") });
const reports = pod("reports", { namespace, labels: labelled("reports"), secret: secret.name });
const stranger = pod("stranger", { namespace, secret: secret.name });

const askIn = async (where: ApplicationPod, args: readonly string[], variables = {}): Promise<unknown> =>
  JSON.parse(await where.run(args, { timeout: 120, variables }));
const ask = (...args: string[]) => askIn(reports, args);
export const askApplication = (...args: string[]) => askIn(application, args);

const refused = (reason: RegExp) => ({ refused: expect.stringMatching(reason) as unknown });
const up = () => pulumi("up", "--yes", "--skip-preview", "--suppress-outputs");
const patience = { timeout: 180, interval: 3 };

const noSchema = 'clients.loyalty.postgresql: the application has no schema "loyalty"';

const stores = [
  "nx-pgbouncer.nx-persistent:5432",
  "nx-redis.nx-broker:6379",
  "nx-kafka.nx-broker:9092",
  "nx-typesense.nx-search:8108",
];
const others = ["nx-postgresql-primary.nx-persistent:5432", "nx-kafka.nx-broker:29092", "nx-debezium.nx-search:8083"];

/** A use of each store, with the pod's own variables or with others. */
const logins = (variables = {}, where = reports) =>
  Promise.all(
    [["sql", "select current_user"], ["redis", "acl whoami"], ["topics"], ["search", "products"]].map((args) =>
      askIn(where, args, variables),
    ),
  );
const accepted = [[["reports"]], ["reports"], expect.arrayContaining(["reports.daily"]), [["oak chair"]]];
const denied = [
  refused(/authentication|no such user/),
  refused(/WRONGPASS/),
  refused(/uthentication/),
  [refused(/401/)],
];

interface Steps {
  /** Runs when the stores have their data, and not yet the client. */
  readonly before?: () => Promise<void>;
  /** Fails PostgreSQL over or restarts it, and leaves Typesense with `products` but without the client's key. */
  readonly disrupt: () => Promise<void>;
}

export function describeClientRights({ before, disrupt }: Steps): void {
  let shared: Record<string, string>;
  let started: string;

  beforeAll(async () => {
    await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
    shared = await secretData({ namespace: "nx-backend", name: "nx-shared-secret" });
    await application.start();
    await askApplication("sql", "create table sale.orders (id int primary key); insert into sale.orders values (1)");
    await askApplication(
      "sql",
      "create table payment.cards (id int primary key); insert into payment.cards values (1)",
    );
    await askApplication("index", "products", "oak chair");
    await askApplication("index", "customers", "a name");
    await before?.();
    mergeConfiguration(blocksOf("docs/logins.md", "Declare a client", "yaml").join(""));
    await configure("pgbouncer.maxDatabaseConnections", "25");
    started = await launch(["start"], { timeout: 900 });
    await Promise.all([reports.start(), stranger.start()]);
  });
  afterAll(() => Promise.all([application.remove(), kubectl(["delete", "namespace", namespace, "--wait=false"])]));

  test("npm start says that only Kafka restarts and lists the Secret, and a second preview shows no change", async () => {
    expect([...new Set(started.match(/\S+(?= restarts its)/g))]).toEqual(["nx-broker/nx-kafka"]);
    expect(started).toContain("Secrets of the clients\n  analytics/nx-client-reports");
    expect(await planned()).toEqual([]);
  });

  test("it reads and writes its schemas, also tables that are made later, and nothing else", async () => {
    await askApplication("sql", "create table finance.totals (id serial primary key, sum int)");
    const allowed = ["select * from sale.orders", "insert into finance.totals (sum) values (7) returning *"];
    const forbidden = ["select * from payment.cards", "delete from sale.orders", "create table finance.own ()"];
    expect(await ask("sql", ...allowed, ...forbidden, "drop table finance.totals")).toEqual([
      [1],
      [1, 7],
      ...forbidden.map(() => refused(/permission denied/)),
      refused(/must be owner/),
    ]);
  });

  test("it leaves the application connections in both pools, and reaches no other database", async () => {
    const user = "nx_seller_operator";
    expect(await askIn(reports, ["crowd", user], { OTHER_PASSWORD: shared.APP_ENV_POSTGRES_PASSWORD })).toEqual([
      [user],
      [user],
    ]);
    expect(await askIn(reports, ["sql", "select"], { APP_ENV_POSTGRES_DATABASE: "template1" })).toEqual(
      refused(/may log in only to/),
    );
  });

  test("it uses Redis and BullMQ with its prefixes, and neither others' keys nor FLUSHALL", async () => {
    const forbidden = ["get session:1", "flushall", "scan 0", "publish news hello"];
    expect(await ask("redis", "set reports:a 1", "set reports:b 2", "get reports:a", ...forbidden)).toEqual([
      ...["OK", "OK", "1"],
      ...forbidden.map(() => refused(/NOPERM/)),
    ]);
    expect(await ask("bullmq", "{reports}")).toEqual([2, 1]);
  });

  test("it reads change events and writes a topic", async () => {
    await eventually(async () => expect(await ask("topics")).toContain("nx_seller_core.sale.orders"), patience);
    expect(await ask("consume", "nx_seller_core.sale.orders", "reports.orders")).toMatchObject({ after: { id: 1 } });
    expect(await ask("produce", "reports.daily", "7")).toEqual([0]);
  });

  testOnLocal("it sees no other topic, and writes no change event", async () => {
    await eventually(
      async () => expect(await askApplication("topics")).toContain("nx_seller_core.payment.cards"),
      patience,
    );
    expect(await ask("consume", "nx_seller_core.payment.cards", "reports.cards")).toEqual(refused(/uthoriz/));
    expect(await ask("send", "nx_seller_core.sale.orders")).toEqual(refused(/uthoriz/));
  });

  test("it searches its collection, no other one, and cannot delete it", async () => {
    expect(await ask("search", "products", "customers")).toEqual([["oak chair"], refused(/401/)]);
    expect(await ask("drop", "products")).toEqual(refused(/401/));
  });

  test("it reaches only the ports of its logins, and a pod without its labels none", async () => {
    const all = ["open", ...stores, ...others];
    expect(await Promise.all([askIn(reports, all), askIn(stranger, all)])).toEqual([stores, []]);
    expect(await kubectl(["get", "networkpolicies", "--namespace", namespace, "--output=name"])).toBe("");
  });

  testOnLocal("the policies of docs/network.md admit an ingress controller to a service", async () => {
    const controller = pod("controller", { namespace, labels: labelled("ingress-nginx"), secret: secret.name });
    const policies = exampleText("own-policies.yaml");
    await controller.start();
    const { podIP = "" } = (await get<Pod>("pod", { namespace: "nx-backend", name: "commerce" })).status;
    const open = ["open", `${podIP}:3000`];
    const listening = askApplication("accept", "3000");
    expect(await askIn(controller, open)).toEqual([]);
    await kubectl(
      ["apply", "--filename=-"],
      policies.replace("metadata.name: ingress-nginx", `metadata.name: ${namespace}`),
    );
    expect(await askIn(stranger, open)).toEqual([]);
    expect(await askIn(controller, open)).toHaveLength(1);
    expect(await listening).toBe("accepted");
  });

  test("its logins outlast restarts and the loss of Typesense's keys", async () => {
    await Promise.all([disrupt(), replacePod({ namespace: "nx-broker", name: "nx-redis-0" })]);
    await eventually(async () => expect(await logins()).toEqual(accepted), patience);
    expect(await ask("redis", "get reports:a", "get reports:b", "get {reports}:sums:id")).toEqual(["1", "2", "1"]);
  });

  testOnLocal("a state that takes the layer over keeps its passwords", async () => {
    const variables = await secretData(secret);
    await takeOverWithEmptyState();
    await up();
    expect(await secretData(secret)).toEqual(variables);
    expect(await logins()).toEqual(accepted);
  });

  test("one update narrows its rights, rotates its passwords and opens a namespace that denies egress, beside a client without its schema", async () => {
    const spec = { podSelector: {}, policyTypes: ["Egress"] };
    await apply({
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { namespace, name: "deny" },
      spec,
    });
    await unset("clients.reports.postgresql.write");
    await unset("clients.reports.redis.prefixes[0]");
    await configure("clients.reports.passwordVersion", "2");
    await configure("clients.reports.egressPolicy", "true");
    await configure("clients.loyalty.postgresql.write[0]", "loyalty");
    const said = await pulumi("up", "--yes", "--skip-preview", "--suppress-outputs", ...mandatoryPolicies);
    expect(said).toContain(`warning: ${noSchema}`);
    const rotated = await secretData(secret);
    expect(await logins()).toEqual(denied);
    expect(await logins(rotated)).toEqual(accepted);
    expect(await askIn(reports, ["sql", "table sale.orders", "table finance.totals"], rotated)).toEqual([
      [1],
      refused(/permission denied/),
    ]);
    expect(await askIn(reports, ["redis", "get reports:a"], rotated)).toEqual([refused(/NOPERM/)]);
  });

  test("status names that client until a migration makes the schema, and its rights need no update", async () => {
    const status = async () => (await tryLaunch(["status"])).stdout;
    expect(await status()).toContain(noSchema);
    const loyalty = await secretData({ namespace: "nx-backend", name: "nx-client-loyalty" });
    for (const reset of ["", "drop schema loyalty cascade;"]) {
      await askApplication("sql", `${reset} create schema loyalty; create table loyalty.points (id serial)`);
      expect(
        await askIn(application, ["sql", "insert into loyalty.points default values returning id"], loyalty),
      ).toEqual([[1]]);
    }
    expect(await status()).not.toContain(noSchema);
  });

  testOnLocal("after a rotation in an update that fails elsewhere, its Secret and the shared one work", async () => {
    const former = [await secretData(secret), shared];
    const image = (await pulumi("config", "get", "--path", "bana-data-layer:images.debezium")).trim();
    await configure("images.debezium", "local.bana/none:1");
    for (const owner of ["clients.reports", "kafka"]) await configure(`${owner}.passwordVersion`, "3");
    await configure("postgresql.passwordVersion.nx_seller_operator", "3");
    const { code } = await tryPulumi(["up", "--yes", "--skip-preview", "--suppress-outputs"]);
    // The next test's update takes it back.
    await configure("images.debezium", image);
    expect(code).not.toBe(0);
    const rotated = await secretData(secret);
    shared = await secretData({ namespace: "nx-backend", name: "nx-shared-secret" });
    for (const each of [rotated, shared]) expect(former).not.toContainEqual(each);
    const ofApplication = [[["nx_seller_operator"]], ["default"], ...(accepted.slice(2) as unknown[])];
    await eventually(async () => expect(await logins(rotated)).toEqual(accepted), patience);
    await eventually(async () => expect(await logins(shared, application)).toEqual(ofApplication), patience);
  });

  test("a client migrates its own database, which nobody else enters, and finds it again after its removal", async () => {
    const declare = () => configure("clients.keycloak.postgresql.database", "identity");
    const own = () => secretData({ namespace: "nx-backend", name: "nx-client-keycloak" });
    const sql = (variables: object, ...statements: string[]) => askIn(application, ["sql", ...statements], variables);
    // With these pools, the database fits postgresql.maxConnections, whose change would restart the servers.
    const pools = ["pgbouncer.defaultPoolSize", "pgbouncer.reservePoolSize", "pgbouncer.sessionPoolSize"];
    for (const size of pools) await configure(size, "3");
    await declare();
    await up();
    const first = await own();
    const session = {
      ...first,
      APP_ENV_POSTGRES_HOST: first["APP_ENV_POSTGRES_SESSION_HOST"],
      APP_ENV_POSTGRES_DATABASE: first["APP_ENV_POSTGRES_SESSION_DATABASE"],
    };
    // The former pooler of the StatefulSets may still get a connection.
    await eventually(
      async () =>
        expect(await sql(session, "select true from pg_advisory_lock(1)", "select pg_advisory_unlock(1)")).toEqual([
          [true],
          [true],
        ]),
      patience,
    );
    expect(
      await sql(session, "create extension citext", "create table realms as select 'master'::citext as name"),
    ).toEqual([[], []]);
    expect(await sql(first, "select current_database(), name from realms")).toEqual([["identity", "master"]]);
    expect(await sql({ ...shared, APP_ENV_POSTGRES_DATABASE: "identity" }, "select")).toEqual(
      refused(/permission denied/),
    );
    expect(await sql({ ...first, APP_ENV_POSTGRES_DATABASE: "nx_seller_core" }, "select")).toEqual(
      refused(/may log in only to/),
    );

    await unset("clients.keycloak");
    expect(await up()).toContain("the database identity is kept");
    expect(await sql(first, "select")).toEqual(refused(/./));
    await declare();
    await up();
    const second = await own();
    await eventually(async () => expect(await sql(second, "table realms")).toEqual([["master"]]), patience);
    // The next test's update applies this.
    for (const path of ["clients.keycloak", ...pools]) await unset(path);
  });

  test("after its removal, its logins are refused and its data is still there", async () => {
    const variables = await secretData(secret);
    await pulumi("config", "rm", "bana-data-layer:clients");
    await up();
    // From nx-backend, whose pods still reach the stores.
    expect(await logins(variables, application)).toEqual(denied);
    expect(await kubectl(["get", "secrets", "--namespace", namespace, "--output=name"])).toBe("");
    expect(await askIn(application, ["sql", "table finance.totals"], shared)).toEqual([[1, 7]]);
    expect(await askApplication("redis", "get reports:a")).toEqual(["1"]);
    expect(await askIn(application, ["topics"], shared)).toContain("reports.daily");
    expect(await secretData({ namespace: "nx-backend", name: "nx-shared-secret" })).toEqual(shared);
    expect(await planned()).toEqual([]);
  });
}
