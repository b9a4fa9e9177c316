/** Turns the tests' stack into the one of Pulumi.production.yaml. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { changeConfiguration } from "../configuration-file.ts";
import { session } from "../session.ts";
import { configure } from "../stack.ts";
import { chooseStrimzi, kafkaImages } from "./strimzi.ts";

/** The only settings in which this machine may differ: addresses, images, the numbers of two stores' pods, and sizes. */
const ofMachine = [
  /^(images|operators|objectStore|nodePools|monitoring)\./,
  /^cluster\.(context|storageClass)$/,
  /^(redis\.(replicasPerMaster|minReplicasToWrite)|typesense\.replicas)$/,
  /\.(requests|limits)\./,
  /\.(storage|heap|parallel|maxSlotWalKeepSize|walKeepSize|sharedBuffers|effectiveCacheSize|maintenanceWorkMem|temp_file_limit)$/,
];

type Setting = readonly [path: readonly string[], value: unknown];

const leavesOf = (value: unknown, path: readonly string[] = []): Setting[] =>
  typeof value === "object" && value !== null && !Array.isArray(value)
    ? Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]))
    : [[path, value]];

/** The settings of a stack's file that do not depend on the machine. */
function ownSettings(stack: string): Setting[] {
  const file = readFileSync(join(session().projectDirectory, `Pulumi.${stack}.yaml`), "utf8");
  return leavesOf((parse(file) as { config: object }).config).filter(([path]) => {
    const [, name] = /^bana-data-layer:(.*)/.exec(path.join(".")) ?? [];
    return name !== undefined && !ofMachine.some((pattern) => pattern.test(name));
  });
}

/** What a suite declares for its applications stays, such as topics, clients and the connections that they need. */
export async function chooseShippedProduction(): Promise<void> {
  await chooseStrimzi();
  changeConfiguration((config) => {
    for (const [path] of ownSettings("local-production")) config.deleteIn(["config", ...path]);
    for (const [path, value] of ownSettings("production")) config.setIn(["config", ...path], value);
  });
  await configure("images.kafka", `${kafkaImages}4.2.0`);
}
