import { title } from "../../kubernetes/objects.ts";
import type { NetworkRule } from "../rule.ts";

export const hostNetwork: NetworkRule = {
  id: "host-network",
  why: "Network policies do not apply to pods on the node's network.",
  fix: "remove hostNetwork",
  *find(model) {
    const workloads = model.workloads.filter((pods) => pods.hostNetwork === "yes").map(({ subject }) => subject);
    const others = [...model.controllers].flatMap(([subject, pods]) =>
      pods.hostNetwork === "yes" && subject.namespace !== undefined && !workloads.includes(subject) ? [subject] : [],
    );
    for (const subject of [...workloads, ...others]) {
      yield {
        subject,
        message: `${title({ partial: false, ...subject })} sets hostNetwork, so no NetworkPolicy applies to its pods.`,
      };
    }
  },
};
