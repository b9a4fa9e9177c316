/** Which API servers the watchdog trusts, on the Python of its image. */
import { eventually } from "../../support/eventually.ts";
import { ApiServer, type Identity } from "./api-server.ts";
import { apiServers } from "./watchdog-certificates.ts";
import { Watchdog } from "./watchdog.ts";

let servers: Awaited<ReturnType<typeof apiServers>>;
beforeAll(async () => {
  servers = await apiServers();
});

let watchdog: Watchdog;
afterEach(() => watchdog.stop());

function start(identity?: Identity, variables: NodeJS.ProcessEnv = {}): Promise<void> {
  watchdog = new Watchdog(new ApiServer(() => ({ items: [] }), identity));
  return watchdog.start(variables);
}

const complaint = () => /^cannot check the primaries.*/m.exec(watchdog.log)?.[0];

async function outcome(): Promise<string> {
  await eventually(() => watchdog.looks > 1 || complaint() !== undefined, { interval: 0.05 });
  return complaint() ?? "accepted";
}

test.each([
  "certificates without key usages and key identifiers",
  "a bundle that has only the intermediate CA",
  "a bundle that has only the root CA",
  "a bundle that has only the server's own certificate",
  "a bundle whose first CA has the same name",
  "a bundle whose last CA has the same name",
  "a bundle with a comment",
  "a CA with a key of 1024 bits",
  "an IPv6 address",
] as const)("like kubectl, it accepts %s", async (name) => {
  await start(servers[name]);
  expect(await outcome()).toBe("accepted");
});

test.each([
  ["another CA", /unable to get local issuer/],
  ["another CA of the same name", /signature failure/],
  ["a certificate for another address", /IP address mismatch/],
  ["an expired certificate", /has expired/],
] as const)("it sends no request to a server with %s", async (name, reason) => {
  await start(servers[name]);
  expect(await outcome()).toMatch(reason);
  expect(watchdog.looks).toBe(0);
});

test("it ignores the proxy variables that a cluster adds to its pods", async () => {
  const proxy = new ApiServer(() => 502);
  const address = `http://127.0.0.1:${(await proxy.start())["KUBERNETES_SERVICE_PORT"]}`;
  await start(undefined, { HTTPS_PROXY: address, https_proxy: address, ALL_PROXY: address });
  expect(await outcome().finally(() => proxy.stop())).toBe("accepted");
});

test.each(["127.0.0.1", "[::1]"])("it answers the kubelet's probes at %s", async (host) => {
  await start(undefined, { PORT: "28081" });
  await watchdog.looked(1);
  // These tests have no PostgreSQL.
  expect((await fetch(`http://${host}:28081/`)).status).toBe(503);
});
