/** What PostgreSQL's catalog says of a collection's table or view: the result of ../database/describe.sql. */

export interface ColumnName {
  /** SCHEMA.NAME */
  readonly table: string;
  readonly column: string;
}

export interface Column {
  readonly name: string;
  /** As SQL writes it. */
  readonly type: string;
  /** Name of the type without arrays and domains, or `enum` or `record`. */
  readonly base: string;
  readonly isArray: boolean;
  readonly isGenerated: boolean;
  /** Whether it is the whole primary key. */
  readonly isKey: boolean;
  /** The table and its partitions, as SQL writes them, as far as their events do not have the column's former value. */
  readonly lackingOldValue: readonly string[];
}

export interface Relation {
  /** SCHEMA.NAME */
  readonly name: string;
  /** Table, partitioned table, view, materialized view, foreign table. */
  readonly kind: "r" | "p" | "v" | "m" | "f";
  /** Whether the documents are made from it. Others are only named under `changes`. */
  readonly isRead: boolean;
  readonly isLogged: boolean;
  readonly isPartition: boolean;
  readonly columns: readonly Column[];
}

export interface Description {
  readonly relations: readonly Relation[];
  /** Foreign keys of one column among the relations. */
  readonly references: readonly { readonly from: ColumnName; readonly to: ColumnName }[];
  /** Where the view probably takes its `id` from. */
  readonly origin: ColumnName | null;
  /** What the views call that changes without an event, such as `now()`. */
  readonly unstable: readonly string[];
  /** Digest of the views and of the functions that they call. */
  readonly definition: string;
  /** Digest of the timeline and of the tables' files. A promotion, a rewritten table and a truncated partition change it. */
  readonly storage: string;
  /** Changes when the replication slot is created again. */
  readonly slot: string;
}
