import type { ClientOf } from "../../../settings/clients.ts";
import { clientAcls, type Acl } from "../strimzi/users.ts";

/**
 * Peers, probes and Jobs use the listeners without a login. ACLs can be made only once the authorizer runs, so everything is allowed until
 * then. Afterwards every resource has an ACL, because one on `*` counts for all.
 */
export const authorizer = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS",
  "allow.everyone.if.no.acl.found": "true",
};

const inKafkasWords = (name: string) => name.replace(/(?<=.)[A-Z]/g, "_$&").toUpperCase();

/** A user's lines in the file `client-acls`. */
export const aclLines = (user: string, acls: readonly Acl[]): string =>
  acls
    .flatMap(({ resource: { type, name, patternType }, operations }) =>
      operations.map(
        (operation) =>
          `${user}\t${patternType === "literal" ? "LITERAL" : "PREFIXED"}\t${inKafkasWords(type)}\t${name}\t${inKafkasWords(operation)}\n`,
      ),
    )
    .join("");

/**
 * The files that jobs/acls.ts reads.
 *
 * @param laterNames the further logins of a client. They get its rights, and so keep its consumer groups and transactional IDs
 */
export function aclFiles(
  logins: readonly string[],
  clients: readonly ClientOf<"kafka">[],
  tables: readonly string[],
  laterNames: (client: string) => readonly string[] = () => [],
) {
  const restricted = new Map(
    clients.flatMap((client) =>
      [client.name, ...laterNames(client.name)].map((login) => [login, clientAcls(client, tables)] as const),
    ),
  );
  return {
    "unrestricted-users": logins
      .filter((login) => !restricted.has(login))
      .map((login) => `${login}\n`)
      .join(""),
    "client-acls": [...restricted].map(([login, acls]) => aclLines(login, acls)).join(""),
  };
}
