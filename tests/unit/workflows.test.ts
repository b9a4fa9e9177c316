import { expect, test } from "@jest/globals";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";
import { images } from "../../components/settings/images.ts";
import { kafkaStrimzi } from "../../components/settings/kafka-strimzi.ts";
import { operators } from "../../components/settings/operators.ts";

interface Step {
  readonly uses?: string;
  readonly run?: string;
}
interface Job {
  readonly steps?: readonly Step[];
}
interface Workflow {
  readonly on: unknown;
  readonly env?: object;
  readonly permissions?: object;
  readonly jobs: Readonly<Record<string, Job>>;
}
interface Action {
  readonly runs: { readonly steps: readonly Step[] };
}

const folder = path.resolve(import.meta.dirname, "../../.github");
const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => /\.ya?ml$/.test(file));
const read = (file: string): unknown => parse(readFileSync(path.join(folder, file), "utf8"));
const workflows = files
  .filter((file) => file.startsWith("workflows/"))
  .map((file) => [file, read(file) as Workflow] as const);
const actions = files.filter((file) => file.startsWith("actions/")).map((file) => read(file) as Action);

/** Whether a part of a workflow names a secret of Pulumi, or all secrets: `toJSON(secrets)`, `secrets: inherit`. */
const seesPulumisSecrets = (part: unknown) => /\bsecrets\b(?!\.(?!PULUMI_)\w)/i.test(JSON.stringify(part ?? null));

const runsPulumi = ({ run = "" }: Step) => run.startsWith("tools/ci/stack.sh ");

test("only steps that run Pulumi see its token and its passphrase", () => {
  const others = workflows.flatMap(([file, { env, jobs }]) => [
    ...(seesPulumisSecrets(env) ? [`${file}: all jobs`] : []),
    ...Object.entries(jobs).flatMap(([name, { steps = [], ...job }]) => [
      ...(seesPulumisSecrets(job) ? [`${file}: all of job ${name}`] : []),
      ...steps
        .filter((step) => seesPulumisSecrets(step) && !runsPulumi(step))
        .map(({ uses, run }) => `${file}: ${uses ?? run ?? ""} in job ${name}`),
    ]),
  ]);
  expect(others).toEqual([]);
  const steps = workflows.flatMap(([, { jobs }]) => Object.values(jobs).flatMap((job) => job.steps ?? []));
  expect(new Set(steps.filter(runsPulumi).map(seesPulumisSecrets))).toEqual(new Set([true]));
});

test("no job installs packages or runs another's action once it has a kubeconfig", () => {
  const expanded = (step: Step) =>
    step.uses?.startsWith("./") ? (read(`../${step.uses}/action.yaml`) as Action).runs.steps : [step];
  const jobs = workflows.flatMap(([, { jobs }]) =>
    Object.values(jobs).map(({ steps = [] }) => steps.flatMap(expanded)),
  );
  const withCluster = jobs.filter((steps) => steps.some(runsPulumi));
  expect(withCluster).not.toEqual([]);
  for (const steps of withCluster) {
    const written = steps.findIndex((step) => /(inputs|secrets)\.kubeconfig/i.test(JSON.stringify(step)));
    expect(written).toBeGreaterThanOrEqual(0);
    expect(steps.slice(written).filter(({ uses, run = "" }) => uses !== undefined || /\bnp[mx]\b/.test(run))).toEqual(
      [],
    );
  }
});

test("pull requests from forks get no secrets, and tokens may only read unless a job says more", () => {
  for (const [, { on, permissions }] of workflows) {
    // These events run with the secrets of the repository, whoever opened the pull request.
    expect(JSON.stringify(on)).not.toMatch(/pull_request_target|workflow_run/);
    expect(permissions).toEqual({ contents: "read" });
  }
});

test("actions of others are pinned to a commit, because a tag can be moved", () => {
  const used = [
    ...workflows.flatMap(([, { jobs }]) => Object.values(jobs).flatMap(({ steps = [] }) => steps)),
    ...actions.flatMap(({ runs }) => runs.steps),
  ].flatMap(({ uses }) => (uses === undefined || uses.startsWith("./") ? [] : [uses]));
  expect(used.length).toBeGreaterThan(0);
  expect(used.filter((uses) => !/@[0-9a-f]{40}$/.test(uses))).toEqual([]);
});

test("Renovate's patterns find every default image and version", () => {
  const { customManagers } = read("renovate.json") as {
    customManagers: { managerFilePatterns: string[]; matchStrings: [string] }[];
  };
  const found = customManagers.flatMap(({ managerFilePatterns, matchStrings: [pattern] }) =>
    managerFilePatterns.flatMap((file) => [
      ...readFileSync(path.join(folder, "..", file), "utf8").matchAll(new RegExp(pattern, "g")),
    ]),
  );
  expect(found.map(({ groups }) => groups?.["currentValue"])).toEqual([
    ...Object.values(images.parse({})).map((image) => image?.split(":")[1]),
    ...[...Object.values(operators.parse({})), kafkaStrimzi.parse({})].map(({ version }) => version),
  ]);
});
