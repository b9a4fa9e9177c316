import { pbkdf2, randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import {
  alterUserScramCredentialsV0,
  describeUserScramCredentialsV0,
  ScramMechanisms,
  type Connection,
} from "@platformatic/kafka";
import { inBatches, linesOf } from "./lists.ts";

const mechanism = ScramMechanisms.SCRAM_SHA_512;
const iterations = 8192;

/**
 * A user that is no longer declared gets a password that nobody knows, marked by this number of iterations. It is not deleted: a broker
 * that replays a deletion before its first snapshot with users can forget all of them (ScramDelta.apply in Kafka 4.1).
 */
const locked = 8191;

/**
 * Creates, updates and locks SCRAM users. Kafka does not tell whether a password is the declared one, so all are set in one request.
 *
 * @param credentials has a file for each user, named as the user, that contains the password
 * @param files may have the list `other-users` of those that were there before the layer was taken over, which stay
 */
export async function applyUsers(broker: Connection, credentials: string, files: string): Promise<void> {
  // The kubelet's own entries start with two dots.
  const declared = readdirSync(credentials).filter((name) => !name.startsWith(".."));
  const kept = new Set([...declared, ...linesOf(files, "other-users")]);
  const { results } = await describeUserScramCredentialsV0.api.async(broker, null);
  const removed = results.filter(
    ({ user, credentialInfos }) =>
      !kept.has(user) && !credentialInfos.some((each) => each.mechanism === mechanism && each.iterations === locked),
  );
  // With many users, salting takes most of the Job's time, so it runs on all cores.
  const salted = declared.map(async (name) => {
    const [password, salt] = [readFileSync(path.join(credentials, name)), randomBytes(24)];
    const saltedPassword = await promisify(pbkdf2)(password, salt, iterations, 64, "sha512");
    return { name, mechanism, iterations, salt, saltedPassword };
  });
  const changes = [
    ...(await Promise.all(salted)),
    ...removed.map(({ user: name }) => ({
      name,
      mechanism,
      iterations: locked,
      salt: randomBytes(24),
      saltedPassword: randomBytes(64),
    })),
  ];
  for (const batch of inBatches(changes)) await alterUserScramCredentialsV0.api.async(broker, [], batch);
  console.log(`set the passwords of ${declared.length} users`);
  for (const { user } of removed) console.log(`locked the user ${user}`);
}
