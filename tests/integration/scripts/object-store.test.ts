import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { ObjectStore } from "../../support/servers/object-store.ts";

/** Older than the retention. */
const old = "20200101T030000Z";
const needed = ["s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:AbortMultipartUpload"];

let store: ObjectStore;
beforeEach(() => {
  store = new ObjectStore();
});
afterEach(() => store.remove());

describe("an old backup", () => {
  test("is deleted after the next one, with the documented rights only", async () => {
    await store.start();
    await store.add(old, "former");
    await store.restrict(...needed);
    const { code, output } = await store.backUp("present");
    expect(output).toContain(`backup ${old} was older than 30 days: deleted`);
    expect(code).toBe(0);
    const objects = await store.objects();
    expect(objects).toHaveLength(3);
    expect(objects.join()).not.toContain(old);
  });

  test("keeps its versions in a versioned bucket", async () => {
    await store.start({ isVersioned: true });
    await store.add(old, "former");
    expect(await store.backUp("present")).toMatchObject({ code: 0 });
    expect((await store.objects()).join()).not.toContain(old);
    const versions = await store.objects("--s3-versions");
    expect(versions.filter((name) => name.startsWith(`${old}/`))).toHaveLength(3);
  });

  test("stays, with a warning, if the login may not delete", async () => {
    await store.start();
    await store.add(old, "former");
    await store.restrict(...needed.filter((action) => action !== "s3:DeleteObject"));
    const { code, output } = await store.backUp("present");
    expect(output).toMatch(new RegExp(`^WARNING: backup ${old} .*could not be deleted`, "m"));
    expect(code).toBe(0);
    expect(await store.objects()).toHaveLength(6);
  });
});

test("a backup that cannot be copied fails, does not count as whole, and deletes no old one", async () => {
  await store.start();
  await store.add(old, "former");
  const before = await store.objects();
  const variables = { BACKUP: store.path("absent"), RETENTION: "30", RESULT: store.path("result") };
  const { code, output } = await store.script("upload.sh", variables);
  expect(output).toContain("directory not found");
  expect(code).not.toBe(0);
  expect(await store.objects()).toEqual(before);
});

test("a backup leaves its name and those of all whole backups", async () => {
  await store.start();
  await store.add("20300101T030000Z", "another");
  await store.put("20300102T030000Z/file", "not whole");
  const { result } = await store.backUp("present");
  expect(result).toMatch(/^(\d{8}T\d{6}Z)\n20300101T030000Z\n\1\n$/);
});

test("backups are restored by their names, and the newest one without a name", async () => {
  await store.start();
  await store.add("20300101T030000Z", "first");
  await store.add("20300102T030000Z", "second");
  const restored = async (from: string) => {
    expect(await store.script("download.sh", { FROM: from })).toEqual({
      code: 0,
      output: expect.stringMatching(/^backup \S+ was read\n$/) as unknown,
    });
    return readFileSync(`${store.path("backup")}/file`, "utf8");
  };
  expect(await restored("20300101T030000Z")).toBe("first");
  expect(await restored("latest")).toBe("second");
  expect(await store.script("download.sh", { FROM: "20200101T000000Z" })).toMatchObject({
    code: 1,
    output: expect.stringContaining("there is no backup 20200101T000000Z. The newest are: 20300102T030000Z") as unknown,
  });
});

test("a download that fails leaves nothing on the volume", async () => {
  await store.start();
  await store.add(old, "whole");
  await store.put(`${old}/file`, "damaged");
  expect(await store.script("download.sh", { FROM: old })).toEqual({
    code: 1,
    output: expect.stringContaining("is damaged"),
  });
  expect(readdirSync(store.path("backup"))).toEqual([]);
});

test("a bucket that encrypts with KMS by default, and so has no MD5 sums as ETags, takes and returns a backup", async () => {
  await store.start();
  const sums: unknown[] = [];
  const kms = createServer((incoming, outgoing) => {
    const { method, headers, url = "" } = incoming;
    const isPart = url.includes("partNumber");
    if (method === "PUT") sums.push(headers["content-md5"]);
    const forwarded = request(`${store.endpoint}${url}`, { method, headers }, (answer) => {
      const etag = isPart ? undefined : answer.headers.etag?.replace(/[0-9a-f]{32}/, "f".repeat(32));
      answer.pipe(outgoing.writeHead(answer.statusCode ?? 500, { ...answer.headers, ...(etag && { etag }) }));
    });
    incoming.pipe(forwarded);
  });
  await once(kms.listen(0, "127.0.0.1").unref(), "listening");
  const variables = {
    RCLONE_CONFIG_STORE_ENDPOINT: `http://127.0.0.1:${(kms.address() as AddressInfo).port}`,
    // rclone checks the ETags of multipart uploads only with this provider, which cannot sign a stream over plain HTTP.
    RCLONE_CONFIG_STORE_PROVIDER: "AWS",
    RCLONE_CONFIG_STORE_USE_UNSIGNED_PAYLOAD: "true",
    RCLONE_CONFIG_STORE_UPLOAD_CUTOFF: "1k",
  };
  const content = "multipart ".repeat(200);
  expect(await store.backUp(content, variables)).toMatchObject({ code: 0 });
  expect(sums).toEqual(Array(3).fill(expect.any(String)));
  expect(await store.script("download.sh", { ...variables, FROM: "latest" })).toMatchObject({ code: 0 });
  expect(readFileSync(store.path("backup/file"), "utf8")).toBe(content);
  kms.close();
});
