// A node starts from the indexes in its snapshot, and compares them with the rows while it serves. If they differ, any
// decision since the snapshot may be wrong. So the node stops, and its next start rebuilds them and replays the log.

import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { verifyIndexes } from "@quorumbook/betting-core";
import { writeDurably } from "@quorumbook/raft-store/platform";
import type { Job } from "@quorumbook/server-kit";
import type { ReplicatedLog } from "../log/replicated-log.ts";
import type { BettingStateMachine } from "./betting-state-machine.ts";
import { timeSlices } from "./time-slices.ts";

/** While the node's folder has this file, stored indexes are ignored. */
const MARKER = "rebuild-indexes";
/** The pause after each slice. Verifying then takes about a fifth of a core. */
const REST_MS = 32;

export function mayTrustIndexes(dataDir: string | undefined): boolean {
  return dataDir !== undefined && !existsSync(join(dataDir, MARKER));
}

export function indexesJob(
  log: Pick<ReplicatedLog, "status" | "takeSnapshot">,
  machine: BettingStateMachine,
  dataDir: string,
  onFatal: (error: unknown) => void,
): Job {
  return {
    name: "indexes",
    purpose: "verify the indexes of its book",
    subject: "disk",
    everyMs: 5_000,
    isLong: true,
    retryMs: 30_000,
    isDue: () => log.status().ready && !machine.isRebuilding,
    async run(signal) {
      if (!machine.trustsIndexes) {
        // This replaces the snapshot with the wrong indexes.
        await log.takeSnapshot();
        await rm(join(dataDir, MARKER), { force: true });
        machine.trustsIndexes = true;
      }
      const fault = await faultOf(machine, signal);
      if (fault === undefined) return;
      await writeDurably(join(dataDir, MARKER), fault).finally(() =>
        onFatal(new Error(`${fault} does not match the book's rows. The next start computes it from them`)),
      );
    },
  };
}

/** Gives up once the book is replaced, to free its memory. */
async function faultOf(machine: BettingStateMachine, signal: AbortSignal): Promise<string | undefined> {
  const { book } = machine;
  const pause = timeSlices(async () => {
    await sleep(REST_MS, undefined, { signal });
    if (machine.book !== book) throw new Error("the book was replaced");
  });
  try {
    return await verifyIndexes(book, { pause });
  } catch (error) {
    if (machine.book === book) throw error;
    return undefined;
  }
}
