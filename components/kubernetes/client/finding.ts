/** Something in the cluster that speaks against an update. */
export interface Finding {
  /**
   * `refused` ends previews too: no change of the cluster makes the settings right.
   * `error` ends an update, and a preview warns: the cluster may have what is missing before the update.
   * `warning` ends neither.
   */
  readonly level: "refused" | "error" | "warning";
  /** The problem, then the fix. */
  readonly text: string;
}

export const refused = (text: string): Finding => ({ level: "refused", text });
export const error = (text: string): Finding => ({ level: "error", text });
export const warning = (text: string): Finding => ({ level: "warning", text });

/** Stopping an update does not fix what the running layer has already, and would stop recoveries too. */
export const errorUnless = (isInForce: boolean, text: string): Finding => (isInForce ? warning(text) : error(text));
