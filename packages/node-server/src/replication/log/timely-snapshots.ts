// A log takes a snapshot when it has grown by a share of the book. Bytes say little about how long a restart replays:
// a live price costs far more than a bet, and the log of a large book can grow for weeks. So the node also takes
// snapshots by the time that its commands took, and by the day.
import type { Job } from "@quorumbook/server-kit";
import type { BettingStateMachine } from "../book/betting-state-machine.ts";
import type { ReplicatedLog } from "./replicated-log.ts";

const HOUR_MS = 3_600_000;
const LOOK_EVERY_MS = 1_000;
/**
 * A snapshot is due when the commands since the last one took this long, or up to half as long again. Plain bets fill
 * the log's own limit in about that time, so they cause few snapshots more.
 */
const REPLAY_MS = 10_000;
/** A large book may replay this many times as long as its snapshot takes, so that snapshots stay a small part of the work. */
const REPLAY_PER_SNAPSHOT = 4;
/** With fewer new entries no daily snapshot is taken. */
const ENTRIES_MIN = 10_000;

export function snapshotsJob(
  log: Pick<ReplicatedLog, "status" | "takeSnapshot">,
  machine: Pick<BettingStateMachine, "replayMs" | "restoreMs">,
): Job {
  // Both limits are spread by chance, so that nodes that start together do not write at the same time.
  const spread = 1 + Math.random() / 2;
  let dayEndsAt = performance.now() + (1 + Math.random()) * HOUR_MS;
  let snapshotMs: number | undefined;
  /** A snapshot that has failed stays due for as long as the last one has this index. */
  let owedAfter: number | undefined;

  const isDue = (): boolean => {
    const { ready, appliedIndex, snapshotIndex } = log.status();
    if (!ready) return false;
    // Until it has written one, a node goes by the snapshot that it has read, which takes about twice as long.
    const replayMsMax = Math.max(REPLAY_MS, REPLAY_PER_SNAPSHOT * (snapshotMs ?? machine.restoreMs / 2));
    if (snapshotIndex === owedAfter || machine.replayMs >= spread * replayMsMax) return true;
    if (performance.now() < dayEndsAt) return false;
    dayEndsAt = performance.now() + 24 * HOUR_MS;
    return appliedIndex - snapshotIndex >= ENTRIES_MIN;
  };

  return {
    name: "snapshots",
    purpose: "take a snapshot",
    subject: "disk",
    everyMs: LOOK_EVERY_MS,
    isLong: true,
    retryMs: 30_000,
    retryMsMax: 600_000,
    async run() {
      if (!isDue()) return;
      const began = performance.now();
      owedAfter = log.status().snapshotIndex;
      await log.takeSnapshot();
      owedAfter = undefined;
      snapshotMs = performance.now() - began;
    },
  };
}
