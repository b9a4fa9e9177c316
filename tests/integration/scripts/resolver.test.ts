/** Alpine's resolver, musl, with our pods' options, on a node whose search domain misbehaves. The embedded images have glibc. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { execFile, execFileSync } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { dnsConfig } from "../../../components/kubernetes/objects/pod.ts";
import { debianPackages } from "../../support/debian.ts";

const address = "127.53.0.1";
const service = "nx-postgresql-primary.nx-persistent.svc.cluster.local";
/** As Strimzi's brokers announce themselves. */
const broker = "nx-kafka-0.nx-kafka-brokers.nx-broker.svc";
const known = [service, `${broker}.cluster.local`];
const codes = { "an empty answer": 0, SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5 };

const root = mkdtempSync(path.join(tmpdir(), "bana-resolver-"));
const server = createSocket("udp4");
let codeOfNode = 0;

function answer(query: Buffer): Buffer {
  const labels = [];
  let at = 12;
  for (let length; (length = query.readUInt8(at++)) > 0; at += length)
    labels.push(query.toString("ascii", at, at + length));
  const name = labels.join(".");
  const isFound = known.includes(name) && query.readUInt16BE(at) === 1;
  const ofCluster = known.includes(name) ? 0 : codes.NXDOMAIN;
  const header = Buffer.from([
    0,
    0,
    0x81,
    0x80 | (name.endsWith(".cluster.local") ? ofCluster : codeOfNode),
    0,
    1,
    0,
    Number(isFound),
    0,
    0,
    0,
    0,
  ]);
  query.copy(header, 0, 0, 2);
  return Buffer.concat([
    header,
    query.subarray(12, at + 4),
    Buffer.from(isFound ? "c00c000100010000001e00040a000001" : "", "hex"),
  ]);
}

beforeAll(async () => {
  const debian = await debianPackages("musl-dev", "tcc");
  const [[libraries = ""], [headers = ""]] = ["lib", "include"].map((each) =>
    globSync(`${debian}/usr/${each}/*-linux-musl`),
  ) as [string[], string[]];
  const [runtime = ""] = globSync(`${debian}/usr/lib/*/tcc/libtcc1.a`);
  const source =
    "#include <netdb.h>\nint main(int n, char **v) { struct addrinfo *a; return getaddrinfo(v[1], 0, 0, &a) != 0; }";
  const inputs = [`${libraries}/crt1.o`, "-", `${libraries}/libc.a`, runtime];
  execFileSync(
    `${debian}/usr/bin/tcc`,
    ["-static", "-nostdlib", "-nostdinc", `-I${headers}`, "-o", `${root}/resolve`, ...inputs],
    { input: source },
  );
  mkdirSync(`${root}/etc`);
  server.on("message", (query, from) => server.send(answer(query), from.port, from.address));
  await once(server.bind(53, address), "listening");
}, 300_000);
afterAll(() => {
  server.close();
  rmSync(root, { recursive: true });
});

async function resolves(name: string, options: string): Promise<boolean> {
  const search = "nx-search.svc.cluster.local svc.cluster.local cluster.local openstacklocal";
  writeFileSync(`${root}/etc/resolv.conf`, `nameserver ${address}\nsearch ${search}\noptions timeout:1 ${options}\n`);
  return promisify(execFile)("/usr/sbin/chroot", [root, "/resolve", name]).then(
    () => true,
    (error: { code?: unknown }) => (error.code === 1 ? false : Promise.reject(error as Error)),
  );
}

test.each(Object.entries(codes))(
  "after %s from the node's domain, our pods find Services and brokers",
  async (_, code) => {
    codeOfNode = code;
    const ours = dnsConfig.options.map(({ name, value }) => `${name}:${value}`).join(" ");
    expect([await resolves(service, ours), await resolves(broker, ours)]).toEqual([true, true]);
    // Kubernetes' default, and the number that is often advised.
    expect(await resolves(service, "ndots:5")).toBe(code === codes.NXDOMAIN);
    expect(await resolves(broker, "ndots:2")).toBe(false);
  },
);
