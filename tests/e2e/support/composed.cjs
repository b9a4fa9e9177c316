// Another team's program, in CommonJS as Pulumi's own templates are. Its kubeconfig is a secret output, from the file in THEIR_KUBECONFIG.
/* eslint-disable @typescript-eslint/no-require-imports -- the test is about require() */
const pulumi = require("@pulumi/pulumi");
const { DataLayer } = require("bana-data-layer");
const { readFile } = require("node:fs/promises");

module.exports = async () => {
  const layer = await DataLayer.create("bana", {
    kubeconfig: pulumi.secret(readFile(process.env.THEIR_KUBECONFIG, "utf8")),
    redis: { masters: 4 },
  });
  return { redisNodes: layer.redis.nodes };
};
