// What a server says about its jobs, and the findings and metrics that follow from it.
import { Type } from "typebox";
import { spanOf } from "./findings.ts";
import { Item } from "./list/item-schema.ts";
import { itemOf } from "./list/item.ts";

/** An election, or the restart of a database, makes jobs fail for less than this. */
const PATIENCE_MS = 60_000;

/** The reason of a job whose run has outlasted its limit. */
export const HANGS = "the job has started, but hangs";

export const JobStates = Type.Array(
  Type.Object({
    server: Type.String({ maxLength: 40 }),
    name: Type.String({ pattern: "^[a-z-]{1,40}$" }),
    purpose: Type.String({ maxLength: 100 }),
    subject: Item.properties.subject,
    /** Since 1970. It is 0 before the first success. */
    succeededAtMs: Type.Number(),
    failingMs: Type.Number(),
    /** The last error, while the job fails. */
    reason: Type.String({ maxLength: 300 }),
  }),
  { maxItems: 64 },
);
export type JobState = Type.Static<typeof JobStates>[number];

/** Jobs of a server that fail for the same reason share a finding, so that one outage is one problem. */
export function judgeJobs(states: readonly JobState[]): Item[] {
  const failing = states.filter(({ failingMs }) => failingMs >= PATIENCE_MS);
  return failing.flatMap(({ server, name, subject, reason }) => {
    const alike = failing.filter((other) => other.server === server && other.reason === reason);
    if (alike[0]?.name !== name) return [];
    const purposes = alike.map(({ purpose }) => purpose).join(" or to ");
    const span = spanOf(Math.min(...alike.map(({ failingMs }) => failingMs)));
    const text = `${server} has been unable to ${purposes} for ${span}: ${reason}`;
    const remedy =
      reason === HANGS
        ? "Check the disk and the services that it may wait for. If they respond, restart that server."
        : "Remove the cause. It retries automatically.";
    return { ...itemOf("job-fails", text, remedy), subject, id: `${subject}: ${name} fails` };
  });
}

/** In the text format of Prometheus, which keeps the label `job` for itself. */
export function metricsOfJobs(states: readonly JobState[]): string {
  const gauge = (name: string, help: string, field: "failingMs" | "succeededAtMs"): string =>
    `# HELP ${name} ${help}\n# TYPE ${name} gauge\n` +
    states.map((state) => `${name}{task="${state.name}"} ${state[field] / 1_000}\n`).join("");
  return (
    gauge("quorumbook_job_failing_seconds", "For how long a background job has failed", "failingMs") +
    gauge(
      "quorumbook_job_last_success_seconds",
      "When a background job last succeeded, since 1970",
      "succeededAtMs",
    )
  );
}
