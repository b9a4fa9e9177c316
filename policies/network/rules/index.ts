import type { NetworkRule } from "../rule.ts";
import { allowAll, allPorts } from "./allow-all.ts";
import { apiServer } from "./api-server.ts";
import { closedService, ingressBackend, scrapeTarget } from "./closed-backends.ts";
import { counterpart } from "./counterpart.ts";
import { dangling } from "./dangling.ts";
import { defaultDeny, isolation } from "./default-deny.ts";
import { dns } from "./dns.ts";
import { exposedService, webhook } from "./from-outside.ts";
import { hostNetwork } from "./host-network.ts";
import { podPorts } from "./pod-ports.ts";
import { selectorPitfall } from "./selector-pitfall.ts";
import { serviceClient } from "./service-client.ts";

export const networkRules: readonly NetworkRule[] = [
  defaultDeny,
  isolation,
  counterpart,
  podPorts,
  dangling,
  allowAll,
  allPorts,
  dns,
  selectorPitfall,
  hostNetwork,
  exposedService,
  webhook,
  apiServer,
  ingressBackend,
  scrapeTarget,
  serviceClient,
  closedService,
];
