/** Whether an exemption until a day (YYYY-MM-DD) still applies. It does until the end of that day in UTC. */
export function validityOf(until: string, now: number): "valid" | "expired" | "malformed" {
  const start = new Date(`${until}T00:00:00Z`);
  if (Number.isNaN(start.getTime()) || !start.toISOString().startsWith(`${until}T`)) return "malformed";
  return now < start.getTime() + 86_400_000 ? "valid" : "expired";
}
