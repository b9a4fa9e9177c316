/** Checks resources with the policy pack. It starts and calls the pack as Pulumi's engine does, so it needs no Pulumi CLI. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { createInterface } from "node:readline";
import type * as Grpc from "@grpc/grpc-js";
import services from "@pulumi/pulumi/proto/analyzer_grpc_pb.js";
import proto from "@pulumi/pulumi/proto/analyzer_pb.js";
import type * as Empty from "google-protobuf/google/protobuf/empty_pb.js";
import type * as Structs from "google-protobuf/google/protobuf/struct_pb.js";
import { isMapping, type Mapping } from "../../../components/settings/merge-patch.ts";
import { project } from "../pulumi/stack-files.ts";
import { checkout, isPackage } from "../versions.ts";
import type { Planned } from "./record.ts";

// The SDK's generated code accepts only the objects of its own copies of these libraries.
const ofSdk = createRequire(createRequire(import.meta.url).resolve("@pulumi/pulumi"));
const { credentials } = ofSdk("@grpc/grpc-js") as typeof Grpc;
const empty = ofSdk("google-protobuf/google/protobuf/empty_pb.js") as typeof Empty;
const { Struct } = ofSdk("google-protobuf/google/protobuf/struct_pb.js") as typeof Structs;

export interface Finding {
  readonly policy: string;
  readonly isMandatory: boolean;
  readonly message: string;
}

type Resource = Omit<Planned, "component">;

const folder = path.join(checkout, "policies");

const structOf = (value: Mapping) =>
  Struct.fromJavaScript(JSON.parse(JSON.stringify(value)) as Record<string, Structs.JavaScriptValue>);

const call = <T>(send: (done: (error: Error | null, response: T) => void) => unknown): Promise<T> =>
  new Promise((resolve, reject) => send((error, response) => (error ? reject(error) : resolve(response))));

/** The contents of mandatory.json. As in the engine, a policy without a level of its own gets that of `all`. */
function configuration(policies: readonly string[]): proto.ConfigureAnalyzerRequest {
  const file = JSON.parse(readFileSync(path.join(folder, "mandatory.json"), "utf8")) as Mapping;
  const given = isMapping(file["policies"]) ? file["policies"] : file;
  const entryOf = (name: string) =>
    (isMapping(given[name]) ? given[name] : { enforcementLevel: given[name] }) as { enforcementLevel?: string };
  const request = new proto.ConfigureAnalyzerRequest();
  for (const name of new Set([...policies, ...Object.keys(given)])) {
    const { enforcementLevel = entryOf("all").enforcementLevel ?? "advisory", ...settings } = entryOf(name);
    const level = enforcementLevel.toUpperCase() as keyof typeof proto.EnforcementLevel;
    if (!(level in proto.EnforcementLevel))
      throw new Error(
        `policies/mandatory.json has the unknown level "${enforcementLevel}". Use "mandatory" or "advisory"`,
      );
    const config = new proto.PolicyConfig().setEnforcementlevel(proto.EnforcementLevel[level]);
    request.getPolicyconfigMap().set(name, config.setProperties(structOf(settings)));
  }
  return request;
}

async function analyze(client: services.AnalyzerClient, stack: string, resources: readonly Resource[]) {
  const info = await call<proto.AnalyzerInfo>((done) => client.getAnalyzerInfo(new empty.Empty(), done));
  await call((done) => client.configure(configuration(info.getPoliciesList().map((each) => each.getName())), done));
  const root = { type: "pulumi:pulumi:Stack", name: `${project}-${stack}`, inputs: {} };
  const whole = new proto.AnalyzeStackRequest();
  const responses: proto.AnalyzeResponse[] = [];
  for (const { type, name, inputs } of [root, ...resources]) {
    const [single, properties] = [new proto.AnalyzeRequest(), structOf(inputs)];
    for (const message of [single, whole.addResources()]) {
      message.setType(type).setName(name).setUrn(`urn:pulumi:${stack}::${project}::${type}::${name}`);
      message.setProperties(properties).setOptions(new proto.AnalyzerResourceOptions());
    }
    responses.push(await call((done) => client.analyze(single, done)));
  }
  responses.push(await call((done) => client.analyzeStack(whole, done)));
  return responses.flatMap((response) => response.getDiagnosticsList());
}

/** An installed package has only the compiled pack. */
export async function compilePack(): Promise<void> {
  if (!isPackage) await (await import("../../../policies/build.mjs")).compile();
}

export async function findingsOf(stack: string, resources: readonly Resource[]): Promise<readonly Finding[]> {
  const pack = spawn(process.execPath, [path.join(folder, "bin", "pack.js")], { stdio: ["ignore", "pipe", "inherit"] });
  try {
    // The pack's first line is its port.
    for await (const port of createInterface({ input: pack.stdout })) {
      const options = { "grpc.enable_http_proxy": 0, "grpc.max_receive_message_length": -1 };
      const client = new services.AnalyzerClient(`127.0.0.1:${port}`, credentials.createInsecure(), options);
      const diagnostics = await analyze(client, stack, resources).finally(() => client.close());
      return diagnostics.map((each) => ({
        policy: each.getPolicyname(),
        isMandatory: each.getEnforcementlevel() !== proto.EnforcementLevel.ADVISORY,
        message: each.getMessage(),
      }));
    }
    throw new Error("The policy pack did not start, so nothing was checked. Its error is above.");
  } finally {
    pack.kill();
  }
}
