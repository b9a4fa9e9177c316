import { always, type Case, days, persistent } from "../case.ts";

const ofDrill = (metric: string) => `kube_cronjob_${metric}${persistent('cronjob="nx-postgresql-drill"')}`;
/** The tests begin in 1970. A drill passed a week before, and a Job of the drill began an hour before. */
const drilled = {
  [ofDrill("created")]: always(-90 * days),
  [ofDrill("status_last_successful_time")]: always(-7 * days),
  [`kube_job_status_start_time${persistent('job_name="now"')}`]: always(-3600),
  [`kube_job_owner${persistent('job_name="now", owner_name="nx-postgresql-drill"')}`]: always(1),
};
const failedJob = `kube_job_failed${persistent('job_name="now", condition="true"')}`;
const drill = (when: string, series: Case["series"], fires = true): Case => ({
  alert: "BanaPostgresqlDrillFailed",
  stack: "production",
  when,
  fires,
  series: { ...drilled, ...series },
});

export const drillCases: readonly Case[] = [
  drill("a drill fails", { [failedJob]: [0, 1] }),
  drill(
    "a later one has passed",
    { [failedJob]: always(1), [ofDrill("status_last_successful_time")]: always(-60) },
    false,
  ),
  drill("it is suspended", { [ofDrill("spec_suspend")]: [0, 1] }),
  drill("it hangs", { [ofDrill("status_last_schedule_time")]: [-3600, -6 * 3600] }),
  drill("it has run for an hour", { [ofDrill("status_last_schedule_time")]: always(-3600) }, false),
  drill("it never starts", { [ofDrill("next_schedule_time")]: [days, -6 * 3600] }),
];
