import { sql } from "../support/production/cluster.ts";
import { describeServerParameters } from "../support/server-parameters.ts";

describeServerParameters("nx-postgresql restarts its instances one at a time for max_locks_per_transaction;", sql);
