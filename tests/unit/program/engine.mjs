// Loaded before a program: a stand-in for Pulumi's engine and providers. Prints what the program registers and says, as JSON.
import * as pulumi from "@pulumi/pulumi";

const registered = [];
const errors = new Set();
const warnings = [];
let kubeconfig;
let isComplete = false;
let isEnded = false;

await pulumi.runtime.setMocks(
  {
    newResource: ({ type, name, inputs }) => {
      registered.push(`${type} ${name}`);
      if (type === "pulumi:providers:kubernetes" && name === "cluster") kubeconfig = inputs.kubeconfig;
      return { id: name, state: { ...inputs, result: "generated" } };
    },
    call: ({ inputs }) => inputs,
  },
  "platform",
);
// The SDK's stand-in for the engine does not know these.
const answered = (_request, done) => done(null, {});
Object.assign(pulumi.runtime.getMonitor(), {
  registerResourceHook: answered,
  registerErrorHook: answered,
  // The engine deletes now what was not registered.
  signalAndWaitForShutdown: (_request, done) => {
    isComplete = true;
    done(null, {});
  },
});
Object.assign(pulumi.log, { warn: async (text) => void warnings.push(text) });

// One error rejects many promises.
const report = ({ message }) => errors.add(message);
process.on("uncaughtException", report);
process.on("unhandledRejection", report);
// As the Automation API ends a program, whatever was rejected. It waits for all registrations.
process.once("beforeExit", async () => {
  await pulumi.runtime.disconnect(true);
  isEnded = true;
});
process.on("exit", () =>
  console.log(JSON.stringify({ registered, kubeconfig, errors: [...errors], warnings, isComplete, isEnded })),
);
