import { always, type Case } from "../case.ts";

const of = (metric: string, worker = "a") =>
  `bana_search_${metric}{namespace="nx-search", collection="products", instance="${worker}"}`;

export const searchCases: readonly Case[] = [
  {
    alert: "BanaSearchBehind",
    stack: "search",
    when: "both workers hang, and have no metrics",
    series: { [of("heartbeat_age_seconds")]: [5, "gone"] },
  },
  {
    alert: "BanaSearchBehind",
    stack: "search",
    when: "nothing waits in Kafka because Debezium is silent",
    series: { [of("behind_seconds")]: always(0), [of("heartbeat_age_seconds")]: [5, 300] },
  },
  {
    alert: "BanaSearchBehind",
    stack: "search",
    when: "only the worker that waits has lost the database",
    fires: false,
    series: { [of("heartbeat_age_seconds")]: always(5), [of("heartbeat_age_seconds", "b")]: [5, 300] },
  },
  {
    alert: "BanaSearchBehind",
    stack: "search",
    when: "a collection is no longer declared",
    fires: false,
    series: { [of("heartbeat_age_seconds").replace("products", "removed")]: [5, "gone"] },
  },
  { alert: "BanaSearchIncomplete", stack: "search", when: "a row is refused", series: { [of("problems")]: [0, 1] } },
];
