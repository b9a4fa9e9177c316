import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Policy } from "@pulumi/policy";
import * as proto from "@pulumi/pulumi/proto/analyzer_pb";
import { Struct, type JavaScriptValue } from "google-protobuf/google/protobuf/struct_pb";
import type { PackPolicy } from "../crossguard/policy.ts";
import { packName } from "../crossguard/records.ts";

export function structOf(value: unknown): Struct {
  return Struct.fromJavaScript(value as Record<string, JavaScriptValue>);
}

const severities = {
  low: proto.PolicySeverity.POLICY_SEVERITY_LOW,
  medium: proto.PolicySeverity.POLICY_SEVERITY_MEDIUM,
  high: proto.PolicySeverity.POLICY_SEVERITY_HIGH,
  critical: proto.PolicySeverity.POLICY_SEVERITY_CRITICAL,
};

export function severityOf({ severity }: Policy): proto.PolicySeverity {
  return severity === undefined ? proto.PolicySeverity.POLICY_SEVERITY_UNSPECIFIED : severities[severity];
}

/** What the engine learns about the pack. It validates the configuration with the schemas. */
export function infoOf(policies: readonly PackPolicy[]): proto.AnalyzerInfo {
  // This file runs in bin/server/.
  const { version } = JSON.parse(readFileSync(join(__dirname, "../../package.json"), "utf8")) as { version: string };
  const info = new proto.AnalyzerInfo()
    .setName(packName)
    .setVersion(version)
    .setDisplayname("Kubernetes: Pod Security and default-deny networking")
    .setDescription("Restricted Pod Security and default-deny networking for any stack, in any language.")
    .setProvider("kubernetes")
    .setSupportsconfig(true)
    .setPoliciesList(policies.map(describe));
  // Otherwise the engine fails on an `all` that has `namespaces` but no level.
  info.getInitialconfigMap().set("all", new proto.PolicyConfig().setEnforcementlevel(proto.EnforcementLevel.ADVISORY));
  return info;
}

function describe(policy: PackPolicy): proto.PolicyInfo {
  const { name, description, configSchema, remediationSteps = "", url = "", framework } = policy;
  const { POLICY_TYPE_RESOURCE, POLICY_TYPE_STACK } = proto.PolicyType;
  return new proto.PolicyInfo()
    .setName(name)
    .setDescription(description)
    .setPolicyType(policy.isStackPolicy ? POLICY_TYPE_STACK : POLICY_TYPE_RESOURCE)
    .setEnforcementlevel(proto.EnforcementLevel.ADVISORY)
    .setSeverity(severityOf(policy))
    .setConfigschema(new proto.PolicyConfigSchema().setProperties(structOf(configSchema?.properties ?? {})))
    .setRemediationSteps(remediationSteps)
    .setUrl(url)
    .setFramework(
      framework &&
        new proto.PolicyComplianceFramework()
          .setName(framework.name)
          .setVersion(framework.version)
          .setReference(framework.reference)
          .setSpecification(framework.specification),
    );
}
