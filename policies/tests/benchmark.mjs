// Measures the start-up time of the compiled pack, and its time and memory for large stacks, decoding included. Run it with
// `npm run bench`.
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { performance } from "node:perf_hooks";

const require = createRequire(import.meta.url);
const pack = join(import.meta.dirname, "..");

/** Workloads in namespaces of 100. Each has a policy that allows connections from the previous one and to the next. */
function stackOf(workloads) {
  const resources = [];
  const namespaceOf = (index) => `team-${Math.floor(index / 100)}`;
  for (let first = 0; first < workloads; first += 100) {
    const name = namespaceOf(first);
    const labels = {
      "pod-security.kubernetes.io/enforce": "restricted",
      "pod-security.kubernetes.io/enforce-version": "v1.34",
    };
    resources.push(of("core/v1:Namespace", { metadata: { name, labels } }));
    resources.push(policy(name, "default-deny", {}, { policyTypes: ["Ingress", "Egress"] }));
  }
  const named = (index) => ({
    podSelector: { matchLabels: { app: `app-${index}` } },
    namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespaceOf(index) } },
  });
  const ports = [{ port: 8080 }];
  for (let index = 0; index < workloads; index += 1) {
    const app = { app: `app-${index}` };
    const next = (index + 1) % workloads;
    const previous = (index + workloads - 1) % workloads;
    resources.push(statefulSet(namespaceOf(index), app));
    resources.push(
      policy(
        namespaceOf(index),
        app.app,
        { matchLabels: app },
        {
          ingress: [{ from: [named(previous)], ports }],
          egress: [
            { to: [named(next)], ports },
            {
              to: [
                {
                  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "kube-system" } },
                  podSelector: { matchLabels: { "k8s-app": "kube-dns" } },
                },
              ],
              ports: [{ port: 53, protocol: "UDP" }, { port: 53 }],
            },
          ],
          policyTypes: ["Ingress", "Egress"],
        },
      ),
    );
  }
  return resources;
}

function policy(namespace, name, podSelector, spec) {
  return of("networking.k8s.io/v1:NetworkPolicy", { metadata: { namespace, name }, spec: { podSelector, ...spec } });
}

function statefulSet(namespace, labels) {
  const container = (name) => ({
    name,
    image: "registry.example/app:1",
    ports: [{ containerPort: 8080, name: "http" }],
    env: Array.from({ length: 10 }, (_, index) => ({ name: `NAME_${index}`, value: "value" })),
    resources: { requests: { cpu: "1", memory: "1Gi" }, limits: { cpu: "1", memory: "1Gi" } },
    readinessProbe: { tcpSocket: { port: 8080 } },
    livenessProbe: { tcpSocket: { port: 8080 } },
    securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ["ALL"] } },
  });
  return of("apps/v1:StatefulSet", {
    metadata: { namespace, name: labels.app },
    spec: {
      replicas: 1,
      template: {
        metadata: { labels },
        spec: {
          automountServiceAccountToken: false,
          securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
          initContainers: [container("init")],
          containers: [container("app"), container("metrics")],
          volumes: [{ name: "scratch", emptyDir: {} }],
        },
      },
    },
  });
}

function of(type, props) {
  const urn = `urn:pulumi:bench::bench::kubernetes:${type}::${props.metadata.namespace ?? ""}-${props.metadata.name}`;
  return { type: `kubernetes:${type}`, name: props.metadata.name, urn, props };
}

/** Prints the engine's request for the stack, in parts: protobuf reads a concatenation as one message. */
function encode(workloads) {
  const { AnalyzerResource, AnalyzeStackRequest } = require("@pulumi/pulumi/proto/analyzer_pb");
  const { Struct } = require("google-protobuf/google/protobuf/struct_pb");
  for (const { type, name, urn, props } of stackOf(workloads)) {
    const resource = new AnalyzerResource()
      .setType(type)
      .setName(name)
      .setUrn(urn)
      .setProperties(Struct.fromJavaScript(props));
    process.stdout.write(new AnalyzeStackRequest().setResourcesList([resource]).serializeBinary());
  }
}

/** Analyzes each resource of the stack on standard input, then the stack, as a preview does. */
function evaluate() {
  const { Analyzer } = require("../bin/server/analyzer.js");
  const analyzer = new Analyzer(require("../bin/policies.js").packPolicies());
  require("../bin/server/young-generation.js").limitYoungGeneration();
  const stack = readFileSync(0);
  const reader = require("protobufjs/minimal").Reader.create(stack);
  const start = { wall: performance.now(), cpu: process.cpuUsage() };
  let found = 0;
  while (reader.pos < reader.len) found += analyzer.analyze(reader.skip().bytes()).getDiagnosticsList().length;
  found += analyzer.analyzeStack(stack).getDiagnosticsList().length;
  const { user, system } = process.cpuUsage(start.cpu);
  const peak = process.resourceUsage().maxRSS / 1024;
  return { wall: performance.now() - start.wall, cpu: (user + system) / 1000, peak, found };
}

function run(args, input) {
  const start = performance.now();
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: pack, input, maxBuffer: Infinity });
  if (stderr.length > 0) throw new Error(String(stderr));
  return { wall: performance.now() - start, stdout };
}

/** Encoding is the engine's work, so it has a process of its own. */
function measure(workloads) {
  const stack = run([import.meta.filename, "encode", String(workloads)]).stdout;
  return JSON.parse(run([import.meta.filename, "evaluate"], stack).stdout);
}

function bootTime(script) {
  const code = `console.log=()=>process.exit();${script}`;
  return Math.min(...Array.from({ length: 7 }, () => run(["-e", code]).wall));
}

const [mode, size] = process.argv.slice(2);
if (mode === "encode") encode(Number(size));
else if (mode === "evaluate") console.log(JSON.stringify(evaluate()));
else if (mode === "judging") console.log(JSON.stringify(measure(Number(size))));
else {
  const startup = bootTime('require("./bin/pack.js")') - bootTime("console.log()");
  console.log(`start-up: ${Math.round(startup)} ms more than plain Node (target: 800 ms)`);
  const times = new Map();
  for (const workloads of [500, 1000, 2000, 20_000]) {
    const { wall, cpu, peak, found } = measure(workloads);
    times.set(workloads, { wall, cpu });
    console.log(
      `${workloads} workloads and as many network policies: ${Math.round(wall)} ms (${Math.round(cpu)} ms CPU time), ` +
        `peak ${Math.round(peak)} MiB, ${found} violations (target for 2000: 2000 ms, 256 MiB)`,
    );
  }
  const growth = (time) => (times.get(20_000)[time] / times.get(2000)[time]).toFixed(1);
  console.log(`20000 take ${growth("wall")} times as long as 2000 (${growth("cpu")} times the CPU time; target: 12)`);
}
