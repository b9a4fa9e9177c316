import { join } from "node:path";
import { screenReporter } from "../../../../tools/launcher/terminal/report.ts";
import { buildImages } from "../../../../tools/local/artifacts/artifacts.ts";
import { testService } from "../../../../tools/local/images/test-service.ts";
import { readSpec } from "../../../../tools/local/node/spec.ts";
import { importImages } from "../../../../tools/local/startup.ts";
import { pidOf } from "../../../../tools/local/workers.ts";
import { ApplicationPod } from "../application-pod.ts";
import { drizzleExamples, sections } from "../../../support/clients-page.ts";
import { eventually } from "../../../support/eventually.ts";
import type { Running } from "../running.ts";
import { session } from "../session.ts";

export async function importServiceImage(): Promise<void> {
  const node = readSpec(session().stateDir);
  const report = screenReporter(join(session().checkout, ".state", "logs"));
  await importImages(
    report,
    pidOf(node),
    await buildImages({ cacheDir: node.cacheDir, report }, [testService]),
    "Importing Bun",
  );
}

export const bunPod = (name: string, script: string): ApplicationPod =>
  new ApplicationPod(name, script, { namespace: "nx-backend", bun: testService.reference });

const kinds = ["transaction", "cache", "job", "fan-out", "domain event", "change event", "search"];

/** A pod of `service.mjs`. */
export class Service {
  readonly #number: string;
  readonly #pod: ApplicationPod;
  readonly #lines: { readonly kind: string; readonly id?: string; readonly error?: string }[] = [];
  #log = "";
  #running?: Running;

  constructor(number: number) {
    this.#number = String(number);
    this.#pod = bunPod(`sale-${number}`, "services/service.mjs");
  }

  async start(): Promise<void> {
    await this.#pod.start({ APP_ENV_LOGGER_FOLDER_PATH: "/tmp" });
    const modules = [...drizzleExamples, ...sections.flat()].filter(({ expected }) => expected === undefined);
    await bunPod(`sale-${this.#number}`, "clients-page.mjs").run(["run", JSON.stringify([modules])], { timeout: 60 });
    const log = (line: string) => (this.#log = `${this.#log}\n${line}`.slice(-3000));
    const onLine = (line: string) =>
      line.startsWith('{"kind"') ? this.#lines.push(JSON.parse(line) as never) : log(line);
    this.#running = this.#pod.stream([this.#number], { onLine, onErrorLine: log });
  }

  remove(): Promise<void> {
    this.#running?.disconnect();
    return this.#pod.remove();
  }

  ids(kind: string): string[] {
    return this.#lines.flatMap((line) => (line.kind === kind ? (line.id ?? []) : []));
  }

  /** Waits until each kind of work that begins from now on gets through. A fan-out must come from the other pod. */
  async works(): Promise<void> {
    const now = Date.now() * 10;
    const isNew = (kind: string) => (id: string) =>
      Number(id) > now && !(kind === "fan-out" && id.endsWith(this.#number));
    await eventually(
      () => {
        const stalled = kinds.filter((kind) => !this.ids(kind).some(isNew(kind)));
        const errors = Object.fromEntries(
          this.#lines.flatMap(({ kind, error }) => (error ? [[kind, error]] : [])),
        ) as object;
        if (stalled.length > 0) throw new Error(`stalled: ${stalled.join()}; ${JSON.stringify(errors)}${this.#log}`);
      },
      { timeout: 240 },
    );
  }
}
