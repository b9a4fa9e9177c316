import { runAutomation } from "./run-automation.ts";

// The first run may build Pulumi.
test("the real engine checks the watchdog when it changes or was unready, and a warning fails no update", async () => {
  const idle = { hasChecked: false, changes: [] };
  expect(await runAutomation("watchdog-program.ts")).toEqual({
    first: { hasChecked: true, changes: ["create"] },
    unchanged: idle,
    unlisted: idle,
    unreadyPreview: idle,
    unready: { hasChecked: true, changes: ["update"] },
    changed: { hasChecked: true, changes: ["update"] },
    formerVersion: { hasChecked: false, changes: ["delete"] },
  });
}, 3_600_000);
