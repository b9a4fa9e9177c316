/** What no local runner can show of the pipelines. `tests/e2e/pipeline.test.ts` runs GitLab's jobs. */
import { afterAll, expect, test } from "@jest/globals";
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parse } from "yaml";

const inCheckout = (file: string) => path.join(import.meta.dirname, "../..", file);
const folder = mkdtempSync(path.join(tmpdir(), "bana-pipelines-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("GitLab's file passes its schema, and updates a stack one at a time, after the tests and its preview, production by hand", () => {
  copyFileSync(inCheckout(".gitlab-ci.yml"), path.join(folder, ".gitlab-ci.yml"));
  const program = inCheckout("node_modules/.bin/gitlab-ci-local");
  const options = { cwd: folder, encoding: "utf8", stdio: "pipe", env: { ...process.env, GCL_HOME: folder } } as const;
  // It validates the schema only when it lists or runs jobs.
  expect(spawnSync(process.execPath, [program, "--list"], options)).toMatchObject({
    status: 0,
    stderr: expect.stringContaining("json schema validated"),
  });
  const jobs = parse(execFileSync(process.execPath, [program, "--preview"], options)) as Record<string, unknown>;
  const update = (STACK: string, ...needs: string[]) => ({
    variables: { STACK },
    resource_group: "$STACK",
    interruptible: false,
    environment: { name: "$STACK" },
    needs: ["test", `preview ${STACK}`, ...needs].map((job) => ({ job })),
  });
  expect(jobs).toMatchObject({
    "update staging": update("staging"),
    "update production": { ...update("production", "update staging"), when: "manual", allow_failure: false },
    "preview production": { variables: { STACK: "production" }, environment: { name: "preview/$STACK" } },
    "drift production": { variables: { STACK: "production" }, environment: { name: "drift/$STACK" } },
  });
  // Credentials are scoped to environments.
  for (const job of ["test", "render staging", "render production"]) {
    expect(jobs[job]).toMatchObject({
      script: [expect.stringMatching(job === "test" ? /^npm test$/ : /^npm run render /)],
    });
    expect(jobs[job]).not.toHaveProperty("environment");
  }
}, 60_000);

test.each(["preview", "up", "drift"])("GitHub's job %s runs the same script, and Pulumi in no other way", (job) => {
  const { jobs } = parse(readFileSync(inCheckout(".github/workflows/pulumi.yaml"), "utf8")) as {
    jobs: Record<string, { steps: readonly { run?: string; uses?: string }[] }>;
  };
  const steps = jobs[job]?.steps.map(({ run, uses }) => run ?? uses ?? "");
  expect(steps?.filter((step) => /stack\.sh|pulumi/.test(step))).toEqual([`tools/ci/stack.sh ${job} "$STACK"`]);
});

test.each([
  ["", "POST issues/7/comments"],
  ["31", "PATCH issues/comments/31"],
])("with the former comment %j, a long preview is posted as code by %s", (id, request) => {
  mkdirSync(path.join(folder, "reports"), { recursive: true });
  writeFileSync(path.join(folder, "reports/preview.txt"), `${"@everyone ```\n".repeat(9000)}Resources:\n`);
  writeFileSync(path.join(folder, "gh"), `#!/bin/sh\n[ "$2" = --paginate ] && echo ${id} || echo "$4 $5"\n`, {
    mode: 0o755,
  });
  const env = { PATH: `${folder}:${process.env["PATH"]}`, ISSUES: "issues", REQUEST: "7", TITLE: "Preview:" };
  expect(execFileSync(inCheckout("tools/ci/github-comment.sh"), { cwd: folder, env, encoding: "utf8" })).toBe(
    `${request}\n`,
  );
  const comment = readFileSync(path.join(folder, "reports/comment.md"), "utf8");
  expect(comment.match(/^\S.*/gm)).toEqual(["Preview:"]);
  expect(comment).toMatch(/Resources:\n$/);
  expect(comment.length).toBeLessThan(65_536);
});
