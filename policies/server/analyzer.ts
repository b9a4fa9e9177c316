import type { ReportViolation } from "@pulumi/policy";
import * as proto from "@pulumi/pulumi/proto/analyzer_pb";
import type { PackPolicy } from "../crossguard/policy.ts";
import type { Violation } from "../crossguard/send.ts";
import { namespacesOfAll, readAll, rejectUnknownPolicies } from "../crossguard/settings.ts";
import { infoOf, severityOf, structOf } from "./info.ts";
import { decodeResource, decodeStack } from "./requests.ts";

const { ADVISORY, MANDATORY, DISABLED, REMEDIATE } = proto.EnforcementLevel;

interface Enabled {
  readonly policy: PackPolicy;
  readonly level: proto.EnforcementLevel;
  readonly getConfig: <T>() => T;
}

/** Runs policies on the engine's requests, each of which it decodes once. */
export class Analyzer {
  readonly info: proto.AnalyzerInfo;
  private readonly policies: readonly PackPolicy[];
  private enabled: readonly Enabled[] = [];

  constructor(policies: readonly PackPolicy[]) {
    this.policies = policies;
    this.info = infoOf(policies);
    this.configure(new proto.ConfigureAnalyzerRequest());
  }

  /** The engine has already applied the level of `all` to each policy, but not its `namespaces`. */
  configure(request: proto.ConfigureAnalyzerRequest): void {
    const configs = request.getPolicyconfigMap();
    rejectUnknownPolicies([...configs.keys()], this.policies);
    const all = configs.get("all");
    const namespaces = readAll(all?.getProperties()?.toJavaScript() ?? {});
    const isOptIn = namespaces !== undefined && all?.getEnforcementlevel() === DISABLED;
    this.enabled = this.policies.flatMap((policy) => {
      const config = configs.get(policy.name);
      const given = config?.getEnforcementlevel() ?? ADVISORY;
      const [level, ofAll] =
        isOptIn && given === DISABLED ? [ADVISORY, { "*": "disabled", ...namespaces }] : [given, namespaces];
      const settings = { ...config?.getProperties()?.toJavaScript(), [namespacesOfAll]: ofAll };
      return level === DISABLED ? [] : [{ policy, level, getConfig: <T>() => settings as T }];
    });
  }

  analyze(request: Buffer): proto.AnalyzeResponse {
    const resource = decodeResource(request);
    return this.collect(({ policy, getConfig }, report) =>
      policy.validateResource?.({ getConfig, ...resource }, report),
    );
  }

  analyzeStack(request: Buffer): proto.AnalyzeResponse {
    const resources = decodeStack(request);
    return this.collect(({ policy, getConfig }, report) => policy.validateStack?.({ resources, getConfig }, report));
  }

  remediate(request: Buffer): proto.RemediateResponse {
    const response = new proto.RemediateResponse();
    const remediating = this.enabled.filter(({ level }) => level === REMEDIATE);
    if (remediating.length === 0) return response;
    const resource = decodeResource(request);
    for (const { policy, getConfig } of remediating) {
      const changed = policy.remediateResource?.({ getConfig, ...resource });
      if (changed !== undefined)
        response.addRemediations(this.from(policy, new proto.Remediation()).setProperties(structOf(changed)));
    }
    return response;
  }

  private collect(validate: (enabled: Enabled, report: ReportViolation) => void): proto.AnalyzeResponse {
    const response = new proto.AnalyzeResponse();
    for (const enabled of this.enabled) {
      const { policy, level } = enabled;
      validate(enabled, (given: string | Violation, urn = "") => {
        const violation: Violation = typeof given === "string" ? { message: `${policy.description}\n${given}` } : given;
        const isAdvisory = violation.enforcementLevel ? violation.enforcementLevel === "advisory" : level === ADVISORY;
        response.addDiagnostics(
          this.from(policy, new proto.AnalyzeDiagnostic())
            .setMessage(violation.message)
            .setUrn(urn)
            .setSeverity(severityOf(policy))
            .setEnforcementlevel(isAdvisory ? ADVISORY : MANDATORY),
        );
      });
    }
    return response;
  }

  private from<T extends proto.AnalyzeDiagnostic | proto.Remediation>(policy: PackPolicy, message: T): T {
    message.setPolicyname(policy.name);
    message.setDescription(policy.description);
    message.setPolicypackname(this.info.getName());
    message.setPolicypackversion(this.info.getVersion());
    return message;
  }
}
