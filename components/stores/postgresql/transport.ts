/** PostgreSQL and PgBouncer have one port, on which a client asks for TLS. */
import { tlsFiles, transportOf, type LayerTls } from "../../contract/tls.ts";
import { postgresql } from "./statefulset/endpoints.ts";

export function postgresqlTransport(tls: LayerTls | undefined) {
  const isRequired = tls?.mode === "required";
  // At `offered`, the other server may still lack a certificate: the replica takes each step before its primary.
  const sslmode = isRequired ? "verify-full" : "prefer";
  return {
    ...transportOf(tls, "postgresql", postgresql, { PGSSLMODE: "verify-full", PGSSLROOTCERT: tlsFiles.ca }),
    sslmode,
    /** The exporters' driver has no `prefer`. */
    exporterQuery: isRequired ? `sslmode=verify-full&sslrootcert=${tlsFiles.ca}` : "sslmode=disable",
    hbaFile: isRequired ? "pg_hba-tls.conf" : "pg_hba.conf",
    parameters: tls && { ssl: "on", ssl_cert_file: tlsFiles.certificate, ssl_key_file: tlsFiles.key },
    poolerParameters: tls && {
      client_tls_sslmode: isRequired ? "require" : "prefer",
      client_tls_cert_file: tlsFiles.certificate,
      client_tls_key_file: tlsFiles.key,
      // No client has a certificate, but without this PgBouncer starts only if the image has public CAs.
      client_tls_ca_file: tlsFiles.ca,
      server_tls_sslmode: sslmode,
      server_tls_ca_file: tlsFiles.ca,
    },
    /** CloudNativePG sets all other options itself. */
    operated: isRequired
      ? { server: { pg_hba: ["hostnossl all all all reject"] }, pooler: { client_tls_sslmode: "require" } }
      : {},
  };
}

export type PostgresqlTransport = ReturnType<typeof postgresqlTransport>;
