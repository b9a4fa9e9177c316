import type { Result } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { kubectl } from "../support/kubernetes.ts";
import { tryLaunch } from "../support/launcher.ts";
import { configure, copyOfConfiguration, tryPulumi, unset } from "../support/stack.ts";

const otherHash = "0".repeat(64);

const textOf = ({ stdout, stderr }: Result): string => stdout + stderr;

test("a manifest with another SHA-256 ends the preview, which names both", async () => {
  const copy = copyOfConfiguration("other-hash");
  await configure("operators.cloudNativePg.sha256", otherHash, copy);
  const result = await tryPulumi(["preview"], copy);
  expect(result.code).not.toBe(0);
  expect(textOf(result)).toMatch(new RegExp(`its SHA-256 is [0-9a-f]{64}, expected ${otherHash}`));
});

test("operators that objects need are not removed: the preview ends and names the objects", async () => {
  const copy = copyOfConfiguration("existing-operators");
  for (const operator of ["cloudNativePg", "barmanCloud"]) {
    await unset(`operators.${operator}.manifest`, copy);
    await configure(`operators.${operator}.mode`, "existing", copy);
  }
  const result = await tryPulumi(["preview"], copy);
  expect(result.code).not.toBe(0);
  expect(textOf(result)).toMatch(
    /cnpg-controller-manager cannot be deleted while .* Cluster nx-persistent\/nx-postgresql,/,
  );
});

describe("without a pod of the Barman Cloud plugin", () => {
  const plugin = ["deployment/barman-cloud", "--namespace", "cnpg-system"];
  const status = async (): Promise<string> => (await tryLaunch(["status"])).stdout;

  beforeAll(async () => {
    await kubectl(["scale", ...plugin, "--replicas=0"]);
  });
  afterAll(async () => {
    await kubectl(["scale", ...plugin, "--replicas=2"]);
    await kubectl(["rollout", "status", ...plugin, "--timeout=180s"]);
  });

  test("status says that there is no failover, until it is back", async () => {
    await eventually(async () => {
      expect(await status()).toContain("no failover: CloudNativePG replaces no server of PostgreSQL");
    });
    await kubectl(["scale", ...plugin, "--replicas=2"]);
    await eventually(
      async () => {
        expect(await status()).not.toContain("no failover");
      },
      { timeout: 180 },
    );
  });
});
