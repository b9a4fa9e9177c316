/**
 * Generations of the applications' logins. Generation 1 consists of the logins that every layer has. Later generations take turns in two
 * further logins, NAME.a and NAME.b. A login whose generation is not listed has a password that no application gets, so revoking a
 * generation only changes passwords. Everything follows from the setting, which lets any update complete an interrupted one.
 */
import * as z from "zod";
import { clientsOf, type ClientsSettings } from "./clients.ts";
import { longestUserName } from "./kafka-implementations.ts";
import type { KafkaSettings } from "./kafka.ts";

const generations = z
  .union([z.string(), z.number()])
  .transform(String)
  .refine((text) => {
    const [, first, second] = /^([1-9]\d{0,5})(?:,([1-9]\d{0,5}))?$/.exec(text) ?? [];
    return first !== undefined && (second === undefined || Number(second) === Number(first) + 1);
  }, "is neither one generation, such as 2, nor two consecutive ones, such as 2,3")
  .meta({ placeholder: "GENERATIONS" });

export const rotation = z.strictObject({
  generations: generations
    .describe(
      "The generations of the shared login and of `clients` that the stores accept. The Secrets have the last one. To rotate without failed requests, set `1,2`, update, restart the applications, set `2` and update again. The next rotation uses `2,3` and `3`",
    )
    .optional(),
});

export interface RotationSections {
  readonly rotation: z.output<typeof rotation>;
}

export interface LoginVersion {
  readonly name: string;
  readonly passwordVersion: number;
}

/** Whether the layer has the logins of later generations. */
export const usesGenerations = ({ rotation }: RotationSections): boolean => rotation.generations !== undefined;

const listed = ({ rotation }: RotationSections): number[] => (rotation.generations ?? "1").split(",").map(Number);

/** The generation that the applications' Secrets have. */
export const publishedGeneration = (settings: RotationSections): number => Math.max(...listed(settings));

export const hasFirstGeneration = (settings: RotationSections): boolean => listed(settings).includes(1);

/** The largest `passwordVersion`. Its multiples make versions that no setting can have. */
const versionStep = 1_000_000;

/** The version of a first login's password. It changes when applications lose that login, which the layer itself goes on using. */
export const firstVersion = (settings: RotationSections, passwordVersion: number): number =>
  passwordVersion + (hasFirstGeneration(settings) ? 0 : versionStep);

const nameIn = (generation: number, name: string) =>
  generation === 1 ? name : `${name}.${generation % 2 === 0 ? "a" : "b"}`;

/** The name of the login that applications get. */
export const publishedName = (settings: RotationSections, name: string): string =>
  nameIn(publishedGeneration(settings), name);

/** The names of the two logins in which later generations take turns. */
export const laterNames = (settings: RotationSections, name: string): string[] =>
  usesGenerations(settings) ? [nameIn(2, name), nameIn(3, name)] : [];

/** The two further logins of an application. Raising its `passwordVersion` changes their passwords too, as a leak requires. */
export const laterLogins = <Login extends LoginVersion>(settings: RotationSections, first: Login): Login[] =>
  laterNames(settings, first.name).map((name) => {
    const generation = listed(settings).find((each) => nameIn(each, first.name) === name);
    // An unused login has an odd number, so it gets a new password both when it is revoked and when it is used again.
    const turn = generation === undefined ? 2 * publishedGeneration(settings) + 1 : 2 * generation;
    return { ...first, name, passwordVersion: first.passwordVersion + turn * versionStep };
  });

export const firstLogin = <Login extends LoginVersion>(settings: RotationSections, first: Login): Login => ({
  ...first,
  passwordVersion: firstVersion(settings, first.passwordVersion),
});

export const allLogins = <Login extends LoginVersion>(settings: RotationSections, first: Login): Login[] => [
  firstLogin(settings, first),
  ...laterLogins(settings, first),
];

/** The most characters that the first login of an application can have in Kafka on StatefulSets. */
export const longestFirstName = (settings: RotationSections): number =>
  longestUserName - (laterNames(settings, "")[0]?.length ?? 0);

export function laterLoginsAreFree(
  settings: RotationSections & { readonly clients: ClientsSettings; readonly kafka: KafkaSettings },
  context: z.RefinementCtx,
): void {
  for (const { name } of clientsOf(settings.clients, "kafka")) {
    for (const taken of laterNames(settings, name).filter((each) => Object.hasOwn(settings.kafka.users, each))) {
      const message = `is also a login of clients.${name}, because rotation.generations is set`;
      context.addIssue({ code: "custom", path: ["kafka", "users", taken], message, params: { remove: true } });
    }
  }
}
