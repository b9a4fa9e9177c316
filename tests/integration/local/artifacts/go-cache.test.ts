import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { inTurn, withGoCache } from "../../../../tools/local/artifacts/go-cache.ts";

const cacheDir = mkdtempSync(path.join(tmpdir(), "go-cache-"));
afterAll(() => rmSync(cacheDir, { recursive: true }));
const compile = (directory: string) => mkdir(path.join(directory, "package"), { recursive: true });
const isCompiled = () => existsSync(path.join(cacheDir, "go-build/package"));

test("the last user removes the build cache, and no other", async () => {
  await withGoCache(cacheDir, async () => {
    await withGoCache(cacheDir, compile);
    expect(isCompiled()).toBe(true);
  });
  expect(isCompiled()).toBe(false);
});

test("a build that fails leaves its packages to the next one", async () => {
  const failing = withGoCache(cacheDir, (directory) =>
    compile(directory).then(() => Promise.reject(new Error("full"))),
  );
  await expect(failing).rejects.toThrow("full");
  // One that ran beside it, and ends later.
  await withGoCache(cacheDir, compile);
  expect(isCompiled()).toBe(true);
});

test("a build begins when the one before has ended, even with an error", async () => {
  const order: string[] = [];
  const first = inTurn(async () => {
    await new Promise(setImmediate);
    order.push("first");
    throw new Error("failed");
  });
  await Promise.allSettled([first, inTurn(() => Promise.resolve(order.push("second")))]);
  expect(order).toEqual(["first", "second"]);
});
