import { beforeEach, describe, expect, test } from "@jest/globals";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { statusOf } from "./connect-worker.ts";
import { config, configuration, connector, folder, restart, run, running, status, worker } from "./debezium-pod.ts";

const unknown = '{"error_code":404,"message":"No status found for connector nx-debezium"}';

describe("the registration", () => {
  const failed = [200, statusOf("RUNNING", "FAILED")] as const;
  const done = { code: 0, output: "the connector nx-debezium runs\n" };

  test.each([
    ["creates the connector", 201],
    ["updates its configuration", 200],
  ])("%s", async (_, answer) => {
    worker.answer(config, [answer]);
    worker.answer(status, running);
    expect(await run("register.sh")).toEqual(done);
    const given = worker.requests
      .filter(({ request }) => request === config)
      .map(({ body }) => JSON.parse(body) as unknown);
    expect(given).toEqual([configuration]);
  });

  describe("after a move of the database to other servers", () => {
    const [stop, reset, resume] = [`PUT ${connector}/stop`, `DELETE ${connector}/offsets`, `PUT ${connector}/resume`];
    const moved = { ...configuration, "bana.log": "nx-postgresql-b" };

    beforeEach(() => {
      writeFileSync(path.join(folder, "connector.json"), `${JSON.stringify(moved, undefined, 2)}\n`);
      worker.answer(config, [200]);
      worker.answer(stop, [202]);
      worker.answer(reset, [400], [400], [200]);
      worker.answer(resume, [202]);
    });

    test("deletes the offset while the connector is stopped, then resumes it with the new configuration", async () => {
      const starting = [404, '{"error_code":404,"message":"HTTP 404 Not Found"}'] as const;
      worker.answer(`GET ${connector}/config`, [409], starting, [
        200,
        JSON.stringify({ ...moved, "bana.log": "nx-postgresql" }),
      ]);
      worker.answer(status, [200, statusOf("STOPPED")], running);
      const { code, output } = await run("register.sh");
      expect(output).toBe(
        `the database moved from nx-postgresql to nx-postgresql-b: the connector starts over\n${done.output}`,
      );
      expect(code).toBe(0);
      const changes = worker.requests.map(({ request }) => request).filter((request) => !request.startsWith("GET"));
      expect(changes).toEqual([reset, stop, reset, stop, reset, config, resume]);
    });

    test.each([
      ["that it knows already", moved],
      ["if the connector was registered without the name of its log", configuration],
    ])("keeps the offset of a connector %s", async (_, registered) => {
      worker.answer(`GET ${connector}/config`, [200, JSON.stringify(registered)]);
      worker.answer(status, running);
      expect(await run("register.sh")).toEqual(done);
      expect(worker.times(reset) + worker.times(stop)).toBe(0);
    });
  });

  test("waits for the worker, then until it accepts the configuration, then until connector and task run", async () => {
    worker.answer("GET /", [503], [503], [200]);
    worker.answer(config, [409], [500], [201]);
    worker.answer(
      status,
      [404, unknown],
      [200, statusOf("RUNNING")],
      [200, statusOf("RUNNING", "UNASSIGNED")],
      running,
    );
    const { code, output } = await run("register.sh");
    expect(output.match(/waiting for the worker/g)).toHaveLength(2);
    expect(output).toContain(done.output);
    expect(code).toBe(0);
    expect([worker.times(config), worker.times(status)]).toEqual([3, 4]);
  });

  test("fails immediately when the worker rejects the configuration, and reports why", async () => {
    worker.answer(config, [400, '{"error_code":400,"message":"invalid: topic.prefix"}']);
    const { code, output } = await run("register.sh");
    expect(code).toBe(1);
    expect(output).toContain("ERROR: the worker refuses the configuration of nx-debezium: ");
    expect(output).toContain("invalid: topic.prefix");
    expect(worker.times(config)).toBe(1);
  });

  test("restarts a connector that failed before", async () => {
    worker.answer(config, [200]);
    worker.answer(status, failed, failed, running);
    worker.answer(restart, [202]);
    expect(await run("register.sh")).toEqual(done);
    expect(worker.times(restart)).toBe(2);
  });

  test("fails when the connector keeps failing, and reports its status", async () => {
    worker.answer(config, [200]);
    worker.answer(status, failed);
    worker.answer(restart, [202]);
    const { code, output } = await run("register.sh");
    expect(code).toBe(1);
    expect(output).toBe(`ERROR: the connector nx-debezium does not run: ${failed[1]}\n200\n`);
  });
});
