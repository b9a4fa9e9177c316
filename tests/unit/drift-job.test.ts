/** `tools/ci/stack.sh drift`, with a state in a file and an API server that has one ConfigMap. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkout } from "../../tools/launcher/versions.ts";
import { attempt } from "../support/command.ts";
import { clusterWith } from "../support/mock-cluster.ts";

const folder = mkdtempSync(join(tmpdir(), "bana-drift-"));
afterAll(() => rmSync(folder, { recursive: true }));

const write = (file: string, content: object) => writeFileSync(join(folder, file), JSON.stringify(content));
const metadata = { name: "pools", namespace: "nx-persistent" };
const inputs = { apiVersion: "v1", kind: "ConfigMap", metadata, data: { size: "20" } };
const outputs = { ...inputs, metadata: { ...metadata, resourceVersion: "1" } };

async function job(size: string, { pulumi = `cat "${folder}/$2"`, status = 200, newest = {} } = {}) {
  const cluster = clusterWith([{ ...inputs, data: { size } }]);
  const server = createServer(({ url = "" }, response) => {
    void cluster.lookUp(url).then(({ object = {} }) => response.writeHead(status).end(JSON.stringify(object)));
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  write("kubeconfig", {
    clusters: [{ name: "any", cluster: { server: address, "insecure-skip-tls-verify": true } }],
    contexts: [{ name: "deployed", context: { cluster: "any", user: "any" } }],
  });
  const provider = { type: "pulumi:providers:kubernetes", inputs: { context: "deployed", kubeconfig: "/elsewhere" } };
  write("export", {
    deployment: { resources: [provider, { type: "kubernetes:core/v1:ConfigMap", custom: true, inputs, outputs }] },
  });
  write("history", [
    { kind: "refresh", environment: { "git.head": "merged" }, ...newest },
    { kind: "update", environment: { "git.head": "approved" } },
  ]);
  writeFileSync(join(folder, "pulumi"), `#!/bin/sh\n${pulumi}\n`, { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env["PATH"]}`, KUBECONFIG: join(folder, "kubeconfig") };
  return attempt(join(checkout, "tools/ci/stack.sh"), ["drift", "production"], { env }).finally(() => server.close());
}

test("a cluster that matches the state passes, although the checkout declares other objects", async () => {
  expect(await job("20")).toMatchObject({ code: 0, stdout: "The cluster is as the stack's last update left it.\n" });
});

test("a changed field fails, and the repair starts from the deployed commit", async () => {
  const { code, stdout } = await job("99");
  expect(stdout).toMatch(/^ConfigMap nx-persistent\/pools: data\.size[^]*git checkout approved\n.*pulumi up/);
  expect(code).toBe(1);
});

test.each([
  [{ result: "in-progress" }, 0],
  [{ result: "succeeded", endTime: "2999-01-01T00:00:00.000Z" }, 0],
  [{ result: "succeeded", endTime: "2020-01-01T00:00:00.000Z" }, 1],
])("after the update %j, a changed field gives the exit code %d", async (update, expected) => {
  const { code, stdout } = await job("99", { newest: { kind: "update", ...update } });
  expect(stdout).toContain(expected === 0 ? "An update ran during this check" : "changed outside Pulumi");
  expect(code).toBe(expected);
});

test.each([{ pulumi: "exit 1" }, { status: 403 }])("a comparison that fails (%j) advises no update", async (fault) => {
  expect(await job("20", fault)).toEqual({
    code: 1,
    stdout: "",
    stderr: expect.stringContaining("did not finish") as unknown,
  });
});
