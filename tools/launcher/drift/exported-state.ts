/** The fields of a resource in Pulumi's exported state that are used here. */
export interface StateResource {
  readonly urn: string;
  readonly type: string;
  readonly custom?: boolean;
  /** Read by the program, not managed by it. */
  readonly external?: boolean;
  /** Replaced, and to be deleted. */
  readonly delete?: boolean;
  readonly id?: string;
  readonly ignoreChanges?: readonly string[];
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

/** The output of `pulumi stack export`. */
export interface ExportedState {
  readonly version: number;
  readonly deployment: {
    readonly resources?: readonly StateResource[];
    readonly pending_operations?: readonly object[];
  };
}
