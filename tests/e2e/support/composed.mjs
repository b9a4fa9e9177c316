// Another team's program, whose kubeconfig is a secret output. The name of its file is in THEIR_KUBECONFIG.
import * as pulumi from "@pulumi/pulumi";
import { DataLayer } from "bana-data-layer";
import { readFile } from "node:fs/promises";

const layer = await DataLayer.create("bana", {
  kubeconfig: pulumi.secret(readFile(process.env.THEIR_KUBECONFIG, "utf8")),
  redis: { masters: 4 },
});

export const redisNodes = layer.redis.nodes;
