import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { devNull } from "node:os";
import { join } from "node:path";

const server = `const server = net.createServer().listen(0, "127.0.0.1", () => console.log("" + server.address().port))`;

/** Runs a step whose command has started a server. */
const runner = `
  import { interruption, run } from ${JSON.stringify(join(import.meta.dirname, "../../runner/step.ts"))};
  process.on("SIGINT", () => interruption.abort());
  const args = ["-c", '"$0" --eval "$1" & wait', process.execPath, ${JSON.stringify(server)}];
  await run("sh", args, { cwd: ".", log: "${devNull}", echo: true }).catch(() => undefined);`;

test.each(["SIGINT", "SIGKILL"] as const)("a runner that gets %s leaves no server of its tests", async (signal) => {
  const child = spawn(process.execPath, ["--input-type=module", "--eval", runner]);
  const [port] = (await once(child.stdout, "data")) as [Buffer];
  const socket = connect(Number(String(port)), "127.0.0.1").resume();
  await once(socket, "connect");
  child.kill(signal);
  await new Promise((resolve) => socket.on("error", resolve).on("close", resolve));
  await expect(once(connect(Number(String(port)), "127.0.0.1"), "data")).rejects.toThrow(/ECONNREFUSED|ECONNRESET/);
});
