import { type Origin, readWatched, writeOrigin, writeRestoreNote } from "@quorumbook/node-server/operations";
import {
  type ForcedConfiguration,
  recoverLostMajority,
  type RecoverLostMajorityOptions,
} from "@quorumbook/raft-store";
import { reassignCopy } from "@quorumbook/raft-store/repair";
import { copyFolder } from "./copy-folder.ts";

/** Gives the survivor new members. At its start, its book gets a new id, fences the old one, and holds payouts. */
export async function forceSurvivor(
  survivor: Pick<RecoverLostMajorityOptions, "dataDir" | "nodeId" | "members">,
  origin: Origin,
): Promise<ForcedConfiguration> {
  const forced = await recoverLostMajority({ ...survivor, acceptDataLoss: true });
  // Just after a rotation, the old book's heartbeat still has the retired key, so only its id finds it.
  await writeOrigin(survivor.dataDir, { ...origin, from: readWatched(survivor.dataDir)?.bookId });
  const { index, unconfirmedFrom } = forced;
  const completeUntil = unconfirmedFrom === undefined ? undefined : unconfirmedFrom - 1;
  await writeRestoreNote(survivor.dataDir, { index, completeUntil });
  return forced;
}

/** Makes another member from a forced survivor. Any member may lead first, so each needs the origin and the book's new id. */
export async function copySurvivor(from: string, to: string, nodeId: string): Promise<void> {
  await copyFolder(from, to, ["lock"]);
  await reassignCopy(to, nodeId);
}
