/** The requests to Typesense. They go to the leader, which has every write that it has confirmed. */
import { Agent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import { Client, Errors } from "typesense";
import { stateCollection, type Config, type Declaration } from "./config.ts";
import { explain, Uncertain, within } from "./errors.ts";
import { documentOf, documentsIn } from "./exported.ts";
import type { Document, Index, Refused } from "./parts.ts";
import { batched, limited } from "./sharing.ts";

/** What a worker needs to write. */
export interface Access {
  /** The leader's URL. */
  readonly leader: string;
  readonly key: string;
}

/** A client of one node. It repeats nothing: a repeated write could overtake a later one. */
export const clientOf = (url: string, apiKey: string, seconds: number, agent?: Agent): Client =>
  new Client({
    nodes: [{ url }],
    apiKey,
    connectionTimeoutSeconds: seconds,
    numRetries: 0,
    retryIntervalSeconds: 0,
    logLevel: "silent",
    ...(agent instanceof HttpsAgent ? { httpsAgent: agent } : { httpAgent: agent }),
  });

const timeout = 60;
const exportPage = { ids: 500, bytes: 4_000_000 };
/** A URL has at most 4000 characters. */
const longest = { id: 1000, filter: 3500 };
const isTooLong = (id: string) => encodeURIComponent(id).length > longest.id;
/** Versions differ in what a filter can quote, and `*` is every id. Other ids get a request of their own. */
const isPlain = (id: string) => /^[\w.:@/-]+$/.test(id);

/** Filters that select the plain ids, and the other ids. */
function addressed(ids: readonly string[]) {
  const usable = ids.filter((id) => id !== "" && !isTooLong(id));
  const groups: string[][] = [];
  let room = 0;
  for (const quoted of usable.filter(isPlain).map((id) => `\`${id}\``)) {
    const length = encodeURIComponent(`${quoted},`).length;
    if (length > room) {
      groups.push([]);
      room = longest.filter;
    }
    groups.at(-1)?.push(quoted);
    room -= length;
  }
  return { filters: groups.map((group) => `id:[${group.join(",")}]`), others: usable.filter((id) => !isPlain(id)) };
}

/** A request without a response counts as 503. */
const statusOf = (error: unknown) => (error instanceof Errors.TypesenseError ? error.httpStatus : undefined) ?? 503;

async function ask<Result>(request: Promise<Result>): Promise<Result> {
  try {
    // The library sets no time limit for an import.
    return await within(timeout, request);
  } catch (error) {
    // These statuses guarantee that nothing was written.
    if ([400, 404, 409, 422].includes(statusOf(error))) throw error;
    throw new Uncertain(`Typesense: ${explain(error)}`);
  }
}

const ifFound = <Result>(request: Promise<Result>): Promise<Result | undefined> =>
  ask(request).catch((error: unknown) => {
    if (error instanceof Errors.ObjectNotFound) return undefined;
    throw error;
  });

export class TypesenseIndex implements Index {
  readonly #config: Config["typesense"];
  readonly #access: Access;
  readonly #agent: Agent;
  readonly #client: Client;
  /** Bounds the connections, and the copies of documents in memory. */
  readonly #inTurn = limited(8);
  readonly #aliases = batched<void, ReadonlyMap<string, string>>(async () => {
    const { aliases } = await ask(this.#client.aliases().retrieve());
    return new Map(aliases.map(({ name, collection_name }) => [name, collection_name]));
  });
  readonly #states = batched(async (aliases: readonly string[]) => {
    const states = new Map<string, string>();
    for (const filter_by of addressed(aliases).filters) {
      const lines = (await ifFound(this.#documents(stateCollection).export({ filter_by })))?.split("\n") ?? [];
      for (const { id, json } of lines.filter(Boolean).map(documentOf))
        states.set(id, (JSON.parse(json) as { state: string }).state);
    }
    return states;
  });
  readonly #save = batched((states: readonly Document[]) =>
    this.write(stateCollection, states).catch((error: unknown) => {
      // Somebody has deleted the collection: the next worker makes it again.
      throw error instanceof Errors.ObjectNotFound
        ? new Uncertain(`Typesense has no collection ${stateCollection}`)
        : error;
    }),
  );

  constructor(config: Config["typesense"], access: Access) {
    this.#config = config;
    this.#access = access;
    this.#agent = new (access.leader.startsWith("https:") ? HttpsAgent : Agent)({ keepAlive: true, timeout: 20_000 });
    this.#client = clientOf(access.leader, access.key, timeout, this.#agent);
  }

  /** Makes the collection of states. A node that has just started answers a write to it only after all earlier ones. */
  async prepare(): Promise<void> {
    if (!(await this.collections()).has(stateCollection)) {
      await this.create(stateCollection, { fields: [{ name: "state", type: "string", index: false, optional: true }] });
    }
    await this.save("nx_worker", new Date().toISOString());
  }

  close(): void {
    this.#agent.destroy();
  }

  readonly collections = batched<void, ReadonlyMap<string, number>>(async () => {
    const all = await ask(this.#client.collections().retrieve());
    return new Map(all.map(({ name, num_documents }) => [name, num_documents]));
  });

  async create(name: string, schema: Declaration["schema"]): Promise<void> {
    const nested = schema.fields.some((field) => field.type.startsWith("object") || /\w\.\w/.test(field.name));
    await ask(this.#client.collections().create({ name, ...schema, enable_nested_fields: nested }));
  }

  async drop(collection: string): Promise<void> {
    await ifFound(this.#client.collections(collection).delete());
  }

  async target(alias: string): Promise<string | undefined> {
    return (await this.#aliases()).get(alias);
  }

  async point(alias: string, collection: string): Promise<void> {
    await ask(this.#client.aliases().upsert(alias, { collection_name: collection }));
  }

  async copyTuning(alias: string, collection: string): Promise<void> {
    const [from, to] = [this.#client.collections(alias), this.#client.collections(collection)];
    const present = await ifFound(from.retrieve());
    if (!present) return;
    const { synonym_sets, curation_sets } = present;
    // Version 30 has sets, which collections share, in place of the lists below.
    if (synonym_sets || curation_sets) {
      await ask(to.update({ synonym_sets, curation_sets }));
      return;
    }
    for (const { id, ...synonym } of (await ask(from.synonyms().retrieve())).synonyms) {
      await ask(to.synonyms().upsert(id, synonym));
    }
    for (const { id, ...override } of (await ask(from.overrides().retrieve())).overrides) {
      // Typesense lists this default of `filter_by`, but refuses it beside `replace_query`.
      if (override.replace_query !== undefined && override.remove_matched_tokens) delete override.remove_matched_tokens;
      await ask(to.overrides().upsert(id, override));
    }
  }

  async write(collection: string, all: readonly Document[]): Promise<readonly Refused[]> {
    const documents = all.filter(({ id }) => !isTooLong(id));
    const refused = all
      .filter(({ id }) => isTooLong(id))
      .map(({ id }) => ({ id, reason: "its id is too long to be deleted" }));
    if (documents.length === 0) return refused;
    const lines = await this.#inTurn(async () => {
      const body = documents.map(({ json }) => json).join("\n");
      return (await ask(this.#documents(collection).import(body, { action: "upsert", dirty_values: "reject" }))).split(
        "\n",
      );
    });
    for (const [index, { id }] of documents.entries()) {
      const {
        success,
        code = 400,
        error = "",
      } = JSON.parse(lines[index] ?? '{"code":500}') as { success?: boolean; code?: number; error?: string };
      if (!success && code !== 400 && code !== 404)
        throw new Uncertain(`Typesense has not imported all documents: ${error}`);
      if (!success) refused.push({ id, reason: error });
    }
    return refused;
  }

  async remove(collection: string, ids: readonly string[]): Promise<void> {
    const { filters, others } = addressed(ids);
    for (const filter_by of filters) await this.#inTurn(() => ask(this.#documents(collection).delete({ filter_by })));
    for (const id of others)
      await this.#inTurn(() => ifFound(this.#client.collections(collection).documents(id).delete()));
  }

  async *stored(collection: string, ids: readonly string[]): AsyncGenerator<Document> {
    const { filters, others } = addressed(ids);
    for (const filter_by of filters)
      yield* documentsIn(await ask(this.#documents(collection).exportStream({ filter_by })));
    for (const id of others) {
      // The document is read as bytes, because the library would round large numbers.
      const path = `/collections/${collection}/documents/${encodeURIComponent(id)}`;
      const json = await ifFound(this.#client.apiCall.get<Buffer>(path, {}, { responseType: "arraybuffer" }));
      if (json) yield { id, json: json.toString() };
    }
  }

  async *ids(collection: string): AsyncGenerator<readonly string[]> {
    // This exports whole documents: with `include_fields`, versions 27 to 30 end the export at one that was deleted meanwhile.
    const page: string[] = [];
    let bytes = 0;
    for await (const { id, json } of documentsIn(await ask(this.#documents(collection).exportStream()))) {
      bytes += json.length;
      if (page.push(id) < exportPage.ids && bytes < exportPage.bytes) continue;
      yield page.splice(0);
      bytes = 0;
    }
    yield page;
  }

  async isOnAllNodes(collection: string): Promise<boolean> {
    const { leader, key } = this.#access;
    const countAt = async (url: string) =>
      (await clientOf(url, key, 2).collections(collection).retrieve()).num_documents;
    const expected = (await ask(this.#client.collections(collection).retrieve())).num_documents;
    const counts = await Promise.allSettled(this.#config.nodes.filter((url) => url !== leader).map(countAt));
    // A node that is away, or catches up, gets no searches either.
    return counts.every((count) =>
      count.status === "fulfilled" ? count.value === expected : statusOf(count.reason) >= 500,
    );
  }

  async memory(): Promise<{ used: number; limit: number }> {
    const metrics = await ask(this.#client.metrics.retrieve());
    return { used: Number(metrics.typesense_memory_active_bytes), limit: this.#config.memoryLimit };
  }

  async state(alias: string): Promise<string | undefined> {
    return (await this.#states(alias)).get(alias);
  }

  async save(alias: string, state: string): Promise<void> {
    const all = await this.#save({ id: alias, json: JSON.stringify({ id: alias, state }) });
    const refused = all.find(({ id }) => id === alias);
    if (refused) throw new Error(`Typesense refuses the state: ${refused.reason}`);
  }

  #documents(collection: string) {
    return this.#client.collections(collection).documents();
  }
}
