import { setTimeout as pause } from "node:timers/promises";
import type { Cluster } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "./connection.ts";
import { Refused } from "./refused.ts";

const PAUSE_MS = 500;
/** These refusals pass by themselves. The second also follows each election. */
const PASSING = new Set(["not_caught_up", "change_in_progress"]);

/**
 * Promotes a learner when it has caught up, and reports its progress until then.
 *
 * @throws CommandError if it does not catch up in time; it stays a learner and can be promoted later
 */
export async function promoteWhenCaughtUp(
  api: Connection,
  nodeId: string,
  timeoutMs: number,
  progress: (line: string) => void,
): Promise<Cluster> {
  const deadline = performance.now() + timeoutMs;
  let lastLine = "";
  for (;;) {
    try {
      return await api.ask((commands) => commands.promoteMember(nodeId));
    } catch (error) {
      const waits = error instanceof Refused && (PASSING.has(error.code) || error.status === 503);
      if (!waits) throw error;
      if (performance.now() > deadline) {
        throw new CommandError(
          `${nodeId} has not caught up within ${timeoutMs / 1000} s and stays a learner: ${error.message}`,
          undefined,
          { cause: error },
        );
      }
    }
    const line = await progressOf(api, nodeId);
    if (line !== lastLine) progress(line);
    lastLine = line;
    await pause(PAUSE_MS);
  }
}

async function progressOf(api: Connection, nodeId: string): Promise<string> {
  const { nodes } = await api.cluster();
  const newest = Math.max(0, ...nodes.map(({ lastIndex }) => lastIndex ?? 0));
  const own = nodes.find((node) => node.nodeId === nodeId);
  const files = own?.filesMissing ? `, and lacks ${own.filesMissing} of the archive's files` : "";
  return `${nodeId} has ${own?.lastIndex ?? 0} of ${newest} entries${files}`;
}
