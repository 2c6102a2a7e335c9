// A running node leaves its address and a random key in its folder. Whoever can read the folder may suspend all markets,
// change the guards and mend the cluster with them. The key moves no money.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { readDisposable, writeDisposable } from "@quorumbook/raft-store/platform";

const FILE = "brake.json";

export const BRAKE_PATH = "/brakez";
export const GUARDS_PATH = "/guardz";
export const REPAIR_PATH = "/repairz";
export const STORE_PATH = "/storez";
export const LOSS_PATH = "/lossz";

export interface LossAnswer {
  readonly bookId: string;
  /** The node watches for another site. Ask again after this time, with `bookId` as `from`. Absent once the loss is accepted. */
  readonly waitMs?: number;
}

export interface AcceptedStore {
  readonly address: string;
  /** Whether the book had missed its store there. */
  readonly isNew: boolean;
  /** These former stores get no note of the move any more. */
  readonly givenUp: readonly string[];
}

export interface BrakeAccess {
  readonly url: string;
  /** It ends with the node's process. */
  readonly key: string;
}

export interface Braked {
  /** How many fixtures are suspended now. */
  readonly fixtures: number;
  /** The suspended games that have no fixture. */
  readonly games: readonly number[];
  /** Whether the stop also suspends later markets. */
  readonly isLasting: boolean;
}

export async function writeBrakeFile(dataDir: string, access: BrakeAccess): Promise<void> {
  await writeDisposable(join(dataDir, FILE), JSON.stringify(access));
}

export async function removeBrakeFile(dataDir: string): Promise<void> {
  await rm(join(dataDir, FILE), { force: true });
}

/** Returns undefined if no node runs in that folder. @throws if the caller may not read it */
export async function readBrakeFile(dataDir: string): Promise<BrakeAccess | undefined> {
  return readDisposable<BrakeAccess>(join(dataDir, FILE));
}
