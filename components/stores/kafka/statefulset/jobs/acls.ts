import {
  AclOperations,
  AclPermissionTypes,
  createAclsV3,
  deleteAclsV3,
  describeAclsV3,
  ResourcePatternTypes,
  ResourceTypes,
  type Acl,
  type Connection,
} from "@platformatic/kafka";
import { inBatches, linesOf } from "./lists.ts";

const allowed = { host: "*", permissionType: AclPermissionTypes.ALLOW };

/** An ACL from a line of user, pattern type, resource type, name and operation, with tabs between. */
function parsed(line: string): Acl {
  const [user, pattern, type, resourceName = "", operation] = line.split("\t");
  return {
    ...allowed,
    principal: `User:${user}`,
    resourcePatternType: ResourcePatternTypes[pattern as keyof typeof ResourcePatternTypes],
    resourceType: ResourceTypes[type as keyof typeof ResourceTypes],
    resourceName,
    operation: AclOperations[operation as keyof typeof AclOperations],
  };
}

const allRights = (user: string): Acl[] =>
  ["CLUSTER", "DELEGATION_TOKEN", "GROUP", "TOPIC", "TRANSACTIONAL_ID", "USER"].map((type) =>
    parsed([user, "LITERAL", type, type === "CLUSTER" ? "kafka-cluster" : "*", "ALL"].join("\t")),
  );

const keyOf = (acl: Acl) =>
  JSON.stringify([acl.principal, acl.resourcePatternType, acl.resourceType, acl.resourceName, acl.operation]);

/** Returns each ACL once, although the rights to read and to write share some. */
function onlyIn(acls: readonly Acl[], others: readonly Acl[]): Acl[] {
  const byKey = new Map(acls.map((acl) => [keyOf(acl), acl]));
  for (const acl of others) byKey.delete(keyOf(acl));
  return [...byKey.values()];
}

async function readPresent(broker: Connection): Promise<Acl[]> {
  const { resources } = await describeAclsV3.api.async(broker, {
    ...allowed,
    principal: null,
    resourcePatternType: ResourcePatternTypes.ANY,
    resourceType: ResourceTypes.ANY,
    resourceName: null,
    operation: AclOperations.ANY,
  });
  return resources
    .flatMap(({ acls, ...resource }) => acls.map((acl) => ({ ...resource, ...acl })))
    .filter(({ principal }) => principal.startsWith("User:"));
}

/**
 * Brings the ACLs that allow something to what the files declare: `client-acls`, and all rights for the logins in `unrestricted-users`
 * and `other-users`.
 */
export async function applyAcls(broker: Connection, files: string): Promise<void> {
  const ofClients = linesOf(files, "client-acls").map(parsed);
  // A login of a layer that was taken over may have become a client.
  const others = linesOf(files, "other-users").filter(
    (user) => !ofClients.some(({ principal }) => principal === `User:${user}`),
  );
  const declared = [...ofClients, ...[...linesOf(files, "unrestricted-users"), ...others].flatMap(allRights)];
  const present = await readPresent(broker);
  // The first ACL of a resource shuts all other users out. So the first ones are for everybody, and go with the undeclared ones.
  const first = present.every(({ principal }) => principal === "User:*") ? allRights("*") : [];
  const [missing, undeclared] = [onlyIn(declared, present), onlyIn([...present, ...first], declared)];
  for (const batch of [first, missing].flatMap((acls) => inBatches(acls))) await createAclsV3.api.async(broker, batch);
  for (const batch of inBatches(undeclared)) await deleteAclsV3.api.async(broker, batch);
  if (missing.length + undeclared.length > 0)
    console.log(`added ${missing.length} ACLs, and removed ${undeclared.length}`);
}
