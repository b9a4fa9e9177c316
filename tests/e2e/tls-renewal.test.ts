/** A layer of release 0.5.0 at `required` gets new certificates, also from machines whose clocks are ahead. */
import { attempt } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { launch, tryLaunch } from "./support/launcher.ts";
import { configureWriters, Writers } from "./support/nodes/writers.ts";
import { primary, sql } from "./support/postgresql.ts";
import { deployRelease } from "./support/release.ts";
import { configure, planned, unset } from "./support/stack.ts";
import { killedUp, publishedCa, up, upCommand } from "./support/tls/checks.ts";

const writers = new Writers((statements) => sql(primary, statements));
const status = async () => (await tryLaunch(["status"])).stdout;
let ca: string;

beforeAll(async () => {
  await configureWriters();
  // The release requires TLS only with these ports, and does not know `cluster.disposable`.
  await configure("cluster.clientPorts", "authenticated");
  await unset("cluster.disposable");
  await configure("tls.mode", "required");
  await deployRelease("6c663992");
  await configure("cluster.disposable", "true");
  await writers.start();
  ca = await publishedCa();
});
afterAll(() => writers.remove());

async function expectWhole(): Promise<void> {
  expect(await publishedCa()).toBe(ca);
  expect(await writers.losses()).toEqual([]);
  expect(await planned()).toEqual([]);
  expect(await eventually(() => launch(["status"]), { timeout: 240 })).toMatch(/^tls +required/m);
}

test("a machine that is two days ahead changes nothing, and names the clock", async () => {
  const [command, args, { cwd, env }] = upCommand(-2, "--skip-preview");
  const { code, stdout } = await attempt(command, args, { cwd, env: { ...env, CHECKS_CLOCK: "1" } });
  expect(stdout).toContain("The clock of this machine says");
  expect(stdout).not.toMatch(/\d+ (created|updated|deleted|replaced)/);
  expect(code).not.toBe(0);
});

test("one update from a machine that is seven hours ahead adds the missing names under running applications", async () => {
  expect(await status()).toContain("the certificate of nx-postgresql-replica-0 is not for nx-postgresql-replica-0.");
  expect(await up(-7 / 24)).toContain("lack names of their Services or pods");
  await expectWhole();
});

test("status names servers whose certificates are not yet valid, and one update heals them", async () => {
  await configure("tls.keyVersion", "2");
  await killedUp(-3, async () => {
    const printed = await status();
    expect(printed).toMatch(/^store +failing +Typesense.*the certificate of nx-typesense-0 is not valid before/ms);
    expect(printed).toMatch(/^tls +invalid.*nx-postgresql-replica-0/m);
  });
  expect(await up()).toMatch(/not valid before.*restarts all servers at once/);
  // Node's clients may have crashed at a broken handshake meanwhile.
  await writers.restart();
  await expectWhole();
});
