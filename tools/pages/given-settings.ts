import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";

type Values = Readonly<Record<string, unknown>>;

const isSection = (value: unknown): value is Values =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const flat = (values: Values, above = ""): [string, unknown][] =>
  Object.entries(values).flatMap(([name, value]): [string, unknown][] =>
    isSection(value) ? flat(value, `${above}${name}.`) : [[`${above}${name}`, value]],
  );

const checkout = path.join(import.meta.dirname, "..", "..");

export const copyOfStack = (stack: string): string => path.join(checkout, "tests", "stacks", `Pulumi.${stack}.yaml`);

/**
 * The file with a stack's settings as this project ships them. Users edit the stack files, and their pipelines run the tests before each
 * update. Once Pulumi has recorded a stack's encryption in a file, the tests and pages therefore use a copy of the original.
 */
export function shippedStackFile(stack: string): string {
  const file = path.join(checkout, `Pulumi.${stack}.yaml`);
  const isUsers = !existsSync(file) || /^(# )?(encryptionsalt|secretsprovider):/m.test(readFileSync(file, "utf8"));
  return isUsers && existsSync(copyOfStack(stack)) ? copyOfStack(stack) : file;
}

/** The sections of settings in the file of a stack in this repository. */
export function stackSettings(stack: string): Values {
  const { config } = parse(readFileSync(shippedStackFile(stack), "utf8")) as { readonly config: Values };
  return Object.fromEntries(
    Object.entries(config).map(([key, value]) => [key.replace(/^bana-data-layer:/, ""), value]),
  );
}

/** The same as values by setting, such as `postgresql.storage`. */
export const givenSettings = (stack: string): ReadonlyMap<string, unknown> => new Map(flat(stackSettings(stack)));

/** The section `search` of a stack that has search workers. */
export const someSearch = {
  collections: { brands: { documents: "sale.brands", fields: [{ name: "title", type: "string" }] } },
};

/** The section `clients` with a client of all stores. */
export const someClients = {
  reports: {
    namespace: "analytics",
    podLabels: { "app.kubernetes.io/name": "reports" },
    egressPolicy: true,
    postgresql: { read: ["sale"] },
    redis: { prefixes: ["reports:"] },
    kafka: { read: ["nx_seller_core.sale."], write: ["reports."] },
    typesense: { search: ["products"] },
  },
};
