/** Entry point of both containers of a worker's pod, and of the commands that run in it. */
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { setFlagsFromString } from "node:v8";
import { printable } from "../../../settings/printable.ts";
import { request, status } from "./commands.ts";
import type { Config, CurrentLogin, Login } from "./config.ts";
import { Coordinator } from "./coordinator.ts";
import { explain, logTrace } from "./errors.ts";
import { commands, metricsOf } from "./report.ts";

const { CONFIG = "", CREDENTIALS = "", KEYS: keys = "" } = process.env;
const config = JSON.parse(readFileSync(CONFIG, "utf8")) as Config;
const secret = (file: string) => readFileSync(`${CREDENTIALS}/${file}`, "utf8");
/**
 * PostgreSQL gets a new password right before the pod is replaced. Kafka and Typesense can get theirs minutes earlier, so their
 * mounted Secrets are read again for each login.
 */
const logins = {
  postgresql: (): Login => ({ username: secret("postgresql/username"), password: secret("postgresql/password") }),
  kafka: (): CurrentLogin => ({ username: secret("kafka/username"), password: () => secret("kafka/password") }),
};

/** Lines have keys and messages of the database's users, which must not act on a terminal or begin a line. */
const print = (line: string) => console.log(printable(line.replace(/[\r\n]/g, " ")));

/** Exits once standard output is flushed. */
const exit = (code: number) => process.stdout.write("", () => process.exit(code));

/** Each role loads only its own libraries. A command shares the worker's CPU, and `npm run status` does not wait long for it. */
async function main(word = "", argument = ""): Promise<number | undefined> {
  if (word === "keys") {
    const { serveKeys } = await import("./keys.ts");
    serveKeys(keys, config, () => secret("typesense/key"));
    return undefined;
  }
  if (word === "work") {
    // By default the heap grows up to fourfold before the pages that have been written are freed.
    setFlagsFromString("--heap-growing-percent=50");
    const { Worker } = await import("./work.ts");
    const worker = new Worker({ config, postgresql: logins.postgresql(), kafka: logins.kafka(), keys, logLine: print });
    createServer((_, response) => {
      response
        .writeHead(200, { "content-type": "text/plain; version=0.0.4" })
        .end(metricsOf(worker.posted, Date.now()));
    }).listen(config.metricsPort);
    return worker.run();
  }
  const command = commands.find((each) => each === word);
  if (!command && word !== "status") throw new Error(`the command is not one of status, ${commands.join(", ")}`);
  const coordinator = await Coordinator.open(config, logins.postgresql());
  if (command) return request(coordinator, command, argument, print);
  return status(coordinator, print, argument === "--codes" ? "codes" : "plain");
}

// The worker can stop at any moment: the next one continues from the stored state.
process.once("SIGTERM", () => process.exit(0));
main(...process.argv.slice(2)).then(
  (code) => code !== undefined && exit(code),
  (error: unknown) => {
    // These codes mean that the database is new, or that its volumes were lost.
    const isUnprepared = /^(28|3F|42)/.test((error as { code?: string }).code ?? "");
    const repair =
      ". Repair it: `kubectl delete job --namespace nx-persistent nx-postgresql-search-init && pulumi up --refresh --run-program`";
    print(`${"failing".padEnd(10)} ${explain(error)}${isUnprepared ? repair : ""}`);
    logTrace(error, print);
    exit(1);
  },
);
