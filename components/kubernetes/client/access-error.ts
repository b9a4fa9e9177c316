/** The cluster is unreachable; the message gives the cause and the fix. */
export class ClusterAccessError extends Error {
  override readonly name = "ClusterAccessError";
}
