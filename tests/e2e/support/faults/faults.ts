/** Carries out a schedule on the stack `local-production`. */
import { setTimeout as sleep } from "node:timers/promises";
import { eventually } from "../../../support/eventually.ts";
import { isReady, kubectl, list, type Named, type Pod } from "../kubernetes.ts";
import { freezePod } from "../processes.ts";
import { deleteByForce, isWhole, primaryPod, serverPods, sql, switchOver } from "../production/cluster.ts";
import { clusterNodes, isMaster, redisPod } from "../redis.ts";
import { activeWorker } from "../search.ts";
import { leader, node } from "../typesense-nodes.ts";
import { format, type Step, type Target } from "./schedule.ts";

export const patience = { timeout: 420, interval: 2 };

/** The steps that depend on the application. */
export type Operations = Readonly<Record<"snapshot" | "rotate", () => Promise<unknown>>>;

/** A step with its actual times, in milliseconds since 1970. */
export interface Performed {
  readonly step: Step;
  readonly from: number;
  readonly until: number;
}

/** The step's second chooses among equal pods, so that a schedule always hits the same ones. */
function chosen<T>(candidates: readonly T[], { second }: Step): T {
  const found = candidates[second % candidates.length];
  if (found === undefined) throw new Error("there is no pod to choose");
  return found;
}

async function replica(step: Step): Promise<Named> {
  const primary = await primaryPod();
  const names = (await serverPods()).map(({ metadata }) => metadata.name).filter((name) => name !== primary.name);
  return { ...primary, name: chosen(names.sort(), step) };
}

async function slotReader(): Promise<Named> {
  const address = await sql(`select host(client_addr) from pg_stat_activity
                               join pg_replication_slots on pid = active_pid where slot_name = 'nx_debezium'`);
  const found = (await list<Pod>("pods", "nx-search")).find(({ status }) => status.podIP === address);
  if (found === undefined) throw new Error("no worker of Debezium reads the slot");
  return { namespace: "nx-search", name: found.metadata.name };
}

const pods: Readonly<Record<Target, (step: Step) => Promise<Named> | Named>> = {
  primary: primaryPod,
  replica,
  broker: (step) => ({ namespace: "nx-broker", name: `nx-kafka-${chosen([0, 1, 2], step)}` }),
  redis: async (step) => {
    const masters = (await clusterNodes(redisPod(0))).filter(isMaster);
    return { namespace: "nx-broker", name: chosen(masters, step).host };
  },
  typesense: async () => node(await leader()),
  debezium: slotReader,
  search: () => activeWorker(sql),
};

const areReady = (namespace: string, name: RegExp, count: number) => async () => {
  const ready = (await list<Pod>("pods", namespace)).filter((pod) => name.test(pod.metadata.name) && isReady(pod));
  if (ready.length < count) throw new Error(`only ${ready.length} of ${count} pods ${name} are ready`);
};

/** Each of these throws until its store can take another fault. The layer promises nothing about a store that has two. */
const recovered: Readonly<Partial<Record<string, () => Promise<void>>>> = {
  postgresql: isWhole,
  broker: areReady("nx-broker", /^nx-kafka-\d$/, 3),
  redis: areReady("nx-broker", /^nx-redis-\d$/, 9),
  typesense: areReady("nx-search", /^nx-typesense-\d$/, 3),
};

/** Steps with the same subject run one after the other. */
function subjectOf(step: Step): string {
  const subject = "target" in step ? step.target : step.fault;
  return ["primary", "replica", "switchover"].includes(subject) ? "postgresql" : subject;
}

/** The pod is looked up again until the fault has hit it: an update or a failover may be replacing it. */
const hit = <T>(step: Step & { readonly target: Target }, fault: (pod: Named) => Promise<T>) =>
  eventually(async () => {
    const pod = await pods[step.target](step);
    return { pod, result: await fault(pod) };
  }, patience);

const deleteInOrder = ({ namespace, name }: Named) =>
  kubectl(["delete", "pod", "--namespace", namespace, name, "--wait=false"]);

async function perform(step: Step, operations: Operations, log: (text: string) => void): Promise<Performed> {
  const from = Date.now();
  if (step.fault === "freeze") {
    const { pod, result: thaw } = await hit(step, freezePod);
    log(`has frozen ${pod.name}`);
    await sleep(step.duration * 1000);
    thaw();
  } else if (step.fault === "delete") {
    // The switchover already covers a primary that stops in good order.
    const { pod } = await hit(step, step.target === "primary" ? deleteByForce : deleteInOrder);
    log(`has deleted ${pod.name}`);
  } else if (step.fault === "switchover") {
    const next = await replica(step);
    await switchOver(next);
    log(`promotes ${next.name}`);
    await eventually(async () => expect(await primaryPod()).toEqual(next), patience);
  } else {
    log("begins");
    await operations[step.fault]();
  }
  log("has ended");
  return { step, from, until: Date.now() };
}

/**
 * Starts each step at its second, and resolves when all have ended. If a step must wait for its store to recover, all later steps
 * are delayed by as much, so that they still overlap as written. No step starts after one has failed.
 */
export async function carryOut(steps: readonly Step[], operations: Operations): Promise<Performed[]> {
  const began = Date.now();
  const elapsed = () => (Date.now() - began) / 1000;
  const latest = new Map<string, Promise<unknown>>();
  const failures: string[] = [];
  const performed: Performed[] = [];
  let delay = 0;
  for (const step of steps) {
    const [subject, name] = [subjectOf(step), format([step])];
    const log = (text: string) => void process.stdout.write(`${elapsed().toFixed(0).padStart(5)} s  ${name} ${text}\n`);
    const fail = (error: unknown) => failures.push(`${name}: ${String(error)}`);
    await sleep(Math.max(0, step.second + delay - elapsed()) * 1000);
    await latest.get(subject);
    await eventually(() => recovered[subject]?.(), patience).catch(fail);
    if (failures.length > 0) break;
    delay = elapsed() - step.second;
    latest.set(
      subject,
      perform(step, operations, log).then((each) => performed.push(each), fail),
    );
  }
  await Promise.all(latest.values());
  if (failures.length > 0) throw new Error(failures.join("\n"));
  return performed;
}
