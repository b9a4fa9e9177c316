/** Applications that retry nothing: see generations.mjs. They need the settings `forGenerations`. */
import { eventually } from "../../support/eventually.ts";
import { ApplicationPod } from "./application-pod.ts";
import { kubectl } from "./kubernetes.ts";

const clients = ["postgresql", "redis", "redis login", "kafka", "idle kafka", "typesense"];
const refusals = {
  postgresql: /authentication failed/,
  redis: /WRONGPASS/,
  kafka: /authentication failed/i,
  typesense: /^401/,
};
const patience = { timeout: 180 };

interface Operation {
  readonly client: string;
  readonly error?: string;
}

interface EndpointSlice {
  readonly ports: readonly { readonly port: number }[];
  readonly endpoints: readonly {
    readonly addresses: readonly string[];
    readonly conditions: { readonly terminating?: boolean };
  }[];
}

/** "IP:PORT" of each pod behind these Services, even if it is not ready, so that no node escapes a check. */
async function podsBehind(...services: readonly string[]): Promise<string[]> {
  const selector = `--selector=kubernetes.io/service-name in (${services.join()})`;
  const found = await kubectl(["get", "endpointslices", "--all-namespaces", selector, "--output=json"]);
  return (JSON.parse(found) as { items: EndpointSlice[] }).items.flatMap(({ ports, endpoints }) =>
    endpoints.flatMap(({ addresses, conditions }) =>
      conditions.terminating ? [] : `${addresses[0]}:${ports[0]?.port}`,
    ),
  );
}

/** A pod with the shared login and one with that of the client `reports`. They keep the credentials with which they start. */
export class Applications {
  readonly #pods: readonly ApplicationPod[];
  #running: { readonly operations: Operation[]; readonly ended: Promise<void> }[] = [];

  constructor(name: string) {
    this.#pods = [
      new ApplicationPod(`shared-${name}`, "generations.mjs"),
      new ApplicationPod(`reports-${name}`, "generations.mjs", {
        namespace: "nx-backend",
        secret: "nx-client-reports",
      }),
    ];
  }

  async start(): Promise<void> {
    await Promise.all(this.#pods.map((pod) => pod.start()));
  }

  async remove(): Promise<void> {
    await Promise.all(this.#pods.map((pod) => pod.remove()));
  }

  async prepare(): Promise<void> {
    // A new pod's connections may open only after some seconds.
    await eventually(async () => this.#pods[0]?.run(["prepare"], patience));
  }

  /** Starts a command in both pods, and forgets the operations of the previous one. */
  begin(...args: readonly string[]): void {
    this.#running = this.#pods.map((pod) => {
      const operations: Operation[] = [];
      const { ended } = pod.stream(args, { onLine: (line) => void operations.push(JSON.parse(line) as Operation) });
      return { operations, ended };
    });
  }

  /** Waits until the last `count` operations of each of these clients are new, and have succeeded or else have failed. */
  async goOn(names = clients, { count = 1, fail = false } = {}): Promise<void> {
    const since = this.#running.map(({ operations }) => operations.length);
    await eventually(() => {
      for (const [index, { operations }] of this.#running.entries()) {
        for (const name of names) {
          const last = operations
            .slice(since[index])
            .filter(({ client }) => client === name)
            .slice(-count);
          expect(last).toEqual(
            Array(count).fill({ client: name, ...(fail && { error: expect.any(String) as unknown }) }),
          );
        }
      }
    }, patience);
  }

  /** The different errors since the last call. */
  takeErrors(): string[] {
    const all = this.#running.flatMap(({ operations }) => operations.splice(0));
    return [...new Set(all.flatMap(({ client, error }) => (error === undefined ? [] : `${client}: ${error}`)))];
  }

  async work(): Promise<void> {
    await this.expectLogins("accepted");
    this.begin("work", "/tmp/stop");
    await this.goOn();
  }

  /** Ends the work, after every client has made another operation. */
  async stop(): Promise<void> {
    await this.goOn();
    await Promise.all(this.#pods.map((pod) => pod.touch("/tmp/stop")));
    await Promise.all(this.#running.map(({ ended }) => ended));
  }

  /** Waits until every node of every store gives this answer to both logins. */
  async expectLogins(answer: "accepted" | "refused"): Promise<void> {
    const expectIn = async (pod: ApplicationPod) => {
      const postgresql = await podsBehind("nx-pgbouncer", "nx-pgbouncer-session");
      const addresses = JSON.stringify({ postgresql, typesense: await podsBehind("nx-typesense") });
      const lines = (await pod.run(["logIn", addresses], patience)).trim().split("\n");
      const logins = lines.map((line) => JSON.parse(line) as { store: keyof typeof refusals; error?: string });
      expect(new Set(logins.map(({ store }) => store))).toEqual(new Set(Object.keys(refusals)));
      const isExpected = ({ store, error }: (typeof logins)[number]) =>
        answer === "accepted" ? error === undefined : refusals[store].test(error ?? "");
      expect(logins.filter((login) => !isExpected(login))).toEqual([]);
    };
    await Promise.all(this.#pods.map((pod) => eventually(() => expectIn(pod), patience)));
  }
}
