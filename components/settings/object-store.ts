import * as z from "zod";
import { encryptionFields, keyFitsEncryption } from "./encryption.ts";
import { cidr, count, objectName } from "./fields.ts";
import { withoutLogin } from "./without-login.ts";

const bucketName = z
  .string()
  .regex(
    /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/,
    "is not a bucket name (3 to 63 lower case letters, digits, `.` and `-`; no `s3://`)",
  );

/**
 * A URL of scheme, host and port.
 * @param login where the login is set that others write before the host
 */
const origin = (example: string, login: string) =>
  z.string().superRefine((value, context) => {
    if (/^https?:\/\/[^\s/\\?#@]+$/i.test(value) && URL.canParse(value)) return;
    const address = withoutLogin(value, "");
    const url = URL.canParse(address) ? new URL(address) : undefined;
    context.addIssue({
      code: "custom",
      message:
        address === value
          ? `is not a URL of scheme, host and port only, such as ${example}`
          : `has a login in it, which everybody could read: ${login}`,
      params: { suggestion: url?.host ? `${url.protocol === "http:" ? "http" : "https"}://${url.host}` : undefined },
    });
  });

const prefix = z
  .string()
  .regex(
    /^([A-Za-z0-9_.-]+(\/[A-Za-z0-9_.-]+)*)?$/,
    "is not a path such as production/eu (no `/` at its beginning or end; letters, digits, `.`, `_` and `-`)",
  );

/** The value is hidden in error messages: `secret` is read by `explain.ts`. */
const secretText = () => z.string().min(1, "is empty").meta({ secret: true }).optional();

const credentials = z
  .strictObject({
    secret: objectName()
      .optional()
      .describe(
        "Existing Secret with `accessKeyId` and `secretAccessKey`, in each of `nx-persistent`, `nx-broker` and `nx-search`",
      ),
    accessKeyId: secretText().describe("Access key ID; set it with `--secret`"),
    secretAccessKey: secretText().describe("Secret access key; set it with `--secret`"),
    inheritFromIAMRole: z
      .boolean()
      .optional()
      .describe("Authenticate with the IAM role named in `pods.serviceAccount.annotations`"),
  })
  .superRefine((given, context) => {
    const { secret, accessKeyId, secretAccessKey, inheritFromIAMRole = false } = given;
    // The role is the later choice: production's file names a Secret from the start.
    for (const key of ["secret", "accessKeyId", "secretAccessKey"] as const) {
      if (!inheritFromIAMRole || given[key] === undefined) continue;
      context.addIssue({
        code: "custom",
        path: [key],
        message: "is set together with inheritFromIAMRole: set one of them",
        params: { remove: true },
      });
    }
    if (secret !== undefined && (accessKeyId !== undefined || secretAccessKey !== undefined)) {
      context.addIssue({
        code: "custom",
        path: ["secret"],
        message: "is set together with accessKeyId or secretAccessKey: set the Secret's name or the two keys, not both",
        params: { remove: true },
      });
    }
    if (secret === undefined && (accessKeyId === undefined) !== (secretAccessKey === undefined)) {
      context.addIssue({
        code: "custom",
        path: [accessKeyId === undefined ? "accessKeyId" : "secretAccessKey"],
        message: "is missing, the other key is set",
      });
    }
  })
  .meta({ secret: true });

const access = z
  .strictObject({
    cidrs: z.array(cidr()).min(1).optional().describe("IPv4 ranges of an object store on a private network"),
    namespace: objectName().optional().describe("Namespace of an object store inside the cluster"),
    port: count(1, 65535).optional().describe("Container port of an object store inside the cluster"),
  })
  .superRefine(({ cidrs, namespace, port }, context) => {
    if (cidrs !== undefined && namespace !== undefined) {
      context.addIssue({
        code: "custom",
        path: ["cidrs"],
        message: "is set together with namespace: the store is outside of the cluster or in it, not both",
        params: { remove: true },
      });
    }
    if (namespace !== undefined && port === undefined) {
      context.addIssue({ code: "custom", path: ["port"], message: "is missing, namespace is set" });
    }
    if (namespace === undefined && port !== undefined) {
      context.addIssue({ code: "custom", path: ["namespace"], message: "is missing, port is set" });
    }
  });

/** Where backups go: one S3 bucket for all stores, each below a directory of its own. */
export const objectStore = z
  .strictObject({
    bucket: bucketName.optional().describe("Name of an existing bucket. Without it, no backups are taken"),
    endpoint: origin("https://s3.example.com:9000", "the store's belongs in objectStore.credentials")
      .optional()
      .describe("URL of the S3 service, without a path. Defaults to Amazon S3 in `region`"),
    virtualHosted: z
      .boolean()
      .describe("Use virtual-hosted-style URLs instead of path-style URLs with `endpoint`")
      .default(false),
    ...encryptionFields,
    region: z
      .string()
      .regex(/^[a-z0-9-]{1,64}$/, "is not a region, such as eu-central-1")
      .describe("Region of the bucket")
      .default("us-east-1"),
    path: prefix.describe("Key prefix in the bucket. A prefix that another data layer uses is refused").default(""),
    takeOver: z
      .string()
      .regex(/^[0-9a-f]{16}$/, "is not the ID of a data layer: 16 hexadecimal digits, which the error message names")
      .optional()
      .describe(
        "For disaster recovery: the ID of a lost data layer. This stack takes over that layer's backups in `path`. See docs/backups.md",
      ),
    caSecret: objectName()
      .optional()
      .describe(
        "Existing Secret whose key `ca.crt` holds the private CA of `endpoint`. The Secret must exist in `nx-persistent`, `nx-broker` and `nx-search`",
      ),
    httpProxy: origin("http://proxy.example.com:3128", "the proxy must let pods through without one")
      .optional()
      .describe(
        "URL of an HTTP proxy for the object store. If you set it, `access` describes the proxy instead of the object store, and defaults to any address on the proxy's port",
      ),
    credentials: credentials
      .describe(
        "Credentials for the bucket, required if `bucket` is set. Give either a Secret, or an access key ID and secret access key, or an IAM role",
      )
      .prefault({}),
    access: access
      .describe(
        "Addresses at which the network policies let pods reach the object store. Defaults to all public addresses, on the port of `endpoint`",
      )
      .prefault({}),
  })
  .superRefine(keyFitsEncryption)
  .superRefine((given, context) => {
    const { secret, accessKeyId, secretAccessKey, inheritFromIAMRole = false } = given.credentials;
    const hasLogin = inheritFromIAMRole || [secret, accessKeyId, secretAccessKey].some((each) => each !== undefined);
    if (given.bucket !== undefined && !hasLogin) {
      context.addIssue({
        code: "custom",
        path: ["credentials", "secret"],
        message:
          "is missing: name a Secret with the store's login, or set credentials.accessKeyId and .secretAccessKey, or credentials.inheritFromIAMRole",
        params: { suggestion: "nx-object-store" },
      });
    }
    if (given.caSecret !== undefined && !given.endpoint?.startsWith("https:")) {
      context.addIssue({
        code: "custom",
        path: ["caSecret"],
        message: "has no effect: endpoint does not begin with https://",
        params: { remove: true },
      });
    }
    if (given.access.namespace !== undefined && given.endpoint === undefined) {
      context.addIssue({
        code: "custom",
        path: ["endpoint"],
        message:
          "is missing: a store in this cluster (access.namespace) has a URL such as http://SERVICE.NAMESPACE.svc:9000",
      });
    }
  });

export type ObjectStoreSettings = z.output<typeof objectStore>;

/** An object store that exists. */
export type ObjectStoreInUse = ObjectStoreSettings & { readonly bucket: string };

/** The store, if its bucket is set. */
export const storeInUse = ({ bucket, ...store }: ObjectStoreSettings): ObjectStoreInUse | undefined =>
  bucket === undefined ? undefined : { ...store, bucket };

/** The store that PostgreSQL's backups are in; undefined if there is none. */
export function backupStore({
  objectStore: store,
  postgresql,
}: {
  readonly objectStore: ObjectStoreSettings;
  readonly postgresql: { readonly implementation: string };
}): ObjectStoreInUse | undefined {
  return postgresql.implementation === "cloudnative-pg" ? storeInUse(store) : undefined;
}
