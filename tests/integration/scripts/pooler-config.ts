/** The configuration of PgBouncer in both implementations of PostgreSQL. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { readFiles } from "../../../components/kubernetes/objects/config-files.ts";
import { poolerSpec } from "../../../components/stores/postgresql/cloudnative-pg/pooler.ts";
import { poolerProblemFiles } from "../../../components/stores/postgresql/problems/files.ts";
import { iniFile } from "../../../components/stores/postgresql/statefulset/pooler/pods.ts";
import { postgresqlTransport } from "../../../components/stores/postgresql/transport.ts";
import type { Settings } from "../../../components/settings/index.ts";
import { poolerSettings, rolePools } from "../../../components/settings/pooled-connections.ts";
import { laterNames } from "../../../components/settings/rotation.ts";
import type { Container, Started } from "./container.ts";
import { application } from "./reconciled.ts";

const folder = path.resolve(import.meta.dirname, "../../../components/stores/postgresql/statefulset/pooler");
const files = { ...readFiles(folder, readdirSync(folder)), ...poolerProblemFiles() };

export const onStatefulSets = (settings: Settings): string =>
  iniFile(
    files["pgbouncer.ini"] ?? "",
    settings.images.pgbouncer,
    poolerSettings(settings),
    undefined,
    rolePools(settings),
    laterNames(settings, application),
  );

/** As the operator writes it, but for the login with which it looks up roles. */
export function onOperator(settings: Settings, poolMode: "transaction" | "session"): string {
  const unused = { name: "", cluster: "", scripts: "", login: "", pool: settings.nodePools.stateful };
  const { ignore_startup_parameters: ignored, ...parameters } = poolerSpec({
    ...unused,
    poolMode,
    image: settings.images.cloudNativePgPooler,
    transport: postgresqlTransport(undefined),
    settings: poolerSettings(settings),
    rolePools: rolePools(settings),
  }).pgbouncer.parameters;
  return [
    `[databases]\n* = host=primary port=5432\n[pgbouncer]\npool_mode = ${poolMode}`,
    ...(onStatefulSets(settings).match(/^(auth_|admin_users).*/gm) ?? []),
    ...Object.entries(parameters).map((entry) => entry.join(" = ")),
    `ignore_startup_parameters = extra_float_digits,options${ignored === undefined ? "" : `,${ignored}`}`,
  ].join("\n");
}

export function mountPasswords(pod: Container, suffix: string): void {
  for (const [role, username] of Object.entries({ superuser: "postgres", app: application }))
    pod.mount(`credentials/${role}`, { username, password: `${username}-${suffix}` });
}

/** Starts PgBouncer on this machine, and does not wait until it listens. */
export async function startPooler(
  pod: Container,
  ini: string,
  ports: { pooler: number; primary: number },
): Promise<Started> {
  const local = ini
    .replaceAll(/host=\S+ port=\d+/g, `host=127.0.0.1 port=${ports.primary}`)
    .replaceAll("/run/pgbouncer", "/tmp");
  pod.mount("config", {
    ...files,
    "pgbouncer.ini": `${local}\nlisten_addr = 127.0.0.1\nlisten_port = ${ports.pooler}\n`,
  });
  mountPasswords(pod, "first");
  const env = { CREDENTIALS: "/tmp/credentials", USERLIST: "/tmp/userlist.txt" };
  await pod.run(["sh", "/tmp/config/write-userlist.sh"], env);
  return pod.start(["sh", "/tmp/config/start.sh", "pgbouncer", "/tmp/config/pgbouncer.ini"], env);
}
