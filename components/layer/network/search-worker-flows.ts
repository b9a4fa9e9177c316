import { searchInit, searchWorkers } from "../../stores/search/endpoint.ts";
import { typesense } from "../../stores/typesense/endpoint.ts";
import type { SearchEnds } from "./authenticated-flows.ts";
import type { Flow } from "./flow.ts";

/** Connections of the search workers and of their init Job. */
export const searchWorkerFlows = ({ primary, brokers }: SearchEnds): readonly Flow[] => [
  {
    from: searchInit,
    to: primary,
    egress: "allow-search-init-to-primary",
    ingress: "allow-primary-from-search-workers",
    reason: "The init Job creates the search workers' PostgreSQL role.",
  },
  {
    from: searchWorkers,
    to: primary,
    egress: "allow-search-workers-to-stores",
    ingress: "allow-primary-from-search-workers",
    reason: "The search workers read rows from the primary.",
  },
  {
    from: searchWorkers,
    to: brokers,
    egress: "allow-search-workers-to-stores",
    ingress: "allow-kafka-from-search-workers",
    reason: "The search workers read captured changes.",
  },
  {
    from: searchWorkers,
    to: typesense,
    egress: "allow-search-workers-to-stores",
    ingress: "allow-typesense-from-search-workers",
    reason: "The search workers write documents to Typesense.",
  },
];
