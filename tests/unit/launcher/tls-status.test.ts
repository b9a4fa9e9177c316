import { tlsRecord } from "../../../components/contract/tls.ts";
import { tlsReport } from "../../../tools/launcher/status/tls.ts";
import { clusterWith } from "../../support/mock-cluster.ts";

test("the command that takes an unfinished step back can be pasted into a shell", async () => {
  const record = { apiVersion: "v1", kind: "ConfigMap", metadata: tlsRecord, data: { mode: "required" } };
  const template = { metadata: { annotations: { "bana.data/tls-mode": "offered" } } };
  const metadata = {
    namespace: "nx-broker",
    name: "nx-redis",
    labels: { "app.kubernetes.io/part-of": "bana-data-layer" },
  };
  const redis = { apiVersion: "apps/v1", kind: "StatefulSet", metadata, spec: { template } };
  const { problems } = await tlsReport({ name: "local", stack: "local" }, clusterWith([record, redis]));
  expect(problems[0]?.details.at(-1)).toEqual({
    command: "npm run pulumi -- config set --path bana-data-layer:tls.mode required && npm start",
  });
});
