import * as z from "zod";
import { cidr, count, objectName } from "./fields.ts";

/** Where API servers usually are. Where theirs is another address, the program adds it to these. */
export const apiServerDefaults = { cidrs: ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"], ports: [443, 6443] };

export const cluster = z.strictObject({
  context: z
    .string()
    .min(1)
    .meta({ placeholder: "CONTEXT" })
    .describe("Kubeconfig context to deploy to. The current context is never used as a default"),
  storageClass: objectName().describe("StorageClass of all volumes").default("csi-sc-vnpaycloud"),
  domain: z
    .string()
    .regex(/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/, "is not a domain, such as cluster.local")
    .describe("Cluster DNS domain, as in `SERVICE.NAMESPACE.svc.DOMAIN`")
    .default("cluster.local"),
  dns: z
    .strictObject({
      namespace: objectName().describe("Namespace of the DNS pods").default("kube-system"),
      ports: z.array(count(1, 65_535)).min(1).describe("Ports of the DNS pods").default([53]),
      cidrs: z
        .array(cidr())
        .describe(
          "IPv4 ranges of resolvers outside the pod network, such as 169.254.20.10/32 for NodeLocal DNSCache. Port 53 is allowed",
        )
        .default([]),
    })
    .describe("Where the network policies allow DNS queries")
    .prefault({}),
  protect: z.boolean().describe("Refuse to delete or replace namespaces and volumes").default(true),
  givenNamespaces: z
    .boolean()
    .describe(
      "Use six existing `nx-*` namespaces, which the program neither changes nor deletes. For new installations",
    )
    .default(false),
  takeOver: z
    .string()
    .min(1, "is empty")
    .optional()
    .describe(
      "ID of the data layer or cluster that this stack takes over. An update that requires it fails and prints the ID. See docs/existing-layer.md",
    ),
  clientPorts: z
    .enum(["specified", "authenticated"])
    .describe(
      "Ports open to other pods. `specified`: those in docs/specification.md, some unauthenticated. `authenticated`: only the poolers, Redis 6379, Kafka 9092, Typesense 8108, and traffic within each store",
    )
    .default("specified"),
  apiServer: z
    .strictObject({
      cidrs: z
        .array(cidr())
        .min(1)
        .describe(
          "IPv4 ranges of the API server's endpoints (`kubectl get endpointslices kubernetes`) and of its webhook calls. Endpoints outside the default ranges are added to the default",
        )
        .default(apiServerDefaults.cidrs),
      ports: z
        .array(count(1, 65_535))
        .min(1)
        .describe("Ports of the API server's endpoints")
        .default(apiServerDefaults.ports),
    })
    .describe("Where the network policies let operators and their pods reach the API server")
    .prefault({}),
});
