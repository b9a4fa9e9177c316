import { transportOf, type LayerTls, type Transport } from "../../contract/tls.ts";
import { schemeAt, typesense } from "./endpoint.ts";

export const typesenseTransport = (tls: LayerTls | undefined): Transport =>
  transportOf(schemeAt(tls) === "https" ? tls : undefined, "typesense", typesense, {});
