import type * as pulumi from "@pulumi/pulumi";
import { exporter, type ExporterSettings } from "../../kubernetes/exporter.ts";
import type { TlsMode } from "../../settings/tls.ts";
import { tlsFiles, whenRequired } from "../../contract/tls.ts";
import { kafkaExporter } from "./endpoint.ts";

export interface KafkaExporterArgs {
  readonly settings: ExporterSettings;
  readonly image: string;
  readonly tlsMode: TlsMode;
}

/**
 * The exporter of topics and consumer groups, the same program as Strimzi's. It uses the port of the brokers, which needs no
 * login: it takes passwords only in its arguments, where everybody in the pod could read them.
 */
export const exportKafka = (
  { settings, image, tlsMode }: KafkaExporterArgs,
  brokers: readonly string[],
  opts: pulumi.CustomResourceOptions,
): void => {
  const tls = whenRequired(tlsMode);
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
