/** Tools that have applied the objects of a layer, and would undo its takeover. */
import type { LiveObject } from "../../kubernetes/client/api.ts";

/** A label or annotation, and whom to switch off if an object has it. */
const traces: Readonly<Record<string, (value: string) => string>> = {
  "kustomize.toolkit.fluxcd.io/name": (name) => `Flux's Kustomization ${name}: set prune to false, then delete it`,
  "helm.toolkit.fluxcd.io/name": (name) => `Flux's HelmRelease ${name}: suspend it, and never let it uninstall`,
  "argocd.argoproj.io/tracking-id": (id) => argoApplication(id.replace(/:.*/, "")),
  "argocd.argoproj.io/instance": (name) => argoApplication(name),
  "meta.helm.sh/release-name": (name) => `Helm's release ${name}: never upgrade, roll back or uninstall it`,
  "kubectl.kubernetes.io/last-applied-configuration": () => "whatever runs `kubectl apply` with the old manifests",
};

const argoApplication = (name: string) => `Argo CD's application ${name}: delete it with --cascade=false`;

/** Says whom to switch off; undefined if no object tells of anybody. Traces stay when their tool is gone, so it refuses nothing. */
export function warningOfFormerTools(objects: readonly LiveObject[]): string | undefined {
  const tools = objects.flatMap(({ metadata: { labels, annotations } }) =>
    Object.entries({ ...labels, ...annotations }).flatMap(([key, value]) => traces[key]?.(value) ?? []),
  );
  if (tools.length === 0) return undefined;
  return [
    "If the old manifests are applied again after the takeover, all stores become unreachable; if they are pruned, data is " +
      "deleted. Switch off first:",
    ...new Set(tools),
  ].join("\n  - ");
}
