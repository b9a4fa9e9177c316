/** The commands of docs/on-call.md and docs/operations.md that need Strimzi. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { eventually } from "../../../support/eventually.ts";
import { kubectl } from "../kubernetes.ts";
import { launch } from "../launcher.ts";
import { redundant } from "../nodes/placement.ts";
import type { Writers } from "../nodes/writers.ts";
import { paste, runbookBlock } from "../runbook.ts";
import { session } from "../session.ts";
import { configure, pulumi } from "../stack.ts";
import { kafkaServers } from "./strimzi.ts";

/** The command in a page's text that has these words. */
function quotedCommand(page: string, words: string): string {
  const text = readFileSync(join(session().checkout, page), "utf8");
  return RegExp(`\`(kubectl [^\`]*${words})\``).exec(text)?.[1] ?? `echo ${page} has no such command >&2`;
}

const uids = async () => (await kafkaServers()).map(({ metadata }) => metadata.uid);

export function describeStrimziRunbook(writers: Writers): void {
  /** Runs a command that restarts every broker and controller, while the writers go on. */
  async function roll(command: string): Promise<void> {
    const before = await uids();
    await paste(command);
    await eventually(async () => (await uids()).every((uid) => !before.includes(uid)), { timeout: 1200, interval: 5 });
    await redundant();
    await writers.flow();
  }

  test("the runbook's first look, and its look at Kafka, show a healthy Kafka", async () => {
    expect(
      await paste(
        runbookBlock("First look", "Production")
          .split("\n")
          .filter((line) => line.includes("get kafka"))
          .join(),
      ),
    ).toMatch(/^kafka\S*\/nx .*True/m);
    expect(await paste(runbookBlock("Kafka without a majority", "Production"))).toMatch(/Type: +Ready/);
  });

  test("the runbook lists and deletes a group with unread messages, and finds no hanging transaction", async () => {
    const commands = runbookBlock("Consumer lag", "Production");
    const withArguments = (text: string) => commands.replace("--describe --all-groups", text);
    const rewind = "--group on-call --topic nx.written --reset-offsets --to-earliest --execute";
    await launch(["connect", "kafka", "--", "kafka-consumer-groups.sh", ...rewind.split(" ")]);
    expect(await paste(`exec 2>&1\n${commands}`)).toMatch(/^on-call +nx.written +0 +\d+ +\d+ +[1-9]\d* +- /m);
    expect(await paste(withArguments("--delete --group on-call"))).toContain("was successful");
    const find = withArguments("find-hanging --topic nx-debezium-offsets").replace("consumer-groups", "transactions");
    expect(await paste(find)).toMatch(/^Topic\s+Partition.*StartOffset.*\n$/);
  });

  test("the runbook expands Kafka's volumes, and the next update accepts that", async () => {
    await paste(runbookBlock("A full volume", "Production", 2).replace("20Gi", "6Gi"));
    await eventually(
      async () => {
        const claims = await kubectl(["get", "persistentvolumeclaims", "--namespace=nx-broker", "--no-headers"]);
        expect(claims.match(/^\S*nx-kafka.*/gm)?.map((line) => line.split(/ +/)[3])).toEqual(Array(3).fill("6Gi"));
      },
      { timeout: 600, interval: 5 },
    );
    await configure("kafka.storage", "6Gi");
    await pulumi("up", "--yes", "--skip-preview");
  });

  test("the runbook renews Kafka's CA", async () => {
    const block = runbookBlock("An expired certificate", "Production");
    const endDates = () => paste(block.slice(block.indexOf("for name")));
    const before = await endDates();
    expect(before).toMatch(/^(notAfter=.*\n){2}$/);
    await roll(quotedCommand("docs/on-call.md", "force-renew=true"));
    expect(await endDates()).not.toBe(before);
  });

  test("the command for a leak restarts every broker", () =>
    roll(quotedCommand("docs/operations.md", "manual-rolling-update=true")));
}
