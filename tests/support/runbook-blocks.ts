/** What becomes of each command block of docs/on-call.md in the tests. A unit test keeps the list complete. */

/** The page's word for a stack. Kafka is a StatefulSet in both local stacks, as in staging. */
export type Shape = "Staging" | "Production";

/** A block that only reads, and runs on a healthy layer. */
interface Reading {
  /** What it prints in each stack that it is for. */
  readonly prints: Partial<Record<Shape, readonly RegExp[]>>;
  /** The test leaves out the lines from the first one with this text. */
  readonly except?: readonly [from: string, reason: string];
}

/** A block with a test of its own, in this file of `tests/e2e/`; or one that no test can run, and why. */
type Block = Reading | { readonly runBy: string } | { readonly notRun: string };

const both = (...prints: readonly RegExp[]) => ({ Staging: prints, Production: prints });
const nothing = /^$/;
const ownTest = { runBy: "support/runbook.ts" };
const atRequired = { runBy: "tls-required.test.ts" };
const atTheLimit = { runBy: "../integration/scripts/postgresql-wraparound.test.ts" };
const withDamage = { runBy: "../integration/scripts/postgresql-aging.test.ts" };
const noStrimzi = "they need Strimzi, so only the suite production-strimzi runs them";

/** The blocks of each section, in the page's order. */
export const runbookBlocks: Readonly<Record<string, readonly Block[]>> = {
  "First look": [
    {
      // Tables of pods and clusters, and not one line of a check.
      prints: both(/^nx-redis-0 +\d\/\d +Running/m, /^([\w-]+ {3}.*\n)+$/),
      except: ["kubectl get kafka", noStrimzi],
    },
  ],
  "A full volume": [
    { prints: both(...["postgresql", "redis", "kafka", "typesense"].map((store) => RegExp(`free: pod/nx-${store}`))) },
    ownTest,
    { runBy: "support/production/strimzi-runbook.ts" },
  ],
  "PostgreSQL is down": [{ prints: { Staging: [/LOG: /], Production: [/Cluster in healthy state/] } }],
  "A successor is lost": [{ prints: { Production: [/^(nx-postgresql-\d+) +\1$/m] } }],
  "The pooler is paused": [{ runBy: "production/pooler-pause.test.ts" }],
  "Queries are slow or hang": [{ prints: both(/database +\| +role +\| +calls/, /\(\d+ rows?\)/) }],
  "A page is damaged": [withDamage, withDamage],
  "A replica is late": [{ prints: both(/^ nx-postgresql-\S+ +\|.*\| \d+ \w+$/m) }],
  "Transaction IDs run out": [
    { prints: both(/nx_seller_core +\| +\d+ \| +\d+$/m, /slot +\| nx_debezium /) },
    atTheLimit,
    atTheLimit,
    atTheLimit,
  ],
  "A query needs too much": [{ prints: both(nothing) }],
  "PostgreSQL keeps WAL": [{ prints: both(/nx_debezium +\| t +\| \d+ \w+ +\| \d+ MB/) }],
  "Too many connections": [{ prints: both(/^cl_waiting\|0$/m, /\d+ addr\|/) }, ownTest, ownTest],
  "Redis refuses writes": [{ prints: both(/^pod\/nx-redis-0$/m, /^role:master/m, /^aof_last_write_status:ok/m) }],
  "Kafka without a majority": [{ prints: { Staging: [/^nx-kafka-2 /m] }, except: ["# Production", noStrimzi] }],
  "Consumer lag": [ownTest],
  "Change data capture is silent": [{ prints: both(nothing) }],
  "Change events are incomplete": [{ prints: both(nothing) }],
  "Typesense without a leader": [{ prints: { Staging: [/raft_server/], Production: [nothing] } }],
  "Typesense runs out of memory": [{ prints: both(/^VmRSS:\s+\d+ kB$/m, /^\d+[MG]i$/m) }],
  "Search is behind": [{ runBy: "search.test.ts" }],
  "Backups are too old": [{ prints: { Production: [/ completed/, /nx-redis-backup/, /nx-typesense-backup/] } }],
  "A failed drill": [{ prints: { Production: [/^cronjob.batch\/nx-postgresql-drill|^nx-postgresql-drill/m] } }],
  "A failed Job": [ownTest, ownTest],
  "A login is refused": [{ prints: both(/nx-kafka-scram-init +Complete/) }],
  "Clear text is refused": [atRequired],
  "An unfinished TLS step": [atRequired],
  "An expired certificate": [
    {
      prints: { Production: [/"nx-postgresql-ca":"\d{4}-/] },
      except: ["cert-manager", "the embedded cluster has neither cert-manager nor Strimzi"],
    },
  ],
  "An operator or the watchdog is down": [
    { prints: { Production: [/cnpg-controller-manager +2\/2/, /barman-cloud +2\/2/, /watchdog +2\/2/] } },
  ],
  "Pods share a node": [{ notRun: "it needs a layer whose volumes share a zone, with free nodes in another" }],
  "A stuck update": [{ prints: both(/^nx-typesense-0 /m) }],
};
