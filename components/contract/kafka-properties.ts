import { tlsFiles } from "./tls.ts";

export const asProperties = (config: Readonly<Record<string, string>>): string =>
  Object.entries(config)
    .map(([key, value]) => `${key}=${value}\n`)
    .sort()
    .join("");

/** Makes a Java client or broker trust the layer's CA, and no other. */
export const truststore = { "ssl.truststore.type": "PEM", "ssl.truststore.location": tlsFiles.ca };
