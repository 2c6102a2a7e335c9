import { noteViolation } from "@quorumbook/test-support";
import type { Cluster } from "./cluster.ts";
import type { Writers } from "./writers.ts";

/** Differences between the ledgers and the writers' acknowledgements. All are zero in a correct cluster. */
export interface Audit {
  /** Acknowledged, and not in every ledger. */
  readonly lost: number;
  /** In a ledger more than once. */
  readonly doubled: number;
  /** In a ledger, though refused or never asked for. */
  readonly uncalledFor: number;
  /** Nodes whose ledger is not, entry for entry, that of the first. */
  readonly differing: number;
}

/** Reads every node's ledger, linearizably, and compares it with the acknowledgements. The writers have stopped. */
export async function audit(cluster: Cluster, writers: Writers): Promise<Audit> {
  const ledgers: number[][] = [];
  for (const node of cluster.nodes.values()) ledgers.push((await node.ask({ type: "read" })) as number[]);
  const [first = []] = ledgers;
  const counts = { lost: 0, doubled: 0, uncalledFor: 0, differing: 0 };
  for (const ledger of ledgers) {
    const seen = new Set(ledger);
    counts.doubled += ledger.length - seen.size;
    for (const id of writers.acknowledged) if (!seen.has(id)) counts.lost += 1;
    for (const id of seen)
      if (!writers.acknowledged.has(id) && !writers.unknown.has(id)) counts.uncalledFor += 1;
    if (ledger.length !== first.length || ledger.some((id, i) => id !== first[i])) counts.differing += 1;
  }
  const { lost, doubled, uncalledFor } = counts;
  if (lost + doubled + uncalledFor > 0)
    noteViolation(
      "lost or doubled write",
      `${lost} lost, ${doubled} applied twice, ${uncalledFor} uncalled for`,
    );
  // A write of unknown outcome may be committed between two reads, so a later ledger may be longer.
  if (ledgers.some((ledger, at) => ledgers[at - 1]?.some((id, i) => id !== ledger[i])))
    noteViolation("differing digests", "a node's ledger does not continue the one that was read before it");
  return counts;
}

export const CLEAN_AUDIT: Audit = { lost: 0, doubled: 0, uncalledFor: 0, differing: 0 };
