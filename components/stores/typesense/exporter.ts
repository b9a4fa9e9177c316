import type * as pulumi from "@pulumi/pulumi";
import { checksum, readFiles } from "../../kubernetes/objects/config-files.ts";
import { exporter } from "../../kubernetes/objects/exporter.ts";
import { configMap } from "../../kubernetes/objects/objects.ts";
import { configFiles } from "../../kubernetes/objects/pod.ts";
import { tlsFiles } from "../../contract/tls.ts";
import type { StoreExporterArgs } from "../common/pod.ts";
import { typesenseExporter } from "./endpoint.ts";

const name = typesenseExporter.pods["app.kubernetes.io/name"];
const folder = "/config";

/** Asks Typesense's Service whether it is healthy, as a client would: Typesense has no metrics in Prometheus' format. */
export function exportTypesense(
  { settings, image, transport }: StoreExporterArgs,
  opts: pulumi.CustomResourceOptions,
): void {
  const files = readFiles(import.meta.dirname, ["blackbox.yaml"]);
  const config = configMap(name, typesenseExporter, files, opts);
  exporter(
    name,
    {
      endpoint: typesenseExporter,
      settings,
      image,
      tls: transport.clientPod({ SSL_CERT_FILE: tlsFiles.ca }),
      args: [`--config.file=${folder}/blackbox.yaml`],
      checksums: { files: checksum(files) },
      volumes: { [folder]: configFiles(name) },
    },
    { ...opts, dependsOn: config },
  );
}
