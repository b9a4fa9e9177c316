/** Users merge Pulumi.production.yaml into the stack files of running layers. */
import { expect, test } from "@jest/globals";
import { metadataFailure } from "../../../../components/stores/kafka/strimzi/conditions.ts";
import { stackSettings } from "../../../../tools/pages/given-settings.ts";
import { commandsOf } from "../../../support/page.ts";
import { definitions, kafka, strimzi } from "../operator-objects.ts";
import { findings, matching, settingsWith } from "../../../support/preflight.ts";

const production = stackSettings("production");
const settings = { kafka: production["kafka"], images: production["images"] };
const shipped = settingsWith(settings);
const { version } = shipped.kafka.strimzi;

test("the stack file has the versions of the documented upgrade, which the suite production-brokers follows", () => {
  expect(commandsOf("docs/kafka-on-strimzi.md", "Run the new version")).toEqual([
    `pulumi config set --path bana-data-layer:kafka.strimzi.metadataVersion 4.1-IV1`,
    `pulumi config set --path bana-data-layer:kafka.strimzi.version ${version}`,
    `pulumi config set --path bana-data-layer:images.kafka ${shipped.images.kafka}`,
    "pulumi up",
  ]);
  expect(shipped.images.kafka).toBe(`apache/kafka:${version}`);
});

const rise = /^error.*would rise to 4\.2-IV1/;
test.each([
  ["1.0.1", "4.1.1", "4.1-IV1", [rise, /^warning.*transactions/]],
  ["1.2.0", "4.2.0", "4.1-IV1", [rise]],
  ["1.2.0", "4.2.0", "4.2-IV0", [rise]],
  ["1.2.0", "4.2.0", "4.2-IV1", []],
])("the stack file on Strimzi %s with Kafka %s and metadata %s: %p", async (operator, running, metadata, expected) => {
  const live = { ...kafka(running), status: { kafkaMetadataVersion: metadata } };
  const found = await findings({ settings, has: [...definitions, strimzi(operator), live], plans: [kafka(version)] });
  const relevant = found.filter((text) => !text.startsWith("warning") || /kafka\.strimzi(\.version)?:/.test(text));
  expect(relevant).toEqual(matching(...expected));
});

test.each([
  ["a pin that is too low", "4.1-IV1", "4.1-IV1", "4.2-IV1", [/^warning.*cannot be decreased/]],
  ["a rise that Kafka has not made yet", undefined, "4.2-IV1", "4.1-IV1", [/^warning.* rises/]],
  ["an old value of a Kafka without a status", undefined, "4.1-IV1", undefined, [rise]],
])("what is deployed already: %s", async (_, stated, deployed, kafkaMetadataVersion, expected) => {
  const spec = { kafka: { version, metadataVersion: deployed } };
  const live = { ...kafka(version), spec, status: { kafkaMetadataVersion } };
  const given = { kafka: { implementation: "strimzi", strimzi: { version, metadataVersion: stated } } };
  const has = [...definitions, strimzi("1.2.0"), live];
  const found = await findings({ settings: given, has, plans: [kafka(version)] });
  expect(found.filter((text) => text.includes("metadata version"))).toEqual(matching(...expected));
});

test("a rejected metadata version is reported although Kafka is ready, and other warnings are not", () => {
  const message = "Failed to update metadata version to 4.2-IV1";
  const ready = { type: "Ready", status: "True" };
  const reportOf = (reason: string) =>
    metadataFailure({ status: { conditions: [{ type: "Warning", status: "True", reason, message }, ready] } });
  expect(reportOf("MetadataUpdateFailed")).toContain(message);
  expect(reportOf("KafkaStorage")).toBeUndefined();
});
