import path from "node:path";
import * as pulumi from "@pulumi/pulumi";
import type { Credential } from "../../../contract/credential.ts";
import { reconcilers } from "../../../contract/reconcilers.ts";
import { checksum, readFiles } from "../../../kubernetes/objects/config-files.ts";
import { initJob } from "../../../kubernetes/objects/init-job.ts";
import { configMap } from "../../../kubernetes/objects/objects.ts";
import { sha256 } from "../../common/passwords/digest.ts";
import { redis } from "../endpoint.ts";
import { jobPod, nodeHosts, type NodePodArgs } from "../pods.ts";

/** A user, and what it may do, in the words of `ACL SETUSER`. */
export interface Login {
  readonly credential: Credential;
  /** Its passwords of later generations. A user can have several, so its name never changes. @default none */
  readonly later?: readonly Credential[];
  readonly permissions: string;
}

/** What `default` may do. It is among the logins only in a layer with generations. */
export const allPermissions = "~* &* +@all";

const passwordsOf = ({ credential, later = [] }: Login) => [credential, ...later];

const clientCommands = [
  "+@all -@dangerous",
  // ioredis asks INFO whether a node is ready, and BullMQ finds its workers with CLIENT LIST.
  "+info +client|list",
  // These show the names of others' keys and channels.
  "-scan -randomkey -cluster|getkeysinslot -client|tracking -pubsub|channels -pubsub|shardchannels",
  // These change or stop others' scripts.
  "-script|flush -script|kill -script|debug -function",
];

/**
 * A client's: the keys and channels with its prefixes, and nothing that affects the whole server. Redis allows PSUBSCRIBE only with the
 * very pattern of a rule, so that of socket.io's adapter has its own.
 */
export const clientPermissions = (prefixes: readonly string[] = []): string =>
  [...prefixes.map((prefix) => `~${prefix}* &${prefix}* &${prefix}#/#*`), ...clientCommands].join(" ");

/** The file that logins.sh reads, with digests in place of the passwords. */
export const loginsFile = (logins: readonly Login[]): pulumi.Output<string> =>
  pulumi.concat(
    ...logins.flatMap((login) => [
      `${login.credential.username} reset on `,
      ...passwordsOf(login).map(({ password }) => password.apply((text) => `#${sha256(text)} `)),
      `${login.permissions}\n`,
    ]),
  );

export type LoginsJobArgs = Omit<NodePodArgs, "checksums"> & { readonly logins: readonly Login[] };

/** The Job that ends when the nodes have these logins, and no former ones. */
export function loginsJob(
  { settings, image, pool, logins, transport }: LoginsJobArgs,
  opts: pulumi.CustomResourceOptions,
): void {
  const { name, namespace } = reconcilers.redis;
  const files = {
    ...readFiles(path.dirname(import.meta.dirname), ["common.sh"]),
    ...readFiles(import.meta.dirname, ["logins.sh", "apply-logins.sh"]),
  };
  const scripts = configMap(name, { namespace }, files, opts);
  const declared = pulumi
    .all(logins.map((login) => pulumi.concat(...passwordsOf(login).map((each) => each.checksum), login.permissions)))
    .apply((each) => sha256(each.join()));
  const pod = jobPod({
    image,
    pool,
    transport,
    checksums: { files: checksum(files), logins: declared },
    name: "apply-logins",
    scriptsName: name,
    env: { HOST: redis.host, HOSTS: nodeHosts(settings).join(" ") },
  });
  initJob(name, { namespace, pod }, pulumi.mergeOptions(opts, { dependsOn: [scripts] }));
}
