import { serverNames, type ServerName } from "../../../settings/index.ts";
import type { ClusterApi } from "../../../kubernetes/client/api.ts";
import { postgresql } from "./endpoints.ts";

/** A server's StatefulSet. */
export interface Server {
  readonly spec?: {
    readonly template?: {
      readonly metadata?: {
        readonly labels?: Readonly<Record<string, string>>;
        readonly annotations?: Readonly<Record<string, string>>;
      };
    };
  };
  readonly status?: { readonly readyReplicas?: number };
}

export const roleOf = ({ spec }: Server): string | undefined =>
  spec?.template?.metadata?.labels?.["app.kubernetes.io/component"];

/** The server that serves as the primary; undefined if none does, or if this user may not know. */
export async function livePrimary(cluster: ClusterApi): Promise<ServerName | undefined> {
  const folder = `/apis/apps/v1/namespaces/${postgresql.namespace}/statefulsets`;
  const servers = await Promise.all(serverNames.map((name) => cluster.lookUp<Server>(`${folder}/${name}`)));
  return serverNames.find((_, index) => {
    const server = servers[index]?.object;
    return server && roleOf(server) === "primary" && (server.status?.readyReplicas ?? 0) > 0;
  });
}
