/**
 * Serves policies over Pulumi's analyzer protocol. The SDK's `PolicyPack` can run them too, but it ignores misspelt
 * policies in the configuration, loads all of Pulumi's SDK, and decodes every resource again for each policy.
 */
import { Server, ServerCredentials, type handleUnaryCall } from "@grpc/grpc-js";
import { AnalyzerService } from "@pulumi/pulumi/proto/analyzer_grpc_pb";
import { AnalyzerStackConfigureResponse, type ConfigureAnalyzerRequest } from "@pulumi/pulumi/proto/analyzer_pb";
import { PluginInfo } from "@pulumi/pulumi/proto/plugin_pb";
import type { PackPolicy } from "../crossguard/policy.ts";
import { Analyzer } from "./analyzer.ts";

/** Prints the port, which the engine waits for. Other methods of the protocol are optional, and answer UNIMPLEMENTED. */
export function serve(policies: readonly PackPolicy[]): void {
  const analyzer = new Analyzer(policies);
  const undecoded = { requestDeserialize: (bytes: Buffer) => bytes };
  const service = {
    ...AnalyzerService,
    analyze: { ...AnalyzerService.analyze, ...undecoded },
    analyzeStack: { ...AnalyzerService.analyzeStack, ...undecoded },
    remediate: { ...AnalyzerService.remediate, ...undecoded },
    // The generated code accepts only the `Empty` of its own copy of google-protobuf.
    configure: { ...AnalyzerService.configure, responseSerialize: () => Buffer.alloc(0) },
  };
  const server = new Server({ "grpc.max_receive_message_length": 400 * 2 ** 20, "grpc.enable_channelz": 0 });
  server.addService(service, {
    getAnalyzerInfo: unary(() => analyzer.info),
    getPluginInfo: unary(() => new PluginInfo().setVersion(analyzer.info.getVersion())),
    configureStack: unary(() => new AnalyzerStackConfigureResponse()),
    configure: unary((request: ConfigureAnalyzerRequest) => analyzer.configure(request)),
    analyze: unary((request: Buffer) => analyzer.analyze(request)),
    analyzeStack: unary((request: Buffer) => analyzer.analyzeStack(request)),
    remediate: unary((request: Buffer) => analyzer.remediate(request)),
  });
  server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, port) => {
    if (error !== null) throw error;
    console.log(String(port));
  });
}

/** An error fails the call, and with it the preview or update. */
function unary<Request, Response>(answer: (request: Request) => Response): handleUnaryCall<Request, Response> {
  return ({ request }, respond) => {
    try {
      respond(null, answer(request));
    } catch (error) {
      respond(error as Error);
    }
  };
}
