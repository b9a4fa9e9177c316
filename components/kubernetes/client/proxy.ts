import { BlockList, isIP } from "node:net";

/**
 * The environment's proxy for a server, by the rules of Go, which kubectl and Pulumi's provider follow. Node's rules differ: they
 * know no CIDR ranges, and send requests for this machine to the proxy too.
 */
export function proxyFor(server: string, env = process.env): string | undefined {
  const variable = (name: string) => env[name] || env[name.toLowerCase()] || "";
  const url = new URL(server);
  const [proxy, defaultPort] =
    url.protocol === "https:" ? [variable("HTTPS_PROXY"), 443] : [variable("HTTP_PROXY"), 80];
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const isExempt = (entry: string) => {
    const [, name = entry, port] = /^\[(.*)\]:(\d+)$/.exec(entry) ?? /^([^:]*):(\d+)$/.exec(entry) ?? [];
    if (port !== undefined && Number(port) !== Number(url.port || defaultPort)) return false;
    if (isIP(host)) return isInRange(host, name);
    return host === name || host.endsWith(name.replace(/^(\*?\.)?/, "."));
  };
  const exempt = [
    "127.0.0.0/8",
    "::1",
    ...(variable("NO_PROXY")
      .toLowerCase()
      .match(/[^,\s]+/g) ?? []),
  ];
  if (proxy === "" || host === "localhost" || exempt.includes("*") || exempt.some(isExempt)) return undefined;
  return proxy.includes("://") ? proxy : `http://${proxy}`;
}

function isInRange(address: string, range: string): boolean {
  const [family, bits] = isIP(address) === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const [, first = range, prefix = bits] = /^(.*)\/(\d+)$/.exec(range) ?? [];
  if (isIP(first) !== isIP(address) || Number(prefix) > bits) return false;
  const list = new BlockList();
  list.addSubnet(first, Number(prefix), family);
  return list.check(address, family);
}
