import type { Case } from "./case.ts";
import { commonCases } from "./cases/common.ts";
import { drillCases } from "./cases/drill.ts";
import { kafkaCases } from "./cases/kafka.ts";
import { operatorCases } from "./cases/operators.ts";
import { placementCases } from "./cases/placement.ts";
import { agingCases } from "./cases/postgresql-aging.ts";
import { postgresqlCases } from "./cases/postgresql.ts";
import { redisCases } from "./cases/redis.ts";
import { searchCases } from "./cases/search.ts";
import { typesenseCases } from "./cases/typesense.ts";
import { unreadCases } from "./cases/unread.ts";

export const cases: readonly Case[] = [
  ...postgresqlCases,
  ...agingCases,
  ...drillCases,
  ...redisCases,
  ...kafkaCases,
  ...unreadCases,
  ...typesenseCases,
  ...searchCases,
  ...operatorCases,
  ...placementCases,
  ...commonCases,
];
