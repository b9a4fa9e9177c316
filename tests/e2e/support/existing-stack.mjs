// Another team's program from before the policy pack. It has no replicas, so it needs no image.
import * as k8s from "@pulumi/kubernetes";

const namespace = new k8s.core.v1.Namespace("policies-existing").metadata.name;
const labels = { app: "vpn" };
const add = (process.env.CAPABILITIES ?? "NET_ADMIN").split(",");
const containers = [{ name: "vpn", image: "busybox:1", securityContext: { capabilities: { add } } }];

new k8s.apps.v1.Deployment("vpn", {
  metadata: { namespace, annotations: { "pulumi.com/skipAwait": "true" } },
  spec: { replicas: 0, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
});
