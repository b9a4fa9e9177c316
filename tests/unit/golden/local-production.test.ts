import { expect, test } from "@jest/globals";
import { checksum } from "../../../components/kubernetes/objects/config-files.ts";
import { occurrences } from "./invariants.ts";
import { planOf } from "../../support/golden/plan.ts";
import { describeStack } from "./stack.ts";

describeStack("local-production");

test("the object store's login cannot be guessed from a checksum", async () => {
  const { resources } = await planOf("local-production");
  expect(occurrences(resources, checksum({ login: "id\nkey" }))).toEqual([]);
});
