import { expect } from "vitest";
import type { DataDirectory } from "../../src/driver/disk/recover.ts";
import { StorageDamage } from "../../src/storage/storage-damage.ts";
import { plain } from "../storage/fixtures.ts";

/** The state that a node recovers at startup. */
export interface RecoveredData {
  /** Its vote, its snapshot, and the entries after it. */
  readonly all: string;
  /** The same without the snapshot, if there is none or the log is complete. */
  readonly byLogAlone?: string;
  readonly hasSnapshot: boolean;
}

export async function recoveredDataOf({
  identity,
  recovered,
  snapshots,
  log,
}: DataDirectory): Promise<RecoveredData> {
  const state = Buffer.concat(await Array.fromAsync(snapshots.read())).toString("latin1");
  await log.close();
  const { snapshot, hardState, base, entries } = recovered;
  const behind = [...entries].filter(({ index }) => index > (snapshot?.index ?? 0));
  const { clusterId, nodeId, incarnation, epoch } = identity;
  const who = { clusterId, nodeId, incarnation, epoch };
  return {
    all: JSON.stringify({ who, hardState, snapshot, state, entries: plain(behind) }),
    ...(base.index === 0 && { byLogAlone: JSON.stringify({ who, hardState, entries: plain(entries) }) }),
    hasSnapshot: snapshot !== undefined,
  };
}

/** Whether everything was recovered. The snapshot may be missing if the log is complete. */
function isWhole(found: RecoveredData, whole: RecoveredData): boolean {
  if (found.all === whole.all) return true;
  return !found.hasSnapshot && found.byLogAlone !== undefined && found.byLogAlone === whole.byLogAlone;
}

export interface Verdicts {
  recovered: number;
  refused: number;
}

/** Opens a damaged disk. It must recover everything, or be refused with file, offset and advice. */
export async function judge(
  open: () => Promise<DataDirectory>,
  whole: RecoveredData,
  verdicts: Verdicts,
  fault: string,
): Promise<void> {
  try {
    const found = await recoveredDataOf(await open());
    if (!isWhole(found, whole)) throw new Error(`${fault}: silent data loss`);
    verdicts.recovered += 1;
  } catch (error) {
    if (!(error instanceof StorageDamage)) throw error;
    expect(error.code, fault).toBe("RAFT_STORAGE_CORRUPT");
    expect(error.message, fault).toMatch(/^\/.+, offset \d+: .+remove this member and let a new one join/s);
    verdicts.refused += 1;
  }
}
