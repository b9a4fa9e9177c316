import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { warning, type Finding } from "../kubernetes/client/finding.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { usesCloudNativePg } from "../layer/operators/installed.ts";

/** One server saves money, and costs more than it seems to. */
export const checkSingleServer = (_: ClusterApi, settings: Settings): Promise<readonly Finding[]> =>
  Promise.resolve(
    usesCloudNativePg(settings) && settings.postgresql.instances === 1
      ? [
          warning(
            "postgresql.instances: a single server has no replacement. Every update that restarts it stops PostgreSQL, and nobody takes " +
              `over while its node is away. Run at least 3 with ${setCommand("postgresql.instances", 3)}`,
          ),
        ]
      : [],
  );
