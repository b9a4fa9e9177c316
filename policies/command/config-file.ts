import { existsSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { combined, type BaselineEntry } from "../baseline/entry.ts";
import { rejectUnknownPolicies } from "../crossguard/settings.ts";
import type { SharedSettings } from "../crossguard/shared-exemptions.ts";
import { isPlainObject } from "../kubernetes/properties.ts";
import { packPolicies } from "../policies.ts";
import { readText, utf8 } from "./encoding.ts";

type Exemptions = SharedSettings & { readonly enforcementLevel?: unknown };

const example = '{"all": "mandatory"}';

/** The file for `--policy-pack-config`. Pulumi validates its settings during an analysis. */
export class ConfigFile {
  readonly path: string;
  private readonly content: Record<string, unknown>;
  /** The part that configures policies: `policies` in version 2 of Pulumi's format, otherwise all of it. */
  private readonly policies: Record<string, unknown>;
  private readonly newline: string;
  private encoding: string;

  constructor(path: string, { mayBeMissing }: { readonly mayBeMissing: boolean }) {
    this.path = path;
    try {
      const { text, encoding } = mayBeMissing && !existsSync(path) ? { text: example, encoding: utf8 } : readText(path);
      this.encoding = encoding;
      this.newline = text.includes("\r\n") ? "\r\n" : "\n";
      // A failed redirection leaves an empty file, under which every policy would be advisory.
      if (text.trim() === "") throw new Error("it is empty");
      const content: unknown = JSON.parse(text.trim());
      if (!isPlainObject(content)) throw new Error("it is not a JSON object");
      this.content = content;
      this.policies = policiesOf(content);
    } catch (cause) {
      const fix = `Name a file with the configuration of the pack, such as ${example}.`;
      throw new Error(`Cannot read ${path}: ${(cause as Error).message}. ${fix}`, { cause });
    }
    // `environments` is a key of Pulumi's own.
    const names = Object.keys(this.policies).filter((name) => name !== "environments");
    rejectUnknownPolicies(names, packPolicies());
  }

  /** In the format that every Pulumi reads, unless it has `exceptions`, which only version 2 can hold. */
  get forPulumi(): object {
    const { environments, exceptions } = this.content;
    return Object.keys(exceptions ?? {}).length > 0 ? this.content : { environments, ...this.policies };
  }

  get warning(): string {
    if (this.encoding === utf8) return "";
    return `warning: ${this.path} is in ${this.encoding}, which Pulumi does not support. Save it as plain UTF-8, as --baseline and --prune do.\n`;
  }

  /** Turns on the policy that holds the baseline, unless that would bring other exemptions into effect. */
  enableBaseline(): void {
    const { all } = this.policies;
    const { enforcementLevel = isPlainObject(all) ? all.enforcementLevel : all, list, annotations } = this.exemptions;
    if (enforcementLevel !== "disabled") return;
    if (list?.length || annotations?.length) {
      throw new Error(
        `A baseline needs the policy "exemptions", which ${this.path} disables. ` +
          'Set its enforcementLevel to "advisory"; its other exemptions then apply too.',
      );
    }
    this.policies.exemptions = { ...this.exemptions, enforcementLevel: "advisory" };
  }

  get baseline(): readonly BaselineEntry[] {
    return this.exemptions.baseline ?? [];
  }

  set baseline(entries: readonly BaselineEntry[]) {
    this.policies.exemptions = { ...this.exemptions, baseline: combined(entries) };
  }

  /** Replaces the file in one step. Each entry of the baseline has one line, for reviews and merges. */
  save(): void {
    const text = JSON.stringify(this.content, undefined, 2).replace(/^( +)"baseline": \[\n[^]*?\n\1\]/m, (list) =>
      list.replace(/\n +(?=["}])/g, " "),
    );
    const old = statSync(this.path, { throwIfNoEntry: false });
    const target = old === undefined ? this.path : realpathSync(this.path);
    writeFileSync(`${target}.${process.pid}`, `${text}\n`.replaceAll("\n", this.newline), { mode: old?.mode });
    renameSync(`${target}.${process.pid}`, target);
    this.encoding = utf8;
  }

  private get exemptions(): Exemptions {
    const { exemptions } = this.policies;
    return isPlainObject(exemptions) ? exemptions : { enforcementLevel: exemptions };
  }
}

function policiesOf(content: Record<string, unknown>): Record<string, unknown> {
  if (typeof content.version !== "number") return content;
  if (content.version !== 2) throw new Error(`its "version" is ${content.version}, and must be 2`);
  const keys = ["$schema", "version", "policies", "exceptions", "environments"];
  const ignored = Object.keys(content).find((key) => !keys.includes(key));
  if (ignored !== undefined) throw new Error(`in version 2, Pulumi ignores "${ignored}" outside "policies"`);
  content.policies ??= {};
  if (!isPlainObject(content.policies)) throw new Error('its "policies" is not a JSON object');
  return content.policies;
}
