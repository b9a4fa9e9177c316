import { causesOn } from "../../../tools/launcher/cluster/machine.ts";

test("an ordinary container is one cause, and hides no independent one", () => {
  const causes = causesOn({
    distributions: ["debian"],
    missingPrograms: [],
    failedProbes: ["overlayfs", ...["mount", "pid", "net", "ipc", "uts"].map((name) => `namespace-${name}`), "veth"],
    kernelOptions: undefined,
    cgroupControllers: [],
    canDelegateControllers: false,
    availableMemoryBytes: 2 ** 30,
    freeDiskBytes: 2 ** 40,
    hasFreeNetwork: true,
  });
  expect(causes.map(({ cause }) => cause)).toEqual([
    expect.stringContaining("container"),
    expect.stringContaining("memory"),
  ]);
});
