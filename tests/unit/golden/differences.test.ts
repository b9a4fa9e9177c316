import { expect, test } from "@jest/globals";
import { differenceFrom, withDifference } from "../../support/golden/differences.ts";

test("a stack is made again of another one and the difference", () => {
  const one = {
    store: {
      gone: { a: 1 },
      same: { a: 1 },
      other: { labels: { a: "1" }, env: [{ name: "A", value: 1 }], args: [1, 2] },
    },
    network: { policy: ["first"] },
  };
  const two = {
    store: {
      same: { a: 1 },
      other: { labels: { a: "2", "a.b/c": "3" }, env: [{ name: "A" }, { name: "B" }], args: [3], more: {} },
    },
    network: { policy: ["first", "second"] },
    operators: { added: { a: 1 } },
  };
  expect(withDifference("one", one, differenceFrom("one", one, two))).toStrictEqual(two);
  expect(withDifference("two", two, differenceFrom("two", two, one))).toStrictEqual(one);
});
