import { setTimeout as pause } from "node:timers/promises";
import { CommandError } from "../../lib/command-error.ts";
import { type ClusterApi, OutcomeUnknown, type TakenSnapshot } from "./api.ts";

const PAUSE_MS = 500;

/**
 * Asks a node for a snapshot of everything applied so far. If the request times out, polls until a node has one.
 *
 * @throws CommandError if no node has one in time
 */
export async function takeSnapshot(
  api: ClusterApi,
  timeoutMs: number,
  progress: (line: string) => void,
): Promise<TakenSnapshot> {
  const deadline = performance.now() + timeoutMs;
  await api.signIn();
  const { nodes } = await api.cluster();
  const applied = Math.max(0, ...nodes.map(({ appliedIndex }) => appliedIndex ?? 0));
  try {
    return await api.takeSnapshot(applied);
  } catch (error) {
    if (!(error instanceof OutcomeUnknown)) throw error;
    progress(`no answer yet; waiting until a node has written a snapshot up to entry ${applied} …`);
    for (;;) {
      const taken = (await api.snapshots()).find(({ index }) => index >= applied);
      if (taken !== undefined) return taken;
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
