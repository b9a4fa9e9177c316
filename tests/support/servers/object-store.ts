import { expect } from "@jest/globals";
import { execFile, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { rcloneEnvironment } from "../../../components/stores/common/object-store/rclone.ts";
import { backupStore } from "../../../components/settings/index.ts";
import { settingsSchema } from "../../../components/settings/schema.ts";
import { eventually } from "../eventually.ts";
import type { CommandResult } from "./server.ts";
import { rcloneFolder, s3Server } from "./store-programs.ts";

const component = path.resolve(import.meta.dirname, "../../../components/stores/common/object-store");
const bucket = "backups";

/** A login of the store. */
interface Login {
  readonly access: string;
  readonly secret: string;
}

const owner: Login = { access: "owner", secret: "owner-secret" };

/** An S3 server on this machine, and the scripts that copy backups to and from it. */
export class ObjectStore {
  readonly #folder = mkdtempSync(path.join(tmpdir(), "bana-object-store-"));
  readonly #port: number;
  #programs = { rclone: "", server: "" };
  #server: ChildProcess | undefined;
  #login = owner;

  constructor(port = 27070) {
    this.#port = port;
    for (const name of ["data", "versions", "accounts", "backup"]) mkdirSync(this.path(name));
    cpSync(component, this.path("scripts"), { recursive: true });
  }

  path(name: string): string {
    return path.join(this.#folder, name);
  }

  get endpoint(): string {
    return `http://127.0.0.1:${String(this.#port)}`;
  }

  async start(options: { readonly isVersioned?: boolean } = {}): Promise<void> {
    this.#programs = { rclone: await rcloneFolder(), server: await s3Server() };
    const versions = options.isVersioned === true ? ["--versioning-dir", this.path("versions")] : [];
    this.#server = spawn(
      this.#programs.server,
      [
        ...["--port", `127.0.0.1:${String(this.#port)}`, "--access", owner.access, "--secret", owner.secret],
        ...["--iam-dir", this.path("accounts"), "posix", ...versions, this.path("data")],
      ],
      { stdio: "ignore" },
    );
    const create = ["mkdir", `store,no_check_bucket=false:${bucket}`];
    await eventually(async () => expect(await this.rclone(...create)).toMatchObject({ code: 0 }), { interval: 0.1 });
    if (options.isVersioned === true) await this.rclone("backend", "versioning", `store:${bucket}`, "Enabled");
  }

  /** From now on, the scripts have a login with these rights only. */
  async restrict(...actions: readonly string[]): Promise<void> {
    const login = { access: "backups", secret: "backups-secret" };
    const admin = ["admin", "--access", owner.access, "--secret", owner.secret, "--endpoint-url", this.endpoint];
    const user = ["create-user", "--access", login.access, "--secret", login.secret, "--role", "user"];
    await promisify(execFile)(this.#programs.server, [...admin, ...user]);
    const resources = [`arn:aws:s3:::${bucket}`, `arn:aws:s3:::${bucket}/*`];
    const statement = { Effect: "Allow", Principal: [login.access], Action: actions, Resource: resources };
    const policy = JSON.stringify({ Version: "2012-10-17", Statement: [statement] });
    await this.#configure("policy", policy);
    this.#login = login;
  }

  /** Object Lock for a versioned bucket: nobody can delete a version for a day. */
  async lock(): Promise<void> {
    const rule = "<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule>";
    await this.#configure(
      "object-lock",
      `<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>${rule}</ObjectLockConfiguration>`,
    );
  }

  async #configure(part: string, body: string): Promise<void> {
    await promisify(execFile)("curl", [
      ...["--silent", "--show-error", "--fail-with-body", "--request", "PUT", "--data-binary", body],
      ...["--aws-sigv4", "aws:amz:us-east-1:s3", "--user", `${owner.access}:${owner.secret}`],
      ...["--header", `x-amz-content-sha256: ${createHash("sha256").update(body).digest("hex")}`],
      ...["--header", `content-md5: ${createHash("md5").update(body).digest("base64")}`],
      `${this.endpoint}/${bucket}?${part}=`,
    ]);
  }

  /** The environment of a container that copies backups. */
  environment(): NodeJS.ProcessEnv {
    const settings = settingsSchema.parse({
      cluster: { context: "any" },
      objectStore: { bucket, endpoint: this.endpoint, region: "us-east-1", credentials: { secret: "login" } },
      postgresql: { implementation: "cloudnative-pg" },
    });
    const store = backupStore(settings);
    if (store === undefined) throw new Error("the settings have no object store");
    const values = Object.entries(rcloneEnvironment(store, "login")).filter(([, value]) => typeof value === "string");
    return {
      PATH: `${this.#programs.rclone}:${process.env["PATH"] ?? ""}`,
      ...(Object.fromEntries(values) as Readonly<Record<string, string>>),
      RCLONE_CONFIG_STORE_ACCESS_KEY_ID: this.#login.access,
      RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY: this.#login.secret,
      DIRECTORY: `${bucket}/redis`,
      BACKUP: this.path("backup"),
      RESULT: this.path("result"),
    };
  }

  async rclone(...args: readonly string[]): Promise<CommandResult> {
    return this.#run("rclone", args);
  }

  /** Runs one of the scripts. */
  async script(name: string, variables: NodeJS.ProcessEnv = {}): Promise<CommandResult> {
    return this.#run("sh", [path.join(this.path("scripts"), name)], variables);
  }

  async #run(command: string, args: readonly string[], variables: NodeJS.ProcessEnv = {}): Promise<CommandResult> {
    const env = { ...this.environment(), ...variables };
    return new Promise((resolve) => {
      execFile(command, args, { env }, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : Number(error.code ?? 1), output: stdout + stderr }),
      );
    });
  }

  /** Makes a backup of one file, and returns the message that its pod leaves. */
  async backUp(
    content: string,
    variables: NodeJS.ProcessEnv = {},
  ): Promise<CommandResult & { readonly result: string }> {
    writeFileSync(path.join(this.path("backup"), "file"), content);
    const digest = createHash("sha256").update(content).digest("hex");
    writeFileSync(path.join(this.path("backup"), "SHA256SUMS"), `${digest}  ./file\n`);
    const ended = await this.script("upload.sh", { RETENTION: "30", ...variables });
    if (ended.code !== 0) throw new Error(ended.output);
    return { ...ended, result: readFileSync(this.path("result"), "utf8") };
  }

  /** Puts an object into a backup's folder. */
  async put(name: string, content: string): Promise<void> {
    writeFileSync(this.path("object"), content);
    const copy = ["copyto", this.path("object"), `store:${bucket}/redis/${name}`];
    expect(await this.rclone(...copy)).toMatchObject({ code: 0 });
  }

  /** Puts a backup into the store as upload.sh did it at some time. */
  async add(name: string, content: string): Promise<void> {
    const digest = createHash("sha256").update(content).digest("hex");
    await this.put(`${name}/file`, content);
    await this.put(`${name}/SHA256SUMS`, `${digest}  ./file\n`);
    await this.put(`${name}/complete`, name);
  }

  /** The objects of the backups; with `--s3-versions` all versions. */
  async objects(...options: readonly string[]): Promise<readonly string[]> {
    const { output } = await this.rclone("lsf", "--recursive", "--files-only", ...options, `store:${bucket}/redis/`);
    return output.split("\n").filter((line) => line !== "");
  }

  async remove(): Promise<void> {
    if (this.#server !== undefined) {
      const ended = once(this.#server, "exit");
      this.#server.kill();
      await ended;
    }
    rmSync(this.#folder, { recursive: true });
  }
}
