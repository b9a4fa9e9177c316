import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { recordsVariable, type FindingRecord, type UsageRecord } from "../crossguard/records.ts";

export interface ReportedFinding extends FindingRecord {
  readonly policy: string;
  readonly urn: string;
  readonly isMandatory: boolean;
}

export interface Analysis extends Omit<UsageRecord, "type"> {
  /** Those that are neither exempted nor in the baseline. */
  readonly findings: readonly ReportedFinding[];
  readonly exempted: number;
  /** Pulumi's, for example that it could not decrypt secrets. */
  readonly warnings: string;
}

/** A line of `pulumi policy analyze --json`. */
interface EngineEvent {
  readonly policyEvent?: {
    readonly message: string;
    readonly policyName: string;
    readonly enforcementLevel: string;
    readonly resourceUrn?: string;
  };
  readonly summaryEvent?: object;
}

/** Pulumi fails in the same way for violations as for an analysis that broke off; only this tells them apart. */
const violationsFound = /^.*mandatory policy violations were found.*\n?/m;

/** Runs the pack on an exported state. @throws unless the whole state was checked */
export function analyze(state: string, config: object): Analysis {
  const { status, stdout, stderr, error } = runPulumi(state, config);
  if (error !== undefined) throw new Error(`Cannot run pulumi (${error.message}). Put Pulumi 3.249 or later on PATH.`);
  const lines = stdout.split("\n").filter((line) => line.startsWith("{"));
  const events = lines.map((line) => JSON.parse(line) as EngineEvent);
  if ((status !== 0 && !violationsFound.test(stderr)) || !events.some(({ summaryEvent }) => summaryEvent)) {
    throw new Error(
      `${stderr.trim()}\n${state} was not checked. The command needs a deployed stack's state from ` +
        "`pulumi stack export --file STATE`, a valid configuration, and Pulumi 3.249 or later.",
    );
  }
  let usage: UsageRecord = { type: "usage", accepted: 0, repaired: [], unused: [] };
  const all: ReportedFinding[] = [];
  for (const { message, policyName, enforcementLevel, resourceUrn = "" } of events.flatMap(
    (each) => each.policyEvent ?? [],
  )) {
    const record = JSON.parse(message) as FindingRecord | UsageRecord;
    if (record.type === "usage") usage = record;
    else all.push({ ...record, policy: policyName, urn: resourceUrn, isMandatory: enforcementLevel === "mandatory" });
  }
  const findings = all.filter(({ type }) => type === "finding");
  return { ...usage, findings, exempted: all.length - findings.length, warnings: stderr.replace(violationsFound, "") };
}

function runPulumi(state: string, config: object) {
  const directory = mkdtempSync(join(tmpdir(), "bana-policies-"));
  try {
    const file = join(directory, "config.json");
    writeFileSync(file, JSON.stringify(config));
    // This file runs in bin/command/.
    const pack = ["--policy-pack", join(__dirname, "../.."), "--policy-pack-config", file];
    return spawnSync(
      "pulumi",
      ["policy", "analyze", "--json", "--non-interactive", "--color=never", `--file=${state}`, ...pack],
      {
        env: { ...process.env, [recordsVariable]: "1", PULUMI_SKIP_UPDATE_CHECK: "true" },
        encoding: "utf8",
        maxBuffer: Infinity,
      },
    );
  } finally {
    rmSync(directory, { recursive: true });
  }
}
