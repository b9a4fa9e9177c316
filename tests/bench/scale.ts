/** What a large data layer costs: Kafka's readiness probe, and the search for the number of nodes. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { delimiter, join } from "node:path";
import { nodesNeeded } from "../../components/layer/capacity/placement.ts";
import type { Workload } from "../../components/layer/capacity/workload.ts";
import { cacheDirectory } from "../../tools/launcher/cache-directory.ts";
import { checkout } from "../../tools/launcher/versions.ts";
import { applets } from "../runner/integration.ts";
import { metadata } from "../integration/scripts/kafka-metadata.ts";
import { inTurns, type Measurement, seconds, timed } from "./measure.ts";

const rounds = 5;

export const scale = async (): Promise<Measurement[]> => [...(await probe()), await placement()];

/** The probe of a broker in a cluster of 20,000 partitions, with this machine's tools and with those of Kafka's image. */
async function probe(): Promise<Measurement[]> {
  const brokers = [0, 1, 2];
  const partitions = Array(4).fill({ replicas: brokers, inSync: brokers });
  const topics = Object.fromEntries(
    Array.from({ length: 5000 }, (_, index) => [`nx_seller_core.public.table_${index}`, partitions]),
  );
  const answer = metadata({ brokers, topics });
  const broker = createServer((socket) => socket.once("data", () => socket.write(answer)));
  await once(broker.listen(0, "127.0.0.1"), "listening");
  const port = String((broker.address() as AddressInfo).port);
  const script = join(checkout, "components/stores/kafka/statefulset/replication.sh");
  const run = (path: string) => () => {
    const env = { PATH: path, INTERNAL_PORT: port, POD_NAME: "nx-kafka-1", MIN_IN_SYNC: "2" };
    return timed("bash", [script, "caught-up"], { env });
  };
  const path = process.env["PATH"] ?? "";
  const busybox = await applets(cacheDirectory(), join(checkout, ".state", "bench-logs", "busybox.log"));
  try {
    const measured = await inTurns(rounds, { own: run(path), busybox: run(busybox + delimiter + path) });
    return [
      seconds("readiness probe of Kafka, 20,000 partitions", measured.own, 1),
      seconds("the same with BusyBox", measured.busybox, 1),
    ];
  } finally {
    broker.close();
  }
}

/** The number of nodes for 600 pods of 60 workloads, most of which take more than half a node. */
async function placement(): Promise<Measurement> {
  const workloads = Array.from({ length: 60 }, (_, index): Workload => {
    const requests = { cpu: 1.8 + (index % 7) * 0.2, memory: 2 ** 30 };
    return {
      ...{ namespace: "any", name: `workload-${index}`, nodeSelector: {}, storage: 0 },
      ...{ pods: 10, pod: { requests, limits: requests }, ends: false, surge: index % 2, apart: index % 5 === 0 },
    };
  });
  const { search } = await inTurns(rounds, {
    search: () => {
      const start = performance.now();
      nodesNeeded(workloads, { cpu: 4, memory: 2 ** 34 });
      return Promise.resolve((performance.now() - start) / 1000);
    },
  });
  return seconds("number of nodes for 600 pods", search, 1);
}
