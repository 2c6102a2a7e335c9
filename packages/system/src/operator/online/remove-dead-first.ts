import { setTimeout as pause } from "node:timers/promises";
import type { Cluster } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "./connection.ts";
import { Refused } from "./refused.ts";

const PAUSE_MS = 500;
/** Members report every second, so a learner that shows no progress for this long is not waited for here. */
const STALL_MS = 10_000;

/**
 * Removes a dead member once its replacement, a learner, has applied the log and copied the archive. Otherwise the quorum
 * would depend on the newcomer between its promotion and that removal.
 *
 * In any doubt the member stays, and the caller promotes first. The servers check each promotion themselves.
 *
 * @returns whether the member was removed
 * @throws CommandError if the learner does not catch up in time
 */
export async function removeDeadFirst(
  api: Connection,
  { old, learner }: { readonly old: string; readonly learner: string },
  timeoutMs: number,
  progress: (line: string) => void,
): Promise<boolean> {
  const deadline = performance.now() + timeoutMs;
  let committed: number | undefined;
  let last = { state: "", since: 0 };
  for (; ; await pause(PAUSE_MS)) {
    const { nodes } = await api.cluster();
    if (nodes.find(({ nodeId }) => nodeId === old)?.reachable !== false) return false;
    committed ??= Math.max(1, ...nodes.map(({ commitIndex }) => commitIndex ?? 0));
    const report = nodes.find(({ nodeId }) => nodeId === learner);
    const failure = whyBehind(report, committed);
    const state = failure ?? whyUnsure(report!);
    if (state === undefined) return await tryRemoval(api, old);

    const now = performance.now();
    if (state !== last.state) {
      progress(`${learner} ${state}`);
      last = { state, since: now };
    }
    if (failure === undefined && (now > deadline || now - last.since > STALL_MS)) return false;
    if (now > deadline)
      throw new CommandError(
        `${learner} has not caught up within ${timeoutMs / 1000} s and stays a learner: it ${state}. Check its log, and run this again`,
      );
  }
}

type Report = Cluster["nodes"][number];

function whyBehind(report: Report | undefined, committed: number): string | undefined {
  if (report?.reachable !== true) return "does not respond";
  const { haltedAt, appliedIndex } = report;
  if (haltedAt !== undefined) return `cannot apply entry ${haltedAt}`;
  return appliedIndex !== null && appliedIndex < committed
    ? `has applied ${appliedIndex} of ${committed} entries`
    : undefined;
}

/** These may last: a report may not get through, and a file may be lost on all members. */
function whyUnsure({ appliedIndex, filesMissing }: Report): string | undefined {
  if (appliedIndex === null) return "has not reported its progress yet";
  return filesMissing ? `lacks ${filesMissing} of the archive's files` : undefined;
}

async function tryRemoval(api: Connection, old: string): Promise<boolean> {
  try {
    await api.ask((commands) => commands.removeMember(old));
    return true;
  } catch (error) {
    // The archive, for example, may have enough copies only once the newcomer counts as a voter.
    if (error instanceof Refused && error.status === 409) return false;
    throw error;
  }
}
