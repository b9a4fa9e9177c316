import { type ChangeEvent, removeApplication, type Running, startApplication } from "../support/cdc.ts";
import { removeClients, startClients } from "../support/clients.ts";
import { eventually } from "../../support/eventually.ts";
import type { Named } from "../support/kubernetes.ts";
import { hosts, type Login, passwordOf } from "../support/postgresql.ts";
import { clientImage, deleteByForce, hang, isWhole, primaryPod, sql } from "../support/production/cluster.ts";
import {
  deletedByWatchdog,
  followEvents,
  lostRows,
  type Outage,
  outage,
  withoutEvent,
} from "../support/production/failover.ts";

const client = { namespace: "nx-backend", name: "failover-client", image: clientImage };
const repaired = { timeout: 180 };

const start = new Date();
let hung: Named;
let login: Login;
let events: Running<ChangeEvent>;

beforeAll(async () => {
  await Promise.all([startClients(client), startApplication()]);
  events = followEvents();
  login = { host: hosts.pgbouncer, user: "nx_seller_operator", password: await passwordOf("nx_seller_operator") };
  await eventually(isWhole, repaired);
});
afterAll(async () => {
  events.stop();
  await sql("drop table if exists written");
  await Promise.all([removeClients(), removeApplication()]);
});

// `npm run bench -- failover` measures how long writes and events pause, and also loses the primary in other ways.
describe("the primary's pod is deleted by force while a client writes through the pooler", () => {
  let lost: Outage;
  let committed: readonly number[];

  beforeAll(async () => {
    lost = { client, login, lose: deleteByForce, during: "deleted" };
    committed = await outage(lost);
  });

  test("no acknowledged row is lost", async () => {
    expect(await lostRows(lost, committed)).toEqual([]);
  });

  test("each of these rows has a change event", async () => {
    await eventually(() => {
      expect(withoutEvent(events, lost, committed)).toEqual([]);
    }, repaired);
  });

  test("all servers replicate again, with copies of Debezium's slot", async () => {
    await eventually(isWhole, repaired);
  });
});

describe("the primary hangs while a client writes, as when its volume no longer answers", () => {
  test("a replica takes over, and no acknowledged row is lost", async () => {
    hung = await primaryPod();
    const lost = { client, login, lose: hang, during: "hung" };
    const committed = await outage(lost);
    expect(await primaryPod()).not.toEqual(hung);
    expect(await lostRows(lost, committed)).toEqual([]);
  });

  test("the former primary comes back as a replica", async () => {
    await eventually(isWhole, repaired);
  });
});

test("the watchdog has deleted the pod of the primary that hung, and no other", async () => {
  expect(await deletedByWatchdog(start)).toEqual([hung.name]);
});
