import { describe, expect, test } from "@jest/globals";
import { createHash } from "node:crypto";
import { digestOfPassword } from "../../../../components/stores/common/passwords/digest.ts";

const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");

describe("the digest of a password that others can read", () => {
  const generated = "r8TfWc2ZkQ0vLx5NsYb7HdJm3GpAe9Ui";

  test("stays what it was if this program has generated the password, for this state or a lost one", () => {
    expect(digestOfPassword(generated, generated)).toBe(sha256(generated));
    const former = "Xq4Jt9LmB2sVzK7wPc0RfHy6NgDe1UaT";
    expect(digestOfPassword(former, generated)).toBe(sha256(former));
  });

  test.each([
    ["made up", "Seller#Operator/7"],
    ["the digest of a simple one", createHash("md5").update("secret").digest("hex")],
    ["a repeated word", "Passw0rd".repeat(4)],
  ])("has a key if the password is %s", (_, password) => {
    const digest = digestOfPassword(password, generated);
    expect(digest).toMatch(/^[0-9a-f]{64}$/);
    expect(digest).not.toBe(sha256(password));
    expect(digest).toBe(digestOfPassword(password, generated));
    expect(digest).not.toBe(digestOfPassword(password, `${generated}2`));
    expect(digest).not.toBe(digestOfPassword(`${password}2`, generated));
  });
});
