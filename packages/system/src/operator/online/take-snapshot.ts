import { setTimeout as pause } from "node:timers/promises";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "./connection.ts";
import { OutcomeUnknown } from "./refused.ts";

const PAUSE_MS = 500;

/** Which node has a snapshot, and the last entry that it includes. */
export interface TakenSnapshot {
  readonly nodeId: string;
  readonly index: number;
}

/**
 * Asks a node for a snapshot of all acknowledged writes. If the request times out, polls until a node has one.
 *
 * @throws CommandError if no node has one in time
 */
export async function takeSnapshot(
  api: Connection,
  timeoutMs: number,
  progress: (line: string) => void,
): Promise<TakenSnapshot> {
  const deadline = performance.now() + timeoutMs;
  await api.signIn();
  const applied = await newestIndex(api, progress);
  try {
    // The node answers when the snapshot is durable. For a large book, the entry point times out first.
    return await api.ask((_, http) =>
      http.post<TakenSnapshot>("/api/cluster/snapshot", { body: {}, minIndex: applied, retries: 0 }),
    );
  } catch (error) {
    if (!(error instanceof OutcomeUnknown)) throw error;
    progress(`no response yet; waiting until a node has written a snapshot up to entry ${applied} …`);
    for (;;) {
      const figures = await api.ask((commands) => commands.clusterFigures());
      for (const { nodeId, snapshotIndex: index } of figures.nodes)
        if (index !== null && index >= applied) return { nodeId, index };
      if (performance.now() > deadline) {
        throw new CommandError(
          `no node has a snapshot up to entry ${applied} after ${timeoutMs / 1000} s: ${error.message}`,
          undefined,
          { cause: error },
        );
      }
      await pause(PAUSE_MS);
    }
  }
}

/** Without a leader, the nodes' reports must do, although they can be a second old. A backup matters most then. */
async function newestIndex(api: Connection, progress: (line: string) => void): Promise<number> {
  const confirmed = await api.client().get("/api/cluster?consistency=linearizable", { retries: 0 });
  if (confirmed.ok) return confirmed.index;
  const { nodes } = await api.cluster();
  progress("no leader has confirmed the newest entry, so the last writes may be missing");
  return Math.max(0, ...nodes.map(({ appliedIndex }) => appliedIndex ?? 0));
}
