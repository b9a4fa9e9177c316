/** Certificates of API servers as clusters really have them, with only the extensions that each case names. */
import "reflect-metadata";
import * as x509 from "@peculiar/x509";
import { KeyObject, subtle, type webcrypto } from "node:crypto";
import type { Identity } from "./api-server.ts";

interface Issued {
  readonly name: string;
  readonly keys: webcrypto.CryptoKeyPair;
  readonly pem: string;
}

interface Options {
  readonly issuer?: Issued;
  readonly bits?: number;
  readonly notAfter?: Date;
}

async function issue(name: string, extensions: x509.Extension[], options: Options): Promise<Issued> {
  const { issuer, bits = 2048, notAfter = new Date("2999-01-01") } = options;
  const rsa = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256", publicExponent: new Uint8Array([1, 0, 1]) };
  const keys = await subtle.generateKey({ ...rsa, modulusLength: bits }, true, ["sign", "verify"]);
  const certificate = await x509.X509CertificateGenerator.create({
    subject: `CN=${name}`,
    issuer: `CN=${issuer?.name ?? name}`,
    notBefore: new Date("2020-01-01"),
    notAfter,
    extensions,
    publicKey: keys.publicKey,
    signingAlgorithm: rsa,
    signingKey: (issuer?.keys ?? keys).privateKey,
  });
  return { name, keys, pem: `${certificate.toString("pem")}\n` };
}

/** It has neither a key usage, like the CAs of MicroK8s, nor key identifiers, like those of older EKS clusters. */
const authority = (name: string, options: Options = {}) =>
  issue(name, [new x509.BasicConstraintsExtension(true, undefined, true)], options);

interface ServerOptions extends Options {
  readonly host?: string;
  /** The address in the certificate. @default the host */
  readonly named?: string;
}

async function server(
  issuer: Issued,
  { host = "127.0.0.1", named = host, ...options }: ServerOptions = {},
): Promise<Identity> {
  const names = new x509.SubjectAlternativeNameExtension([{ type: "ip", value: named }]);
  const { keys, pem } = await issue("kube-apiserver", [names], { ...options, issuer });
  const key = KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" }).toString();
  return { host, key, certificate: pem, bundle: issuer.pem };
}

export async function apiServers() {
  const [root, namesake] = await Promise.all([authority("kubernetes"), authority("kubernetes")]);
  const intermediate = await authority("cluster", { issuer: root });
  const [plain, below] = await Promise.all([server(root), server(intermediate)]);
  return {
    "certificates without key usages and key identifiers": plain,
    "a bundle that has only the intermediate CA": below,
    "a bundle that has only the root CA": { ...below, certificate: below.certificate + below.bundle, bundle: root.pem },
    "a bundle that has only the server's own certificate": { ...plain, bundle: plain.certificate },
    "a bundle whose first CA has the same name": { ...plain, bundle: namesake.pem + root.pem },
    "a bundle whose last CA has the same name": { ...plain, bundle: root.pem + namesake.pem },
    "a bundle with a comment": { ...plain, bundle: `# Autorité du cluster\n${root.pem}` },
    "a CA with a key of 1024 bits": await server(await authority("kubernetes", { bits: 1024 })),
    "an IPv6 address": await server(root, { host: "::1" }),
    "another CA": { ...plain, bundle: intermediate.pem },
    "another CA of the same name": { ...plain, bundle: namesake.pem },
    "a certificate for another address": await server(root, { named: "127.0.0.2" }),
    "an expired certificate": await server(root, { notAfter: new Date("2021-01-01") }),
  };
}
