// A log takes a snapshot when it has grown by a share of the book. With a large book that can take weeks, and a restart
// would apply all their entries again.
import type { ReplicatedLog } from "./replicated-log.ts";

const HOUR_MS = 3_600_000;
/** With fewer new entries no snapshot is taken, because a restart applies them in a tenth of a second. */
const ENTRIES_MIN = 10_000;

/** Takes a snapshot once a day, first in the second hour after the start. @returns how to stop */
export function startDailySnapshots(
  log: Pick<ReplicatedLog, "status" | "takeSnapshot">,
  onWarning: (message: string) => void,
): () => void {
  const take = (): void => {
    timer = setTimeout(take, 24 * HOUR_MS);
    const { appliedIndex, snapshotIndex } = log.status();
    if (appliedIndex - snapshotIndex < ENTRIES_MIN) return;
    log.takeSnapshot().catch((error: unknown) => {
      onWarning(`cannot take the daily snapshot, and will try again tomorrow: ${(error as Error).message}`);
    });
  };
  // The first delay is random, so that nodes that start together do not write at the same time.
  let timer = setTimeout(take, (1 + Math.random()) * HOUR_MS);
  return () => clearTimeout(timer);
}
