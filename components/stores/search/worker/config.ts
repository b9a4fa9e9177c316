import type { Link } from "../../../settings/search-links.ts";
import type { CollectionSettings } from "../../../settings/search.ts";

export type Field = CollectionSettings["fields"][number];

/** A collection as the settings declare it. */
export interface Declaration {
  /** The alias that applications search. */
  readonly name: string;
  /** SCHEMA.NAME of the table or view. */
  readonly documents: string;
  /** Typesense creates the collection with this schema. */
  readonly schema: Omit<CollectionSettings, "documents" | "changes">;
  readonly links: readonly Link[];
}

/** The stack writes this into the workers' `config.json`. */
export interface Config {
  readonly collections: readonly Declaration[];
  readonly comparisonHour: number;
  readonly postgresql: {
    readonly host: string;
    readonly port: number;
    readonly database: string;
    /** Identifies the servers that share one WAL. It changes with a recovery. */
    readonly logName: string;
    /** At most this many connections read rows. */
    readonly connections: number;
  };
  readonly kafka: {
    readonly brokers: readonly string[];
    readonly usesTls?: boolean;
    readonly mechanism: string;
    readonly topicPrefix: string;
  };
  /** The URL of each node, and the memory limit of one in bytes. */
  readonly typesense: { readonly nodes: readonly string[]; readonly memoryLimit: number };
  readonly metricsPort: number;
}

export interface Login {
  readonly username: string;
  readonly password: string;
}

/** A login whose password is read again for each new connection. */
export interface CurrentLogin {
  readonly username: string;
  readonly password: () => string;
}

/** The collection with the workers' state: a document for each alias. */
export const stateCollection = "nx_search_state";

/** The collections behind an alias have this name and a time. */
export const generationPrefix = (alias: string): string => `${alias}_nx_`;

/** Regular expression for the names of the collections behind an alias. */
export const generationPattern = (alias: string): string => `${generationPrefix(alias)}[0-9]{17}`;
