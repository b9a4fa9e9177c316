/** The embedded cluster's Prometheus. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { prometheus } from "../../local/monitoring.ts";
import { print, printError } from "../terminal/print.ts";
import { forward, type Kubectl } from "../cluster/kubectl.ts";
import { detailsOf } from "./messages.ts";
import { failure, joined, reported, row, type Report } from "./report.ts";
import { runbook } from "./runbook.ts";

interface Answer {
  readonly data: {
    readonly alerts: readonly {
      readonly state: string;
      readonly labels: Readonly<Record<string, string>>;
      readonly annotations: Readonly<Record<string, string>>;
    }[];
  };
}

/** What fires: each alert with what is wrong, and the first command. */
export async function firingAlerts(kubectl: Kubectl): Promise<Report> {
  const { namespace, service } = prometheus;
  const place = `/api/v1/namespaces/${namespace}/services/${service}:web/proxy/api/v1/alerts`;
  const { stdout } = await promisify(execFile)(kubectl.program, [...kubectl.cluster, "get", "--raw", place], {
    env: kubectl.env,
  });
  const { alerts } = (JSON.parse(stdout) as Answer).data;
  const firing = alerts.filter(({ state }) => state === "firing");
  return joined(
    firing.map(({ labels: { alertname = "" }, annotations: { summary, description, runbook_url: link } }) => {
      const details = [summary, description].flatMap((text) => detailsOf(text ?? ""));
      return reported(
        row("alert", "firing", alertname),
        failure(`The alert ${alertname} is firing`, details, link ?? runbook.firstLook),
      );
    }),
  );
}

/** Forwards a port to its pages until the user interrupts it. */
export async function openPrometheus(kubectl: Kubectl): Promise<number> {
  const forwarded = await forward(kubectl, prometheus);
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => forwarded.stop());
  print(`Prometheus  http://127.0.0.1:${forwarded.port} until you press Ctrl-C`);
  const stderr = await forwarded.ended;
  if (stderr !== "") printError(stderr);
  return 0;
}
