/** The sections of the summary that `npm run render` prints beside the objects. */
import { bytes, cores } from "../../../components/layer/capacity/amounts.ts";
import { added, type Sum, sumOf } from "../../../components/layer/capacity/sums.ts";
import { workloadsOf } from "../../../components/layer/capacity/workloads.ts";
import { installsBarmanCloud, installsOperators } from "../../../components/layer/operators/installed.ts";
import { withRegistry } from "../../../components/settings/images.ts";
import type { Settings } from "../../../components/settings/index.ts";
import type { Rendered } from "./objects.ts";
import type { Finding } from "./policies.ts";

export const section = (title: string, lines: readonly string[]): string =>
  [title, ...lines].join("\n").replaceAll("\n", "\n  ");

export function workloadsSection(objects: readonly Rendered[]): string {
  const all = workloadsOf(objects);
  const lasting = all.filter(({ ends }) => !ends);
  const row = (name: string, { pods, requests, storage }: Sum) =>
    [name, String(pods), cores(requests.cpu), bytes(requests.memory), storage === 0 ? "-" : bytes(storage)] as const;
  const rows = [
    ["", "Pods", "CPU", "Memory", "Storage"] as const,
    ...lasting.map((each) => row(`${each.namespace}/${each.name}`, sumOf(each))),
    row("Total", added(lasting.map(sumOf))),
    row("Jobs, if all run at once", added(all.filter(({ ends }) => ends).map(sumOf))),
  ];
  const width = Math.max(...rows.map(([name]) => name.length));
  const lines = rows.map(([name, ...cells]) => name.padEnd(width) + cells.map((cell) => cell.padStart(10)).join(""));
  return section("Workloads, with the requests of all their pods:", lines);
}

function imagesIn(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries<unknown>({ ...value }).flatMap(([key, item]) => {
    if (key === "metadata") return [];
    return typeof item === "string" && ["image", "imageName"].includes(key) ? [item] : imagesIn(item);
  });
}

export function imagesSection(objects: readonly Rendered[], settings: Settings): string {
  const { images } = settings;
  // The settings name these images, so they are known without the operators' manifests.
  const ofOperators = [
    ...(installsOperators(settings) ? [images.cloudNativePg] : []),
    ...(installsBarmanCloud(settings) ? [images.barmanCloud, images.barmanCloudSidecar] : []),
  ].map((image) => withRegistry(images, image));
  const ofObjects = objects.flatMap(({ inputs }) => imagesIn(inputs["spec"]));
  return section("Images to mirror:", [...new Set([...ofObjects, ...ofOperators])].sort());
}

/** A message without its first line, which describes the policy, and without the advice at its end. */
const whatWasFound = (message: string): string => message.replace(/^.*\n|\n {2}(Control|Why|Fix): [^]*/g, "");

export function verdictSection(findings: readonly Finding[], objects: number): string {
  const violations = findings.filter(({ isMandatory }) => isMandatory);
  const others = findings.flatMap(({ isMandatory, policy, message }) =>
    isMandatory ? [] : `${policy}: ${whatWasFound(message)}`,
  );
  const counts = `${objects} objects (violations: ${violations.length}, advisories and exemptions: ${others.length}).`;
  return [
    ...(others.length === 0 ? [] : [section("Advisories and exemptions, which block nothing:", others)]),
    ...violations.map(({ policy, message }) => section(`Violation of ${policy}:`, [message])),
    `The policy pack ${violations.length === 0 ? "accepts" : "rejects"} the ${counts}`,
  ].join("\n\n");
}
