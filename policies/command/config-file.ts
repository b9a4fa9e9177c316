import { existsSync, readFileSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { keyOf, type BaselineEntry } from "../crossguard/baseline.ts";
import { rejectUnknownPolicies } from "../crossguard/settings.ts";
import type { SharedSettings } from "../crossguard/shared-exemptions.ts";
import { isPlainObject } from "../kubernetes/properties.ts";
import { packPolicies } from "../policies.ts";

type Exemptions = SharedSettings & { readonly enforcementLevel?: unknown };

/** The file for `--policy-pack-config`. Pulumi validates its settings during an analysis. */
export class ConfigFile {
  readonly path: string;
  readonly content: Record<string, unknown>;

  constructor(path: string, { mayBeMissing }: { readonly mayBeMissing: boolean }) {
    this.path = path;
    this.content = mayBeMissing && !existsSync(path) ? { all: "mandatory" } : read(path);
    // `environments` is a key of Pulumi's own.
    const names = Object.keys(this.content).filter((name) => name !== "environments");
    rejectUnknownPolicies(names, packPolicies());
  }

  /** Turns on the policy that holds the baseline, unless that would bring other exemptions into effect. */
  enableBaseline(): void {
    const { all } = this.content;
    const { enforcementLevel = isPlainObject(all) ? all.enforcementLevel : all, list, annotations } = this.exemptions;
    if (enforcementLevel !== "disabled") return;
    if (list?.length || annotations?.length) {
      throw new Error(
        `A baseline needs the policy "exemptions", which ${this.path} disables. ` +
          'Set its enforcementLevel to "advisory"; its other exemptions then apply too.',
      );
    }
    this.content.exemptions = { ...this.exemptions, enforcementLevel: "advisory" };
  }

  /** @returns the number of new entries */
  add(entries: readonly BaselineEntry[]): number {
    const before = this.baseline;
    this.baseline = new Set([...before, ...entries.map(keyOf)]);
    return this.baseline.size - before.size;
  }

  /** @returns the number of removed entries */
  remove(entries: readonly BaselineEntry[]): number {
    const kept = this.baseline;
    const removed = entries.filter((entry) => kept.delete(keyOf(entry)));
    this.baseline = kept;
    return removed.length;
  }

  /** Replaces the file in one step. Each entry of the baseline has one line, for reviews and merges. */
  save(): void {
    const text = JSON.stringify(this.content, undefined, 2).replace(/^ {4}"baseline": \[\n[^]*?\n {4}\]/m, (list) =>
      list.replace(/\n {8}|\n {6}(?=\})/g, " "),
    );
    const old = statSync(this.path, { throwIfNoEntry: false });
    const target = old === undefined ? this.path : realpathSync(this.path);
    writeFileSync(`${target}.${process.pid}`, `${text}\n`, { mode: old?.mode });
    renameSync(`${target}.${process.pid}`, target);
  }

  private get exemptions(): Exemptions {
    const { exemptions } = this.content;
    return isPlainObject(exemptions) ? exemptions : { enforcementLevel: exemptions };
  }

  private get baseline(): Set<string> {
    return new Set(this.exemptions.baseline?.map(keyOf));
  }

  private set baseline(keys: Set<string>) {
    const baseline = [...keys].sort().map((key) => JSON.parse(key) as BaselineEntry);
    this.content.exemptions = { ...this.exemptions, baseline };
  }
}

function read(path: string): Record<string, unknown> {
  try {
    const content: unknown = JSON.parse(readFileSync(path, "utf8").trim() || "{}");
    if (isPlainObject(content)) return content;
    throw new Error("it is not a JSON object");
  } catch (cause) {
    const fix = 'Name a file with the configuration of the pack, such as {"all": "mandatory"}.';
    throw new Error(`Cannot read ${path}: ${(cause as Error).message}. ${fix}`, { cause });
  }
}
