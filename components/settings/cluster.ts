import * as z from "zod";
import { cidr, count, objectName } from "./fields.ts";

/** Where API servers usually are. Where theirs is another address, the program adds it to these. */
export const apiServerDefaults = { cidrs: ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"], ports: [443, 6443] };

export const cluster = z.strictObject({
  context: z
    .string()
    .min(1)
    .meta({ placeholder: "CONTEXT" })
    .describe("Context of the kubeconfig to deploy to. The current context is never used as a default"),
  storageClass: objectName().describe("StorageClass of all volumes").default("csi-sc-vnpaycloud"),
  domain: z
    .string()
    .regex(/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/, "is not a domain, such as cluster.local")
    .describe("Domain of the cluster's DNS names: `SERVICE.NAMESPACE.svc.DOMAIN`")
    .default("cluster.local"),
  dns: z
    .strictObject({
      namespace: objectName().describe("namespace of its pods").default("kube-system"),
      ports: z.array(count(1, 65_535).describe("A port")).min(1).describe("ports of its pods").default([53]),
      cidrs: z
        .array(cidr().describe("An IPv4 address range"))
        .describe(
          "addresses at which it answers without a pod, such as 169.254.20.10/32 of NodeLocal DNSCache; on its port 53",
        )
        .default([]),
    })
    .describe("The cluster's DNS, for the network policies")
    .prefault({}),
  protect: z.boolean().describe("Refuse to delete or replace namespaces and volumes").default(true),
  givenNamespaces: z
    .boolean()
    .describe(
      "Somebody else makes the six namespaces `nx-*`: the program neither changes nor deletes them. For a new layer",
    )
    .default(false),
  takeOver: z
    .string()
    .min(1, "is empty")
    .optional()
    .describe(
      "ID of a data layer, or of a cluster, that this stack's state takes over. An update that needs it is refused with the ID, " +
        "and the way on",
    ),
  clientPorts: z
    .enum(["specified", "authenticated"])
    .describe(
      "Ports that other pods reach: those of the table in docs/specification.md, some of them without a login; or only " +
        "those where clients log in (the poolers, Redis 6379, Kafka 9092, Typesense 8108), and each store's pods among themselves",
    )
    .default("specified"),
  apiServer: z
    .strictObject({
      cidrs: z
        .array(cidr().describe("An IPv4 address range"))
        .min(1)
        .describe(
          "its addresses behind the Service `kubernetes` (`kubectl get endpointslices kubernetes`), and those from which it calls webhooks. The default is all private addresses, and those of the Service where they are others",
        )
        .default(apiServerDefaults.cidrs),
      ports: z
        .array(count(1, 65_535).describe("A port"))
        .min(1)
        .describe("its ports at these addresses")
        .default(apiServerDefaults.ports),
    })
    .describe("The API server, for the network policies of operators and their pods, the only ones that reach it")
    .prefault({}),
});
