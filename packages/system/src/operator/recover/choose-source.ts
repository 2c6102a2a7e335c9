// What `recover` brings a book back from. These rules are pure.
import { comparePosition, type History, positionIn } from "@quorumbook/betting-core/internal";

export interface Log {
  readonly nodeId: string;
  readonly epoch: string | null;
  readonly last: { readonly term: number; readonly index: number };
  readonly commitIndex: number;
  readonly history: History;
  readonly isShortened: boolean;
}

/** How the backup relates to the best log. If it is `unrelated`, there is no such log, or only that of a new, empty book. */
export type BackupRelation = "nothingMore" | "continues" | "forked" | "unrelated";

export type Choice = "start" | "backup" | "survivor" | "nothingLeft" | "backupForked" | "nodesForked";

/** The most up-to-date log (§5.4.1). Among equals, an intact one is preferred. */
export function bestOf<Some extends Log>(logs: readonly Some[]): Some | undefined {
  return logs.toSorted(
    (a, b) =>
      b.last.term - a.last.term ||
      b.last.index - a.last.index ||
      Number(a.isShortened) - Number(b.isShortened),
  )[0];
}

/** @param stored the backup's history, if it was read */
export function chooseSource(
  logs: readonly Log[],
  voters: readonly string[],
  backup: BackupRelation,
  stored?: History,
): Choice {
  const best = bestOf(logs);
  if (best === undefined) return backup === "unrelated" ? "backup" : "nothingLeft";
  const intact = logs.filter(
    ({ nodeId, epoch, isShortened }) => !isShortened && epoch === best.epoch && voters.includes(nodeId),
  );
  const takesBackup = backup === "continues" || backup === "unrelated";
  // A forked book that can start does so, and its health report explains the choice.
  if (2 * intact.length > voters.length && !takesBackup) return "start";
  // Older copies win a term at each start, so the best log may lack entries that both a node and the backup have.
  const kept = (backup === "continues" ? stored : undefined) ?? best.history;
  // Uncommitted entries differ after any election, but committed ones only after a fork.
  if (logs.some(({ history, commitIndex }) => !contains(kept, history, commitIndex))) return "nodesForked";
  if (backup === "forked") return "backupForked";
  return takesBackup ? "backup" : "survivor";
}

/** Whether `whole` has the entries of `part` up to this index. */
export function contains(whole: History, part: History, index = part.index): boolean {
  const { is } = comparePosition(whole, positionIn(part, index));
  return is === "contained" || is === "expired";
}
