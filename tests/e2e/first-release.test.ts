/** What users stored with the first release still opens whole. */
import { describeUpgrade } from "./support/upgrade.ts";
import { User } from "./support/user.ts";

describeUpgrade(new User(), "f1e2291");
