import { askApplication, describeClientRights } from "./support/client-rights.ts";
import { eventually } from "../support/eventually.ts";
import { replacePod } from "./support/kubernetes.ts";
import { loseVolumes, volumesReplaced } from "./support/lost-volumes.ts";
import { primary } from "./support/postgresql.ts";

describeClientRights({
  disrupt: async () => {
    const lost = await loseVolumes({ namespace: "nx-search", name: "nx-typesense-0" });
    await Promise.all([replacePod(primary), volumesReplaced(lost)]);
    await eventually(async () => expect(await askApplication("index", "products", "oak chair")).toHaveProperty("id"));
  },
});
