import type { ObjectStoreInUse } from "../../../settings/index.ts";

/** Variables from which programs learn the HTTP proxy. What is in the cluster is reached without it, the API server too. */
export const proxyEnvironment = ({
  httpProxy,
}: Pick<ObjectStoreInUse, "httpProxy">): Readonly<Record<string, string>> =>
  httpProxy === undefined
    ? {}
    : {
        HTTP_PROXY: httpProxy,
        HTTPS_PROXY: httpProxy,
        NO_PROXY: "$(KUBERNETES_SERVICE_HOST),localhost,127.0.0.1,.svc,.svc.cluster.local",
      };
