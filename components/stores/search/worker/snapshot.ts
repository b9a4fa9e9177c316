/** Which transactions PostgreSQL shows at a moment. Ids have 32 bits, as in events, and wrap around. */
export interface Snapshot {
  /** The first id that is not visible, like all later ones. */
  readonly end: number;
  /** These earlier transactions are not visible either. */
  readonly running: readonly number[];
  /** The first id that no transaction has got yet. */
  readonly next: number;
}

const precedes = (a: number, b: number) => ((a - b) | 0) < 0;

export const isVisible = ({ end, running }: Snapshot, transaction: number): boolean =>
  precedes(transaction, end) && !running.includes(transaction >>> 0);

/**
 * Whether the transaction of an event is still to become visible: its commit waits for a replica. An id that the server has not
 * given out is from before a recovery, and nobody must wait for it.
 */
export const isPending = (snapshot: Snapshot, transaction: number): boolean =>
  !isVisible(snapshot, transaction) && precedes(transaction, snapshot.next);
