// The policies in a pack of somebody else, which the policy SDK serves.
import { PolicyPack } from "@pulumi/policy";
import { KubernetesPolicies } from "../bin/index.js";

const { policies, config } = new KubernetesPolicies();
new PolicyPack("acme", { policies }, config);
