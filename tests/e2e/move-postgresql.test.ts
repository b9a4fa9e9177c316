/** A new major version on StatefulSets, in the middle of a rotation. */
import { newestImages } from "../../tools/local/images/newest.ts";
import { postgresql as formerPostgresql } from "../../tools/local/images/postgresql.ts";
import { addImages } from "./support/images.ts";
import { describeMove, step } from "./support/move-postgresql.ts";
import { configure } from "./support/stack.ts";

const { postgresql } = newestImages;
const withImage = ({ reference }: typeof postgresql) =>
  (step("5. Choose the new servers")[1] ?? "").replace("postgres:18-alpine", reference);

beforeAll(async () => {
  await addImages(postgresql);
  // Step 4 then also removes the record of the mode that is in force.
  await configure("tls.mode", "offered");
  await configure("rotation.generations", "1,2");
});

describeMove({
  servers: `${postgresql.reference} 70`,
  choose: () => withImage(postgresql),
  back: withImage(formerPostgresql),
  cleanUp: [],
  server: /^PostgreSQL 18\./,
});
