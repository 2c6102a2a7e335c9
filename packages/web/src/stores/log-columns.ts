// The columns that all logs on the Cluster page share. Nodes report at different moments, so under load the newest report
// would make every other node look behind. The columns therefore end at an entry that all have had time to report.
import type { ClusterNode } from "@quorumbook/client";

export const COLUMNS = 32;
/** A node's report reaches the page within this time. */
const REPORT_MS = 3_000;
/** Even the shortest log fills so many columns. */
const FILLED_MIN = 4;

export interface LogColumns {
  /** The last log index of each column, ascending. */
  readonly ends: readonly number[];
  readonly entriesEach: number;
  /** The end of the longest log in the recent reports, oldest first. */
  readonly history: readonly { readonly at: number; readonly index: number }[];
}

/** @param at when the page received these nodes' reports, in milliseconds */
export function nextColumns(
  before: LogColumns | undefined,
  nodes: readonly Pick<ClusterNode, "reachable" | "lastIndex">[],
  at: number,
): LogColumns {
  const lengths = nodes.flatMap(({ lastIndex }) => lastIndex ?? []);
  const longest = Math.max(0, ...lengths);
  const all = [...(before?.history ?? []), { at, index: longest }];
  const overdue = all.findLastIndex((report) => at - report.at >= REPORT_MS);
  const onAll = Math.min(
    ...nodes.flatMap(({ reachable, lastIndex }) => (reachable ? (lastIndex ?? []) : [])),
  );
  const end = Math.min(longest, Math.max(onAll, all[overdue]?.index ?? 0, before?.ends.at(-1) ?? 0));
  const behind = Math.max(1, end - Math.min(...lengths));
  const entriesEach = 2 ** Math.max(0, Math.ceil(Math.log2(behind / (COLUMNS - FILLED_MIN))));
  const ends = Array.from({ length: COLUMNS }, (_, column) => end - (COLUMNS - 1 - column) * entriesEach);
  return { ends: ends.filter((index) => index > 0), entriesEach, history: all.slice(Math.max(0, overdue)) };
}
