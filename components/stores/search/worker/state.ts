/** What is stored in Typesense beside the documents, and so is backed up, restored and lost with them. Times are in milliseconds. */
import type { Lookup } from "./lookups.ts";
import type { Positions, Refused } from "./parts.ts";
import type { Plan } from "./catalog/plan.ts";
import type { Snapshot } from "./snapshot.ts";

/** A collection behind an alias. It has every change before its positions, except those that its lookups are still to find. */
export interface Generation {
  readonly name: string;
  /** Why it was built. */
  readonly reason: string;
  /** `shape` and `log` are those of the plan that it was built from. */
  readonly shape: Plan["shape"];
  log: Plan["log"];
  /** The plan had this value at the last load or comparison. It is unset when a comparison is due. */
  storage?: Plan["storage"] | undefined;
  comparedAt: number;
  /** What the last comparison has repaired, although events should have. */
  missed?: { readonly count: number; readonly example: string } | undefined;
  positions: Positions;
  lookups: Lookup[];
  /** This is set until the initial load has read every row. */
  load?: { after?: string | undefined; read: number; refused: number; readonly rows: number } | undefined;
  /** The snapshot before the initial load, whose transactions need no events. It is unset once the generation has caught up. */
  covered?: Snapshot | undefined;
  /** Explains why events alone can no longer bring it up to date. */
  outdated?: string | undefined;
  /** Lists the first rows that could not become documents. */
  refused: Refused[];
  hasMoreRefused?: boolean | undefined;
  /** `lag` is the delay of its changes, as measured at `followedAt`. */
  followedAt: number;
  lag: number;
  /** It has all commits until then, by PostgreSQL's clock. */
  heartbeatAt?: number | undefined;
}

/** The generations of an alias. */
export interface State {
  /** This generation answers searches. */
  live?: Generation | undefined;
  /** This generation is being built. */
  next?: Generation | undefined;
  /** This generation was live before, and is deleted at `until`. */
  former?: { readonly copy: Generation; readonly until: number } | undefined;
  /** `npm run search -- back` has left this shape, which is then built only on request. */
  rejected?: Plan["shape"] | undefined;
}
