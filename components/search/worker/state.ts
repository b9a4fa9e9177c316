/** What is stored in Typesense beside the documents, and so is backed up, restored and lost with them. Times are in milliseconds. */
import type { Lookup } from "./lookups.ts";
import type { Positions, Refused } from "./parts.ts";
import type { Plan } from "./catalog/plan.ts";
import type { Snapshot } from "./snapshot.ts";

/** A collection behind an alias. It has every change before its positions, except those that its lookups are still to find. */
export interface Copy {
  readonly name: string;
  /** Why it was built. */
  readonly reason: string;
  /** Those of the plan that it was built by. */
  readonly shape: Plan["shape"];
  log: Plan["log"];
  /** That of the plan by which it was last loaded or compared; unset if a comparison is due. */
  storage?: Plan["storage"] | undefined;
  comparedAt: number;
  /** What the last comparison has repaired, although events should have. */
  missed?: { readonly count: number; readonly example: string } | undefined;
  positions: Positions;
  lookups: Lookup[];
  /** Set until every row has been read once. */
  load?: { after?: string | undefined; read: number; refused: number; readonly rows: number } | undefined;
  /** Set until it has caught up: the load has the changes that were visible before it began. */
  covered?: Snapshot | undefined;
  /** Why events can no longer make it right. */
  outdated?: string | undefined;
  /** The first of the rows that it does not have. */
  refused: Refused[];
  hasMoreRefused?: boolean | undefined;
  /** When it was last known how far it is behind, and that time. */
  followedAt: number;
  lag: number;
  /** It has all commits until then, by PostgreSQL's clock. */
  heartbeatAt?: number | undefined;
}

/** The copies of an alias. */
export interface State {
  /** The one that answers searches. */
  live?: Copy | undefined;
  /** The one that is being built. */
  next?: Copy | undefined;
  /** The one that answered before, until it is deleted. */
  former?: { readonly copy: Copy; readonly until: number } | undefined;
  /** The shape that somebody has gone back from: it is not built again unless they ask. */
  rejected?: Plan["shape"] | undefined;
}
