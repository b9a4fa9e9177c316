import type * as pulumi from "@pulumi/pulumi";
import { exporter } from "../../../kubernetes/objects/exporter.ts";
import { tlsFiles } from "../../../contract/tls.ts";
import type { StoreExporterArgs } from "../../common/pod.ts";
import { kafkaExporter } from "./endpoint.ts";

/**
 * The exporter of topics and consumer groups, the same program as Strimzi's. It uses the port of the brokers, which needs no
 * login. On the clients' port it would need a user with the right to describe every topic and group.
 */
export const exportKafka = (
  { settings, image, transport }: StoreExporterArgs,
  brokers: readonly string[],
  opts: pulumi.CustomResourceOptions,
): void => {
  const tls = transport.clientPod({});
  const verifying = tls ? ["--tls.enabled", `--tls.ca-file=${tlsFiles.ca}`] : [];
  exporter(
    kafkaExporter.pods["app.kubernetes.io/name"],
    {
      endpoint: kafkaExporter,
      settings,
      image,
      tls,
      // Kafka 4 speaks no protocol of the exporter's default version.
      args: [...brokers.map((broker) => `--kafka.server=${broker}`), "--kafka.version=3.3.1", ...verifying],
    },
    opts,
  );
};
