/** With a replica's node dead, a primary cannot tell a pause of the API server from being cut off. */
import { bringBack, kill, nodeOf } from "../support/nodes/nodes.ts";
import { redundant } from "../support/nodes/placement.ts";
import { writeOnItsNode } from "../support/nodes/primary.ts";
import { containerProcess, freeze } from "../support/processes.ts";
import { primaryPod, serverPods, sql } from "../support/production/cluster.ts";

test("the primary acknowledges commits throughout a pause of 60 s, and is not restarted", async () => {
  await redundant();
  await sql("create table public.paused ()");
  const primary = await primaryPod();
  const { pid } = await containerProcess(primary, "postgres");
  const started = () => sql("select pg_postmaster_start_time()");
  const before = await started();
  const replica = (await serverPods()).find(({ metadata }) => metadata.name !== primary.name);
  const node = await nodeOf({ ...primary, name: replica?.metadata.name ?? "" });
  await kill(node);
  const resume = freeze(/kube-apiserver /);
  try {
    const commits = `do $$ begin
      for second in 1..60 loop insert into public.paused default values; commit; perform pg_sleep(1); end loop;
    end $$`;
    expect(await writeOnItsNode(pid, commits, 80)).toMatchObject({ code: 0 });
  } finally {
    resume();
    await bringBack(node);
  }
  await redundant();
  expect(await started()).toBe(before);
  await sql("drop table public.paused");
});
