// A node that is told to stop takes a snapshot first, so that its next start need not replay the log.
import type { BettingStateMachine } from "../book/betting-state-machine.ts";
import type { ReplicatedLog } from "./replicated-log.ts";

/** Fewer events are replayed about as fast as a snapshot is read. */
export const EVENTS_MIN = 3_000;
/** The whole stop has ten seconds. A snapshot that takes longer than this is given up when the log closes. */
export const WAIT_MS_MAX = 3_000;

interface Stopping {
  readonly log: Pick<ReplicatedLog, "takeSnapshot" | "takeLocalSnapshot">;
  readonly machine: Pick<BettingStateMachine, "replayEvents" | "isRebuilding">;
  readonly moneyFault: () => unknown;
}

/** It never fails, because the log has everything anyway. */
export async function takeLastSnapshot(
  { log, machine, moneyFault }: Stopping,
  warn: (message: string) => void,
): Promise<void> {
  // A node that keeps no log of its own would otherwise forget what the servers may have lost.
  const isNeeded = log.takeLocalSnapshot !== undefined || machine.replayEvents >= EVENTS_MIN;
  // If the money is wrong only in this node's memory, a replay mends that, and a snapshot would keep it.
  if (!isNeeded || machine.isRebuilding || moneyFault() !== undefined) return;
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise((resolve) => {
    timer = setTimeout(resolve, WAIT_MS_MAX);
  });
  try {
    await Promise.race([log.takeLocalSnapshot?.() ?? log.takeSnapshot(), late]);
  } catch (error) {
    warn(`cannot take a last snapshot, so the next start replays the log: ${String(error)}`);
  } finally {
    clearTimeout(timer);
  }
}
