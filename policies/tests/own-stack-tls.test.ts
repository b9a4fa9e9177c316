import { testOwnStack } from "./own-stack.ts";

testOwnStack("local", { cluster: { clientPorts: "authenticated" }, tls: { mode: "required" } });
