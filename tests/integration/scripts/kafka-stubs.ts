/** Runs Kafka's scripts in a new folder for each test, with stubs for its tools. */
import { afterEach, beforeEach } from "@jest/globals";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";

const scripts = path.resolve(import.meta.dirname, "../../../components/stores/kafka/statefulset");
let folder: string;
export const at = (...parts: readonly string[]) => path.join(folder, ...parts);

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "bana-kafka-"));
  for (const name of ["home/bin", "bin", "private", "credentials", "topics", "data", "scripts"]) {
    mkdirSync(at(name), { recursive: true });
  }
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** Replaces a program by a script that records its call and then runs `does`. */
export function stub(file: string, does: string): void {
  writeFileSync(at(file), `#!/bin/sh\necho "\${0##*/} $*" >>${at("calls")}\n${does}\n`, { mode: 0o755 });
}

export const calls = (): string[] =>
  existsSync(at("calls")) ? readFileSync(at("calls"), "utf8").trim().split("\n") : [];

export function run(script: string, env: Readonly<Record<string, string>>): { status: number | null; stderr: string } {
  const { status, stderr } = spawnSync("sh", [path.join(scripts, script)], {
    env: { PATH: `${at("bin")}:${process.env["PATH"] ?? ""}`, KAFKA_HOME: at("home"), PRIVATE: at("private"), ...env },
    encoding: "utf8",
  });
  return { status, stderr };
}
