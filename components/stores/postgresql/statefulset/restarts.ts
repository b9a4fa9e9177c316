import { checksum, type Files } from "../../../kubernetes/objects/config-files.ts";
import { problemFiles } from "../problems/files.ts";

/** Read anew whenever they run, or only by a server whose role changes, which restarts it: a change needs no restart. */
const withoutRestart = [
  "adopt-passwords.sh",
  "unlogged.sql",
  "lost-commits.sql",
  "alive.sh",
  "alive-replica.sh",
  "check.sh",
  "stop.sh",
  "promote.sh",
];

/** What a server of the other role reads when it starts. */
const ofOtherRole = {
  primary: ["standby.sh", "prepare-replica.sh", "init-replica.sh", "start-replica.sh"],
  replica: ["init-primary.sh", "start-primary.sh", "bootstrap.sql", "ownership.sql"],
};

/** A digest of the files that restart a server of this role when they change. */
export function checksumFor(role: keyof typeof ofOtherRole, files: Files): string {
  const others = [...withoutRestart, ...Object.keys(problemFiles()), ...ofOtherRole[role]];
  return checksum(Object.fromEntries(Object.entries(files).filter(([name]) => !others.includes(name))));
}
