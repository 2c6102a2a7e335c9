// The nodes' logs as columns. Each column is a log index that was measured, and a node has it once it says so.
import type { DemoState } from "@quorumbook/client";

export type Column =
  /** `leader` is unknown for the entries from before the page was opened. */
  | { readonly index: number; readonly leader: string | undefined }
  /** The leader was killed here. */
  | { readonly killedAt: string; readonly pauseMs: number | null };

export interface LogPicture {
  /** Newest first. */
  readonly columns: readonly Column[];
  /** The last log index that each node has reported. */
  readonly reached: Readonly<Record<string, number>>;
  readonly lastKillAt: string | undefined;
}

/** More than the widest strip shows. */
const COLUMNS_MAX = 80;

export function nextPicture(before: LogPicture | null, { nodes, lastKill }: DemoState): LogPicture {
  const reached = { ...before?.reached };
  for (const { name, logIndex } of nodes) if (typeof logIndex === "number") reached[name] = logIndex;
  const newest = Math.max(0, ...Object.values(reached));
  const leader = nodes.find(({ role, state }) => role === "leader" && state === "up")?.name;
  // After its last round the demonstration begins a new log.
  const drawn = before?.columns.find((column) => "index" in column)?.index ?? Number.POSITIVE_INFINITY;
  if (!before || newest < drawn / 2) {
    const earlier = Array.from({ length: Math.min(COLUMNS_MAX, newest) }, (_, age) => newest - age);
    return {
      columns: earlier.map((index) => ({ index, leader: undefined })),
      reached,
      lastKillAt: lastKill?.at,
    };
  }
  const columns = before.columns.map((column) =>
    "killedAt" in column && column.killedAt === lastKill?.at
      ? { ...column, pauseMs: lastKill.pauseMs }
      : column,
  );
  if (lastKill && lastKill.at !== before.lastKillAt)
    columns.unshift({ killedAt: lastKill.at, pauseMs: lastKill.pauseMs });
  if (newest > drawn) columns.unshift({ index: newest, leader });
  return { columns: columns.slice(0, COLUMNS_MAX), reached, lastKillAt: lastKill?.at };
}

/** Without a majority, or while it chooses a leader, no bet is taken. */
export function isStuck({ nodes }: DemoState): boolean {
  return nodes.filter(({ state }) => state === "up").length * 2 <= nodes.length;
}
