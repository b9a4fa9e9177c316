import { describe, expect, test } from "@jest/globals";
import { refusalOfPasswords } from "../../../../components/ownership/unusable-passwords.ts";

describe("a takeover of a layer that somebody made by hand", () => {
  const handMade = { kafkaUsers: [], slots: [] };
  const [app, metrics, redis, kafka, typesense] = [
    "nx-postgresql-app-secret-password",
    "nx-postgresql-metrics-secret-password",
    "nx-redis-password",
    "nx-kafka-user-nx.staging-password",
    "nx-typesense-secret-password",
  ];
  const refusal = (name: string, value: string) =>
    refusalOfPasswords({ password: (each) => (each === name ? value : undefined), handMade }, [app, name]);

  // Each was tried with the real server and this project's scripts.
  const unusual = ` a"b'c\\d\te:f%20/@#$(g)\${h}`;
  test.each([
    [app, `${unusual}ä `],
    [app, '"'.repeat(1000)],
    [redis, `${unusual}żółć😀 `],
    [redis, "x".repeat(2000)],
    [kafka, `${unusual}żółć😀 `],
    [kafka, "x".repeat(4000)],
    [typesense, unusual.trim()],
    [typesense, "pässwort"],
  ])("keeps what works: %s %j", (name, value) => {
    expect(refusal(name, value)).toBeUndefined();
  });

  test.each([
    [redis, "", "is empty"],
    [redis, "secret\n", "has a line break"],
    [app, "secret\r", "has a line break"],
    [redis, Buffer.from([0x70, 0xe4]).toString(), "is not UTF-8"],
    [app, "ä".repeat(513), "is longer than the 1024 bytes that PgBouncer reads"],
    [app, `md5${"0".repeat(32)}`, "looks like the digest"],
    [app, "SCRAM-SHA-256$4096:c2FsdA==$a:b", "looks like the digest"],
    [metrics, "a/b", "has characters other than"],
    [typesense, "secret ", "begins or ends with a space"],
  ])("refuses what would lock clients out: %s %j", (name, value, reason) => {
    expect(refusal(name, value)).toContain(`: the password ${reason}`);
  });

  test("is told the places of all of them, and no password", () => {
    const text = refusalOfPasswords({ password: () => "pä\n", handMade }, [
      kafka,
      "nx-postgresql-superuser-secret-password",
    ]);
    expect(text).toContain("Nothing was changed. Change them first, in the server and in the Secret:\n  - ");
    expect(text).toContain(
      "key password of Secret nx-kafka-user-nx.staging, or key APP_ENV_KAFKA_SASL_PASSWORD of Secret nx-backend/nx-shared-secret: ",
    );
    expect(text).toContain("key password of Secret nx-postgresql-superuser-secret: ");
    expect(text).not.toContain("pä");
  });

  test("is not asked about the passwords of a layer that this program made", () => {
    expect(refusalOfPasswords({ password: () => "pässwort" }, [kafka])).toBeUndefined();
  });
});
