import { appendFileSync, chmodSync, cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { scripts, Server, type CommandResult } from "../../support/servers/server.ts";

cpSync(
  path.resolve(import.meta.dirname, "../../../components/stores/postgresql/cloudnative-pg"),
  path.join(scripts, "cloudnative-pg"),
  { recursive: true },
);

function succeeded({ code, output }: CommandResult): void {
  if (code !== 0) throw new Error(output);
}

/** A server with the names and the replication settings that CloudNativePG gives it, on a loopback address of its own. */
export class Instance extends Server {
  readonly name: string;
  readonly slot: string;
  readonly address: string;

  constructor(root: string, number: number, port: number) {
    super(root, String(number), port, port);
    this.name = `nx-postgresql-${number}`;
    this.slot = `_cnpg_nx_postgresql_${number}`;
    this.address = `127.0.0.${number}`;
  }

  configure(settings: Readonly<Record<string, string>>): void {
    const lines = Object.entries(settings).map(([name, value]) => `${name} = '${value}'\n`);
    appendFileSync(path.join(this.data, "postgresql.conf"), lines.join(""));
  }

  up(): void {
    succeeded(this.run("pg_ctl", "start", `--log=${this.volume}/log`, `--options=-h ${this.address}`));
  }

  down(): void {
    this.run("pg_ctl", "stop", "--mode=immediate");
  }

  override sql(statement: string): string {
    return super.sql(statement, "postgres");
  }
}

/** A primary and two replicas, one of which must have each commit. */
export class Instances {
  readonly #root = mkdtempSync(path.join(tmpdir(), "bana-instances-"));
  readonly all: readonly [Instance, Instance, Instance];

  constructor(port: number) {
    chmodSync(this.#root, 0o755);
    this.all = [
      new Instance(this.#root, 1, port),
      new Instance(this.#root, 2, port),
      new Instance(this.#root, 3, port),
    ];
  }

  async start(): Promise<void> {
    const [primary, ...replicas] = this.all;
    succeeded(primary.run("initdb", "--no-sync", "--auth=trust", "--username=postgres", "--wal-segsize=1"));
    primary.configure({
      fsync: "off",
      wal_level: "logical",
      hot_standby_feedback: "on",
      wal_retrieve_retry_interval: "200ms",
      synchronous_standby_names: `ANY 1 (${this.all.map(({ name }) => `"${name}"`).join()})`,
      synchronized_standby_slots: replicas.map(({ slot }) => slot).join(),
    });
    primary.up();
    primary.sql("set synchronous_commit = local; create user streaming_replica replication in role pg_read_all_stats");
    for (const replica of replicas) {
      const source = `host=${primary.address} user=streaming_replica dbname=postgres application_name=${replica.name}`;
      const options = [
        "--no-sync",
        "--checkpoint=fast",
        "--write-recovery-conf",
        "--create-slot",
        `--slot=${replica.slot}`,
      ];
      succeeded(replica.run("pg_basebackup", `--dbname=${source}`, `--pgdata=${replica.data}`, ...options));
      replica.up();
    }
    await this.streaming(2);
  }

  /** Waits until exactly so many replicas stream. */
  async streaming(count: number): Promise<void> {
    const [primary] = this.all;
    const query = "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = 'quorum'";
    await primary.until(() => primary.sql(query) === String(count));
  }

  remove(): void {
    for (const server of this.all) server.down();
    rmSync(this.#root, { recursive: true, force: true });
  }
}
