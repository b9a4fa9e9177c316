import { eventually } from "../../support/eventually.ts";
import { objectNames } from "./objects.ts";
import { session } from "./session.ts";
import { pulumi, state } from "./stack.ts";

/** Destroys the stack as docs/operations.md says, and checks that neither the cluster nor the state has anything left of it. */
export async function destroyCompletely(): Promise<void> {
  await pulumi("destroy", "--run-program", "--yes", "--skip-preview");
  // A volume is deleted some time after its claim.
  await eventually(
    async () => {
      expect(await objectNames(session().emptyAt)).toEqual([]);
    },
    { timeout: 180 },
  );
  expect((await state()).resources.filter(({ type }) => type !== "pulumi:pulumi:Stack")).toEqual([]);
}
