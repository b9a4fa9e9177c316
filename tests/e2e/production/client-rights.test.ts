import { describeClientRights } from "../support/client-rights.ts";
import { eventually } from "../../support/eventually.ts";
import { backUp, restore } from "../support/production/backup-jobs.ts";
import { deleteByForce, isWhole, primaryPod } from "../support/production/cluster.ts";

const patience = { timeout: 300, interval: 3 };

describeClientRights({
  // So that the restore takes the client's key away.
  before: () => backUp({ namespace: "nx-search", name: "nx-typesense-backup" }, "backup-without-keys", "Complete"),
  disrupt: async () => {
    await eventually(isWhole, patience);
    const former = await primaryPod();
    await deleteByForce(former);
    await eventually(async () => (await primaryPod()).name !== former.name, patience);
    expect(await restore("typesense", "--into-existing")).toMatchObject({ code: 0 });
    await eventually(isWhole, patience);
  },
});
