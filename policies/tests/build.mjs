import useStackCopies from "../../tests/use-stack-copies.mjs";
import { compile } from "../build.mjs";

/** Compiles the pack, because tests that call it over gRPC use the build that ships. Some tests also plan the layer's stacks. */
export default function setUp() {
  useStackCopies();
  return compile();
}
