import { drillReport } from "../../../../tools/launcher/backups/drill.ts";
import type { CronJobObject, JobObject, PodObject } from "../../../../tools/launcher/backups/jobs.ts";

const name = "nx-postgresql-drill";
const at = (hour: number, minute = 0) => new Date(Date.UTC(2026, 10, 1, hour, minute)).toISOString();

const job = (hour: number, type?: "Complete" | "Failed"): JobObject => ({
  metadata: { name: `drill-${hour}`, labels: { "app.kubernetes.io/name": name } },
  status: {
    startTime: at(hour),
    conditions: type ? [{ type, status: "True" }] : [],
    ...(type === "Complete" && { completionTime: at(hour, 4) }),
  },
});
const pod = (hour: number, status: NonNullable<PodObject["status"]>): PodObject => ({
  metadata: { name: "pod", labels: { "batch.kubernetes.io/job-name": `drill-${hour}` } },
  status,
});
const ended = (message: string) => [{ state: { terminated: { exitCode: 0, message } } }];
const reportOf = (jobs: JobObject[], pods: PodObject[] = [], cronJob: Partial<CronJobObject> = {}) =>
  drillReport({ cronJobs: [{ metadata: { name }, ...cronJob }], jobs, pods }, Date.parse(at(12)), "kubectl");

test("a drill that passed says when, how long it took and what it found, and ends an earlier failure", () => {
  expect(
    reportOf([job(1, "Failed"), job(2, "Complete")], [pod(2, { containerStatuses: ended("9 s old\n") })]),
  ).toMatchObject({
    passed: "the drill passed at 2026-11-01 02:04:00 UTC in 4 min: 9 s old",
    problems: [],
  });
});

test.each([
  [
    "failed: a file is missing",
    [job(1, "Complete"), job(2, "Failed")],
    [pod(2, { initContainerStatuses: ended("a file is missing") })],
    {},
  ],
  [
    "after 2 h: Insufficient cpu",
    [job(10)],
    [pod(10, { conditions: [{ type: "PodScheduled", status: "False", message: "Insufficient cpu." }] })],
    {},
  ],
  ["its Job is gone", [job(1, "Complete")], [], { status: { lastScheduleTime: at(4) } }],
  ["is suspended", [], [], { spec: { suspend: true } }],
])("a problem says: %s", (text, jobs, pods, cronJob) => {
  expect(reportOf(jobs, pods, cronJob)?.problems).toEqual([expect.stringContaining(text)]);
});
