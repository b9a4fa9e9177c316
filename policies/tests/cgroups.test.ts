import { containerWith, just, podWith, usePack } from "./checking.ts";
import { restrictedContainer } from "./support.ts";

const { verdicts } = usePack();
const mounting = (mountMode: string) => containerWith({ cgroupOptions: { mountMode } });
const sharing = (hostCgroupNamespace: boolean) => ({ ...restrictedContainer, hostCgroupNamespace });

test.each([
  ["cgroupOptions", mounting("ReadWrite"), mounting("ReadOnly")],
  ["hostCgroupNamespace", sharing(true), sharing(false)],
])("%s is advisory in every version, unless it is set by name", async (control, bad, fixed) => {
  const check = (container: object, settings = {}) =>
    verdicts([podWith({ containers: [container] })], just("pod-security", settings));
  expect(await check(bad, { version: "v1.25" })).toEqual([`advisory ${control}`]);
  expect(await check(bad, { controls: { [control]: "mandatory" } })).toEqual([`mandatory ${control}`]);
  expect(await check(fixed)).toEqual([]);
});
