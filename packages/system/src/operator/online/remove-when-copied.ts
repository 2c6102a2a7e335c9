import { setTimeout as pause } from "node:timers/promises";
import type { Cluster } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "./connection.ts";
import { Refused } from "./refused.ts";

/** Each try makes a node ask all members for their files. */
const PAUSE_MS = 1_000;

/**
 * Removes a member once the others have enough copies of the archive, and reports their progress until then.
 *
 * @throws CommandError if they do not get them in time; the member stays
 */
export async function removeWhenCopied(
  api: Connection,
  nodeId: string,
  timeoutMs: number,
  progress: (line: string) => void,
): Promise<Cluster> {
  const deadline = performance.now() + timeoutMs;
  for (let lastLine = ""; ; await pause(PAUSE_MS)) {
    try {
      return await api.ask((commands) => commands.removeMember(nodeId));
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== "archive_not_copied") throw error;
      if (performance.now() >= deadline) {
        throw new CommandError(
          `${nodeId} is still a member after ${timeoutMs / 1000} s; run this again: ${error.message}`,
          undefined,
          { cause: error },
        );
      }
      // The refusal counts the files that are left.
      if (error.message !== lastLine) progress(`waiting: ${error.message}`);
      lastLine = error.message;
    }
  }
}
