import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { databaseCheck } from "../../../components/stores/debezium/capture/pods.ts";
import { fields, RunningSearch, soon } from "./running.ts";
import { setUnusualParameters } from "./unusual-parameters.ts";

const search = new RunningSearch(9);

beforeAll(() => search.start());
afterAll(() => search.remove());

test("documents have the right values, and follow, on a server with unusual parameters", async () => {
  const { primary } = search.database.pair;
  await setUnusualParameters(primary);
  await search.deploy(
    `create table sale.brands (id text primary key, title text);
     create table sale.goods (id bigint primary key, brand text references sale.brands, weight float8, sizes real[], day date,
                              paid timestamptz, price numeric);
     insert into sale.brands values ('NULL', 'Việt');
     insert into sale.goods values (1, 'NULL', 1234567.891, '{1.25}', '2026-02-01', '2026-02-01 07:00+07', 12.5);
     create view sale.documents as select g.*, title from sale.goods g join sale.brands b on b.id = brand`,
    {
      goods: {
        documents: "sale.documents",
        fields: fields({ title: "string", weight: "float", sizes: "float[]", day: "string" }),
        changes: { "sale.goods": "id", "sale.brands": "id = sale.goods.brand" },
      },
    },
  );
  const row = {
    brand: "NULL",
    weight: 1234567.891,
    sizes: [1.25],
    day: "2026-02-01",
    paid: "2026-02-01T00:00:00+00:00",
    price: 12.5,
  };
  await search.ready();
  expect(await search.documents("goods")).toEqual({ 1: { ...row, title: "Việt" } });
  await search.app.query("update sale.brands set title = 'Huế'");
  await soon(async () => expect(await search.documents("goods")).toEqual({ 1: { ...row, title: "Huế" } }));
  expect(primary.run(...databaseCheck("nx_seller_core"))).toEqual({ code: 0, output: "" });
});
