import { createHash } from "node:crypto";
import { relative, sep } from "node:path";
import { keyOf } from "../crossguard/baseline.ts";
import { textOf } from "../crossguard/finding.ts";
import type { Analysis, ReportedFinding } from "./analyze.ts";

/**
 * The report as SARIF 2.1.0.
 * @param file where results point to: code scanning requires a file, and a state does not show the program's lines
 */
export function sarifOf({ findings }: Analysis, file: string): string {
  const uri = relative(".", file).split(sep).map(encodeURIComponent).join("/");
  const rules = [...new Map(findings.map((finding) => [ruleOf(finding), finding]))].map(
    ([id, { control, why = id }]) => ({
      id,
      shortDescription: { text: control },
      fullDescription: { text: why },
      help: { text: why },
    }),
  );
  const results = findings.map((finding) => ({
    ruleId: ruleOf(finding),
    level: finding.isMandatory ? "error" : "warning",
    message: { text: escaped(textOf({ ...finding, why: undefined }, finding.remarks)) },
    locations: [
      {
        physicalLocation: { artifactLocation: { uri }, region: { startLine: 1 } },
        logicalLocations: [{ fullyQualifiedName: finding.urn, kind: "resource" }],
      },
    ],
    // GitHub tells results on the same line apart by this name only.
    partialFingerprints: {
      primaryLocationLineHash: createHash("sha256").update(finding.entries.map(keyOf).sort().join()).digest("hex"),
    },
  }));
  const runs = [{ tool: { driver: { name: "bana-policies", rules } }, results }];
  return JSON.stringify(
    { $schema: "https://json.schemastore.org/sarif-2.1.0.json", version: "2.1.0", runs },
    undefined,
    2,
  );
}

function ruleOf({ policy, control }: ReportedFinding): string {
  return policy === control ? policy : `${policy}/${control}`;
}

/** In SARIF's messages, braces are placeholders and `[text](target)` is a link. */
function escaped(text: string): string {
  return text.replace(/[{}]/g, "$&$&").replaceAll("](", "] (");
}
