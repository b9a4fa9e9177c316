/** Encryption by the object store. It was first a setting of PostgreSQL's backups, which stays as an alias. */
import * as z from "zod";

export const encryptionFields = {
  encryption: z
    .enum(["bucket", "AES256", "aws:kms"])
    .describe(
      "Server-side encryption of backups. `bucket` uses the bucket's default encryption. With any other value, each upload requests that kind of encryption",
    )
    .default("bucket"),
  kmsKeyId: z
    .string()
    .regex(/^[\w:/-]+$/, "is not the ID or ARN of a key")
    .optional()
    .describe("ID or ARN of the KMS key for `aws:kms`. Defaults to the account's S3 key"),
};

type Encryption = z.output<z.ZodObject<typeof encryptionFields>>;

export function keyFitsEncryption({ encryption, kmsKeyId }: Encryption, context: z.RefinementCtx): void {
  if (kmsKeyId === undefined || encryption === "aws:kms") return;
  context.addIssue({
    code: "custom",
    path: ["encryption"],
    message: "does not use kmsKeyId, which is set",
    params: { suggestion: "aws:kms" },
  });
}

interface Sections {
  readonly objectStore: Encryption;
  readonly postgresql: { readonly backup: Encryption };
}

export function aliasFitsEncryption({ objectStore, postgresql: { backup } }: Sections, context: z.RefinementCtx): void {
  if (objectStore.encryption === "bucket" || backup.encryption === "bucket") return;
  for (const key of ["encryption", "kmsKeyId"] as const) {
    if (backup[key] === undefined || backup[key] === objectStore[key]) continue;
    context.addIssue({
      code: "custom",
      path: ["postgresql", "backup", key],
      message: `differs from objectStore.${key}, which supersedes it`,
      params: { remove: true },
    });
  }
}

/** The settings with the alias' values in `objectStore`, the only place where the program reads them. */
export function withEncryptionOfAlias<Settings extends Sections>(settings: Settings): Settings {
  const { encryption, kmsKeyId } = settings.postgresql.backup;
  if (encryption === "bucket" || settings.objectStore.encryption !== "bucket") return settings;
  return { ...settings, objectStore: { ...settings.objectStore, encryption, ...(kmsKeyId && { kmsKeyId }) } };
}
