/** API servers on loopback beside that of the tests' cluster. They end with the test's process. */
import { once } from "node:events";
import http from "node:http";
import { connect, createServer, type AddressInfo, type Server } from "node:net";
import { pipeline } from "node:stream";
import { read } from "./api-server.ts";

async function listening(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Another URL of the same server. */
export async function tunnelTo({ hostname, port }: URL): Promise<string> {
  const tunnel = createServer((client) => {
    pipeline(client, connect(Number(port), hostname), client, () => client.destroy());
  });
  return `https://${await listening(tunnel)}`;
}

/** A read-only view of the cluster with other UIDs, which makes it another cluster. */
export async function anotherCluster({ hasLayer }: { readonly hasLayer: boolean }) {
  const requestsOfProvider: string[] = [];
  const server = http.createServer(({ url = "", headers }, response) => {
    if (headers["user-agent"] !== undefined) requestsOfProvider.push(url);
    if (!hasLayer && url.includes("/nx-")) return void response.writeHead(404).end();
    read(url).then(
      (found) =>
        response.writeHead(found ? 200 : 404).end(JSON.stringify(found ?? {}).replaceAll('"uid":"', "$&other-")),
      () => response.writeHead(500).end(),
    );
  });
  return { url: `http://${await listening(server)}`, requestsOfProvider };
}
