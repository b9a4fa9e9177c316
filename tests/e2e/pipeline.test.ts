/** The jobs of .gitlab-ci.yml for stack `staging`, each in a clean checkout and with the variables of its environment. */
import { existsSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { debianPackages } from "../support/debian.ts";
import { get, kubectl, list, type KubernetesObject } from "./support/kubernetes.ts";
import { session } from "./support/session.ts";
import { User } from "./support/user.ts";

const sources = {
  request: "CI_PIPELINE_SOURCE=merge_request_event CI_COMMIT_BRANCH=",
  push: "CI_PIPELINE_SOURCE=push CI_COMMIT_BRANCH=main",
  schedule: "CI_PIPELINE_SOURCE=schedule CI_COMMIT_BRANCH=main",
};
/** All logs and artifacts. */
const published: string[] = [];
let user: User;
let token: string;

const setting = (path: string, value: string) =>
  user.type("git checkout --quiet .", `pulumi config set --path 'bana-data-layer:${path}' ${value}`);

/** Only a job that updates can write the state. */
async function job(name: string, source: keyof typeof sources) {
  rmSync(join(user.folder, ".gitlab-ci-local"), { recursive: true, force: true });
  const runner = `gitlab-ci-local --force-shell-executor --shell-isolation --no-artifacts-to-source --no-color "${name}"`;
  const readOnly = name.startsWith("update") ? "" : "mount --bind -o ro ../.pulumi ../.pulumi && ";
  const { code, stdout, stderr } = await user.try(
    `unshare --mount sh -c '${readOnly}${runner} --variable CI_DEFAULT_BRANCH=main ${sources[source]}'`,
  );
  const [reports = ""] = globSync(join(user.folder, `.gitlab-ci-local/builds/${name.replace(" ", "*")}/reports`));
  const read = (file: string) => (existsSync(join(reports, file)) ? readFileSync(join(reports, file), "utf8") : "null");
  const [preview, changes, findings] = [read("preview.txt"), read("changes.json"), read("code-quality.json")];
  published.push(stdout, stderr, preview, changes, findings);
  return {
    code,
    log: stdout + stderr,
    preview,
    changes: JSON.parse(changes) as unknown,
    findings: JSON.parse(findings) as unknown,
  };
}

beforeAll(async () => {
  const { checkout } = session();
  const rsync = await debianPackages("rsync", "libpopt0");
  await kubectl(["apply", "--filename", join(checkout, "docs/preview-role.yaml")]);
  await kubectl(["create", "serviceaccount", "preview"]);
  const role = "--clusterrole=bana-data-layer-preview";
  await kubectl(["create", "clusterrolebinding", "preview", role, "--serviceaccount=default:preview"]);
  token = (await kubectl(["create", "token", "preview", "--duration=3h"])).trim();

  user = new User();
  await user.checkOut();
  user.copySettings("staging");
  const home = join(user.folder, "..");
  const files = {
    "preview/staging": `${home}/preview`,
    staging: `${home}/kubeconfig`,
    // Another path than the update's, as on another runner.
    "drift/staging": `${home}/drift`,
  };
  const variables = { KUBECONFIG: { values: files }, PULUMI_BACKEND_URL: user.backend.replaceAll("'", "") };
  writeFileSync(join(home, "variables.yml"), JSON.stringify(variables));
  await user.type(
    `export PATH=$PATH:${rsync}/usr/bin LD_LIBRARY_PATH=$(echo ${rsync}/usr/lib/*-linux-gnu) GCL_HOME=${home}`,
    "export GCL_VARIABLES_FILE=../variables.yml GCL_IGNORE_PREDEFINED_VARS=CI_PIPELINE_SOURCE,CI_COMMIT_BRANCH,CI_DEFAULT_BRANCH",
    `mkdir ../bin && echo 'exec ${process.execPath} ${checkout}/node_modules/.bin/gitlab-ci-local "$@"' >../bin/gitlab-ci-local`,
    "chmod +x ../bin/gitlab-ci-local && export PATH=$PATH:$PWD/../bin",
    "cp ../kubeconfig ../preview && cp ../kubeconfig ../drift",
    `KUBECONFIG=../preview kubectl config set-credentials preview --token ${token}`,
    "KUBECONFIG=../preview kubectl config set-context --current --user preview",
    `pulumi login ${user.backend}`,
    "pulumi stack init staging",
    "git init --quiet --initial-branch main && git add . && git -c user.name=test -c user.email=test@example.com commit --quiet -m test",
  );
});
afterAll(() => user.remove());

const green = (result: { code: number | null; log: string }) => expect(result.code === 0 ? "" : result.log).toBe("");

test("a push to main deploys the layer", async () => {
  const result = await job("update staging", "push");
  green(result);
  expect(result.log).toContain("kubernetes-policies@");
  expect(await kubectl(["get", "statefulsets", "--namespace=nx-broker", "--output=name"])).toContain("nx-kafka");
});

test("a request with a harmless change passes, and has its preview, its counts and only an advisory", async () => {
  await setting("pgbouncer.queryWaitTimeout", "77");
  const result = await job("preview staging", "request");
  green(result);
  expect(result.preview).toMatch(/query_wait_timeout/);
  expect(result.preview).not.toContain("may not");
  expect(result).toMatchObject({ changes: { update: expect.any(Number) as unknown } });
  expect(result.findings).toEqual([expect.objectContaining({ check_name: "network/elsewhere", severity: "minor" })]);
  expect(result.changes).not.toEqual({ create: 0, update: 0, delete: 0 });
});

test("a violation fails a request, is in its Code Quality report, and is not deployed from main", async () => {
  const redis = { namespace: "nx-broker", name: "nx-redis" };
  const { generation } = (await get("statefulset", redis)).metadata;
  // The settings refuse what the pack would, so this changes the program.
  await user.type(
    "git checkout --quiet .",
    "sed -i '/readOnlyRootFilesystem/s/true/false/' components/kubernetes/objects/pod.ts",
  );
  const { code, findings } = await job("preview staging", "request");
  expect(code).not.toBe(0);
  expect(findings).toContainEqual(
    expect.objectContaining({ check_name: "read-only-root-filesystem", severity: "blocker" }),
  );
  const update = await job("update staging", "push");
  expect(update.code).not.toBe(0);
  expect(update.log).toContain("read-only-root-filesystem");
  expect((await get("statefulset", redis)).metadata.generation).toBe(generation);
});

test("a refused setting fails a request with its fix, and leaves no report that would look clean", async () => {
  await setting("kafka.storage", "2Gb");
  const { code, preview, findings } = await job("preview staging", "request");
  expect(code).not.toBe(0);
  expect(preview).toContain("kafka.storage 2Gi");
  expect(findings).toBeNull();
});

test("the schedule passes until somebody changes the cluster, also with a change that awaits its update", async () => {
  await setting("pgbouncer.queryWaitTimeout", "78");
  green(await job("drift staging", "schedule"));
  await kubectl([
    "label",
    "--overwrite",
    "--namespace=nx-persistent",
    "service/nx-pgbouncer",
    "app.kubernetes.io/managed-by=hand",
  ]);
  const { code, log } = await job("drift staging", "schedule");
  expect(code).not.toBe(0);
  expect(log).toContain("nx-pgbouncer");
  expect(log).toContain(`git checkout ${(await user.type("git rev-parse HEAD")).trim()}`);
});

test("no log or artifact has a password or a token", async () => {
  const secrets = await list<KubernetesObject & { data?: Record<string, string> }>("secrets");
  const passwords = secrets.flatMap(({ data = {} }) =>
    Object.entries(data).flatMap(([key, value]) => (/password|api_key/i.test(key) ? [value, atob(value)] : [])),
  );
  expect(passwords.length).toBeGreaterThan(16);
  const passphrase = (await user.type('echo "$PULUMI_CONFIG_PASSPHRASE"')).trim();
  expect([...passwords, token, passphrase].filter((secret) => published.some((text) => text.includes(secret)))).toEqual(
    [],
  );
});
