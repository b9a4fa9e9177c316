import { deepEqual, match } from "node:assert/strict";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { commonProperties } from "../../../components/stores/kafka/statefulset/pods.ts";
import { jobsProgram, programFile } from "../../../components/stores/kafka/statefulset/program.ts";
import { readFiles, type Files } from "../../../components/kubernetes/objects/config-files.ts";
import type { KafkaSettings } from "../../../components/settings/index.ts";
import { attempt } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import type { Container, Started } from "./container.ts";

const folder = path.resolve(import.meta.dirname, "../../../components/stores/kafka/statefulset");
const scripts = readFiles(
  folder,
  readdirSync(folder).filter((name) => name !== "jobs"),
);
let program: Buffer | undefined;
const clusterId = "testtesttesttesttest0A";
const nodes = [0, 1, 2];
const listeners = ["INTERNAL", "CLIENT", "CONTROLLER"] as const;

/** Three brokers on this machine, with the StatefulSet's properties and scripts. */
export class Brokers {
  readonly pod: Container;
  readonly #port: number;
  readonly #running: Started[] = [];
  #logins: Files = {};

  /** @param port the first of nine */
  constructor(pod: Container, port: number) {
    [this.pod, this.#port] = [pod, port];
    pod.mount("scripts", scripts);
  }

  addresses(listener: (typeof listeners)[number]): string[] {
    return nodes.map((node) => `127.0.0.1:${this.#port + 3 * node + listeners.indexOf(listener)}`);
  }

  /** Starts them with these logins, whose passwords are their names. */
  async start(settings: KafkaSettings, logins: readonly string[]): Promise<void> {
    await Promise.all(nodes.map((node) => this.startNode(node, settings)));
    await this.declare(logins);
  }

  async declare(logins: readonly string[]): Promise<void> {
    this.#logins = Object.fromEntries(logins.map((login) => [login, login]));
    const { code, output } = await this.job("users");
    if (code !== 0) throw new Error(output);
  }

  /**
   * Runs one of the Jobs with this machine's Node.
   *
   * @param files those of its ConfigMaps
   * @param passwords by user. @default those that were declared last
   */
  async job(name: string, files: Files = {}, passwords = this.#logins, env: Files = {}) {
    const [mounted, credentials] = [
      mkdtempSync(path.join(tmpdir(), "bana-job-")),
      mkdtempSync(path.join(tmpdir(), "bana-job-")),
    ];
    program ??= jobsProgram().compressed;
    const contents = { ...readFiles(folder, ["start.mjs"]), [programFile]: program, ...files };
    for (const [file, content] of Object.entries(contents)) writeFileSync(path.join(mounted, file), content);
    for (const [user, password] of Object.entries(passwords)) writeFileSync(path.join(credentials, user), password);
    const BOOTSTRAP = this.addresses("INTERNAL").join();
    const { code, stdout, stderr } = await attempt(process.execPath, [path.join(mounted, "start.mjs"), name], {
      env: { BOOTSTRAP, SCRIPTS: mounted, TOPICS: mounted, CREDENTIALS: credentials, ...env },
      timeout: 600,
    });
    for (const each of [mounted, credentials]) rmSync(each, { recursive: true });
    return { code, output: stdout + stderr };
  }

  /** Restarts one at a time, each when the others are in sync. */
  async roll(settings: KafkaSettings): Promise<void> {
    for (const node of nodes.toReversed()) {
      await this.#running[node]?.stop();
      await this.startNode(node, settings);
      await eventually(async () => deepEqual(await this.script("check.sh"), { code: 0, output: "" }), { timeout: 180 });
    }
  }

  async stopNode(node: number, signal?: NodeJS.Signals): Promise<void> {
    await this.#running[node]?.stop(signal);
  }

  /** Prepares a node's volume with the pod's init container. Its peers' names resolve, but they seem to be down. */
  init(node: number) {
    const properties = `log.dirs=/tmp/data-${node}\ncontroller.listener.names=CONTROLLER\ninter.broker.listener.name=INTERNAL
listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT\ncontroller.quorum.voters=${node}@localhost:3\n`;
    this.pod.mount("init", { ...scripts, "server.properties": properties, "cluster-id": clusterId });
    return this.pod.run(["sh", "-c", "getent() { :; }; timeout() { false; }; . /tmp/init/init.sh"], {
      ...{
        SCRIPTS: "/tmp/init",
        DATA: `/tmp/data-${node}`,
        PROPERTIES: "/tmp/init.properties",
        KAFKA_HOME: "/opt/kafka",
      },
      ...{ POD_NAME: `nx-kafka-${node}`, DOMAIN: "localhost", CONTROLLERS: "3" },
      ...{ INTERNAL_PORT: "1", CLIENT_PORT: "2", CONTROLLER_PORT: "3" },
    });
  }

  /** @param files further ones of the ConfigMap */
  script(name: string, files: Files = {}, ...args: readonly string[]) {
    this.pod.mount("job", { ...scripts, "unread-hours": "24\n", logins: "", ...files });
    return this.pod.run([name === "check.sh" ? "bash" : "sh", `/tmp/job/${name}`, ...args], {
      ...{ SCRIPTS: "/tmp/job", KAFKA_HOME: "/opt/kafka" },
      ...{ POD_NAME: "nx-kafka-0", MIN_IN_SYNC: "2", INTERNAL_PORT: String(this.#port) },
      BOOTSTRAP: this.addresses("INTERNAL").join(),
    });
  }

  /** Starts one of Kafka's tools: "topics --list". */
  tool(line: string, listener: "INTERNAL" | "CLIENT" = "INTERNAL"): Started {
    const [name, ...args] = line.split(" ");
    return this.pod.start([
      `/opt/kafka/bin/kafka-${name}.sh`,
      "--bootstrap-server",
      this.addresses(listener).join(),
      ...args,
    ]);
  }

  async startNode(node: number, settings: KafkaSettings): Promise<void> {
    const own = listeners.map((name) => `${name}://${this.addresses(name)[node]}`);
    const voters = this.addresses("CONTROLLER").map((address, id) => `${id}@${address}`);
    const lines = [`node.id=${node}`, "process.roles=broker,controller", `log.dirs=/tmp/data-${node}`];
    lines.push(`listeners=${own.join()}`, `controller.quorum.voters=${voters.join()}`);
    this.pod.mount(`node-${node}`, { properties: commonProperties(settings) + lines.join("\n") });
    const command =
      'cd /opt/kafka/bin; ./kafka-storage.sh format --ignore-formatted --cluster-id=$CLUSTER_ID --config "$0"; ' +
      'exec ./kafka-server-start.sh "$0"';
    const broker = this.pod.start(["sh", "-ec", command, `/tmp/node-${node}/properties`], {
      CLUSTER_ID: clusterId,
      KAFKA_OPTS: "-Djava.security.auth.login.config=/tmp/scripts/kafka_server_jaas.conf",
      KAFKA_LOG4J_OPTS: "-Dlog4j2.configurationFile=/tmp/scripts/log4j2.yaml",
      ...{ KAFKA_HEAP_OPTS: "-Xmx384m", EXTRA_ARGS: "-name kafkaServer", LOG_DIR: "/tmp" },
    });
    this.#running[node] = broker;
    await eventually(() => match(broker.output(), /Kafka Server started/), { timeout: 240 });
  }
}
