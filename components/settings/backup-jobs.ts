import * as z from "zod";
import { duration } from "./fields.ts";
import { schedule } from "./schedule.ts";

/**
 * Settings of backups that Jobs make.
 * @param what what is backed up
 * @param time default of the schedule
 */
export const backupJobs = (what: string, time: string) =>
  z.strictObject({
    enabled: z.boolean().describe(`Back up ${what} to \`objectStore\`, if a bucket is set`).default(true),
    schedule: schedule("five")
      .describe("Cron schedule in UTC: minute, hour, day of month, month, day of week")
      .default(time),
    retention: duration("days", 1, 3650).describe("Days to keep a backup in the object store").default(30),
    maxAge: duration("hours", 1, 10_000)
      .describe("Hours after which `npm run backups` reports the last backup as too old")
      .default(26),
  });

export type BackupJobSettings = z.output<ReturnType<typeof backupJobs>>;
