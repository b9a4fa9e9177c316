import { InvalidSettings, readSettings } from "../../../../components/settings/index.ts";

function problemsOf(section: string, text: string): readonly string[] {
  try {
    readSettings("layer", { "layer:cluster": '{"context":"any"}', [`layer:${section}`]: text });
    return [];
  } catch (error) {
    if (error instanceof InvalidSettings) return error.problems;
    throw error;
  }
}

test.each([
  ["pods", '{"annotations":null}', "pods.annotations"],
  ["pods", '{"imagePullSecrets":null}', "pods.imagePullSecrets"],
  ["postgresql", '{"storage":null}', "postgresql.storage"],
  ["redis", '{"backup":null}', "redis.backup"],
  ["redis", "", "redis"],
])("the section %s with the text %j is refused because %s has no value", (section, text, key) => {
  expect(problemsOf(section, text)).toEqual([
    `layer:${key} has no value. Give it one, or remove it with \`pulumi config rm --path layer:${key}\``,
  ]);
});

test.each([
  [0, "0 is below the minimum of 1", 1],
  [2, "2 is even: 2 nodes tolerate no more failures than 1", 3],
  [6, "6 is above the maximum of 5", 5],
])("%i Typesense nodes get one message, whose fix is valid", (replicas, reason, fix) => {
  expect(problemsOf("typesense", JSON.stringify({ replicas }))).toEqual([
    `layer:typesense.replicas: ${reason}. Fix it with \`pulumi config set --path layer:typesense.replicas ${fix}\``,
  ]);
});
