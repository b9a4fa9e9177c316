import { createHash, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { setCommand } from "../../settings/commands.ts";
import type { Settings } from "../../settings/index.ts";
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import { errorUnless, type Finding } from "../../kubernetes/client/finding.ts";
import { barmanCloud } from "./catalog.ts";
import { deploymentAt } from "./deployments.ts";
import { installsBarmanCloud, usesCertManager } from "./installed.ts";
import { ManifestError } from "./manifest.ts";

/** A certificate and its key, in PEM format. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

/** The certificates of operator (client) and plugin (server). */
export interface Certificates {
  readonly server: KeyPair;
  readonly client: KeyPair;
  /** SHA-256 of everything. */
  readonly checksum: string;
}

/**
 * Reads `server.crt`, `server.key`, `client.crt` and `client.key`.
 * @throws ManifestError if one cannot be read
 */
export function readCertificates(folder: string): Certificates {
  const read = (file: string) => {
    try {
      return readFileSync(path.resolve(folder, file), "utf8");
    } catch (error) {
      throw unusable(folder, `${file} cannot be read: ${(error as Error).message}`);
    }
  };
  const pair = (name: string): KeyPair => {
    const certificate = read(`${name}.crt`);
    try {
      new X509Certificate(certificate);
    } catch (error) {
      throw unusable(folder, `${name}.crt is no certificate in PEM format: ${(error as Error).message}`);
    }
    return { certificate, key: read(`${name}.key`) };
  };
  const [server, client] = [pair("server"), pair("client")];
  const checksum = createHash("sha256")
    .update(JSON.stringify([server, client]))
    .digest("hex");
  return { server, client, checksum };
}

/** The checksum of the files that the installed plugin runs with, or `cert-manager`; undefined if there is no plugin. */
export async function certificatesInForce(cluster: ClusterApi): Promise<string | undefined> {
  const { object: plugin } = await deploymentAt(cluster, barmanCloud.namespace, barmanCloud.deployment);
  return plugin && (plugin.spec.template.metadata?.annotations?.["checksum/certificates"] ?? "cert-manager");
}

/** Whether the plugin's certificate files have expired. */
export async function checkCertificates(cluster: ClusterApi, settings: Settings): Promise<readonly Finding[]> {
  if (!installsBarmanCloud(settings) || usesCertManager(settings)) return [];
  const folder = settings.operators.barmanCloud.certificates;
  const { checksum, ...pairs } = readCertificates(folder);
  const isInForce = (await certificatesInForce(cluster)) === checksum;
  return Object.entries(pairs).flatMap(([name, { certificate }]) => {
    const { validTo } = new X509Certificate(certificate);
    const text =
      `operators.barmanCloud.certificates: ${name}.crt in ${folder} was valid until ${validTo}. CloudNativePG neither fails ` +
      "over nor recovers without its plugin. Renew the files, as docs/operators.md describes";
    return Date.parse(validTo) < Date.now() ? [errorUnless(isInForce, text)] : [];
  });
}

const unusable = (folder: string, cause: string) =>
  new ManifestError(
    `The certificates of the Barman Cloud plugin in ${folder} cannot be used: ${cause}. Nothing was changed. Renew the ` +
      "files, as docs/operators.md describes, or choose another folder with " +
      `${setCommand("operators.barmanCloud.certificates", "FOLDER")}.`,
  );
