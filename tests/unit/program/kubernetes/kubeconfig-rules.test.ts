/** What kubectl accepts in a kubeconfig, and the client library or Pulumi's provider does not. */
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { entriesOf } from "../../../../components/kubernetes/client/kubeconfig-entries.ts";

const folder = mkdtempSync(path.join(tmpdir(), "kubeconfig-rules-"));
/** Answers with the request's headers. */
const server = createServer(({ headers, headersDistinct }, response) => {
  response.writeHead(headers.authorization === "Bearer run-1" ? 401 : 200).end(JSON.stringify(headersDistinct));
});

beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

function file(name: string, content: string | object): string {
  const text = typeof content === "string" ? content : JSON.stringify(content);
  writeFileSync(path.join(folder, name), text, { mode: 0o700 });
  return path.join(folder, name);
}

const address = () => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const configOf = (user: object, cluster: object = { "insecure-skip-tls-verify": true }) => ({
  contexts: [{ name: "any", context: { cluster: "any", user: "any" } }],
  clusters: [{ name: "any", cluster: { server: address(), ...cluster } }],
  users: [{ name: "any", user }],
});

/** The headers of one of three parallel requests, from a Node process of its own: jest cannot load the client library. */
async function headersWith(...configs: readonly object[]): Promise<unknown> {
  const script = `
    const api = (await import(process.argv[1])).openClusterApi({ context: "any" });
    const [{ object }] = await Promise.all(["/a", "/b", "/c"].map((path) => api.lookUp(path)));
    process.stdout.write(JSON.stringify(object));
  `;
  const source = path.resolve(import.meta.dirname, "../../../../components/kubernetes/client/api.ts");
  const KUBECONFIG = configs.map((config, index) => file(`config-${index}`, config)).join(":");
  const args = ["--input-type=module", "--eval", script, source];
  return JSON.parse((await promisify(execFile)(process.execPath, args, { env: { KUBECONFIG } })).stdout);
}

test("tokenFile is relative to the kubeconfig, and takes precedence over token and plugin", async () => {
  file("token", "mounted\n");
  const user = { tokenFile: "token", token: "old", exec: { command: "/bin/false" } };
  expect(await headersWith(configOf(user))).toMatchObject({ authorization: ["Bearer mounted"] });
});

test("impersonation includes groups, UID and extra fields", async () => {
  const user = { as: "ann", "as-uid": "7", "as-groups": ["a", "b"], "as-user-extra": { "example.com/why": ["ci"] } };
  expect(await headersWith(configOf(user))).toMatchObject({
    "impersonate-user": ["ann"],
    "impersonate-uid": ["7"],
    "impersonate-group": ["a", "b"],
    "impersonate-extra-example.com%2fwhy": ["ci"],
  });
});

test("a plugin beside the kubeconfig gets its input, and runs once more when its token is refused", async () => {
  const lines = [
    'echo "$KUBERNETES_EXEC_INFO" >>"$0.runs"',
    `printf '{"status":{"token":"run-%d"}}' $(wc -l <"$0.runs")`,
  ];
  const plugin = file("login", ["#!/bin/sh", ...lines].join("\n"));
  const exec = { apiVersion: "client.authentication.k8s.io/v1", command: "./login", provideClusterInfo: true };
  expect(await headersWith(configOf({ exec }))).toMatchObject({ authorization: ["Bearer run-2"] });
  const runs = readFileSync(`${plugin}.runs`, "utf8").trim().split("\n");
  const input = { apiVersion: exec.apiVersion, spec: { interactive: false, cluster: { server: address() } } };
  expect(runs.map((line) => JSON.parse(line) as unknown)).toMatchObject([input, input]);
});

test("missing credentials are not blamed on the network", async () => {
  await expect(headersWith(configOf({ tokenFile: "absent" }))).rejects.toThrow(/no usable credentials: ENOENT.*absent/);
});

test("plain HTTP works, without credentials", async () => {
  expect(await headersWith(configOf({ token: "secret" }, {}))).not.toHaveProperty("authorization");
});

test("incomplete entries of other contexts do not matter", async () => {
  const other = { contexts: [{ name: "old", context: { cluster: "" } }], clusters: [{ name: "old", cluster: {} }] };
  expect(await headersWith(other, configOf({ token: "right" }))).toMatchObject({ authorization: ["Bearer right"] });
});

test("a syntax error does not quote the file", () => {
  const broken = file("broken", "token: secret: value");
  expect(() => entriesOf("any", [broken])).toThrow(/^(?!.*secret).*cannot be read.*line 1/s);
});

describe("the file that the provider can use alone", () => {
  const chosen = (...files: string[]) => entriesOf("any", files).selfContainedFile;

  test("is found in a list", () => {
    const own = file("own", configOf({ tokenFile: "/token", exec: { command: "login" } }));
    expect(chosen(path.join(folder, "absent"), file("empty", ""), own)).toBe(own);
  });

  test.each(["clusters", "users", "contexts"] as const)("is none if an earlier file overrides its %s", (key) => {
    expect(chosen(file("first", { [key]: configOf({})[key] }), file("own", configOf({})))).toBeUndefined();
  });

  test("is none with relative paths", () => {
    expect(chosen(file("own", configOf({ "client-key": "key.pem" })))).toBeUndefined();
    expect(chosen(file("own", configOf({}, { "certificate-authority": "ca.pem" })))).toBeUndefined();
  });
});
