// An index does not identify an entry: a reverted or copied disk uses the same indexes again. So each leadership logs a
// random id, and a position is an id and an index. Two logs that share a position share all entries up to it.

/** The entries from one election or restore to the next. */
export interface Leadership {
  /** 16 lower-case hexadecimal digits. */
  readonly id: string;
  /** The last index of the previous leadership. */
  readonly after: number;
}

/** An entry of one particular history. */
export interface LogPosition {
  /** Empty for the entries before the first leadership, which version 8 logs. */
  readonly leadership: string;
  readonly index: number;
}

/** The end of a log, and how it got there. */
export interface History {
  /** The index of the last command. Raft's own entries do not count, because a restart alone appends some. */
  readonly index: number;
  /** The newest `LEADERSHIPS_MAX`, oldest first. */
  readonly leaderships: readonly Leadership[];
}

/** Where a position stands in relation to a history. */
export type Comparison =
  | { readonly is: "contained" }
  /** The position continues the history, which lags or was rolled back. Only a read barrier tells which. */
  | { readonly is: "ahead" }
  /** Each has entries after the index `at` that the other lacks. Without the position's ancestry, `at` may be too low. */
  | { readonly is: "diverged"; readonly at: number }
  /** The position is older than the oldest leadership that the history keeps, so nothing is known about it. */
  | { readonly is: "expired" };

/** This covers years of weekly restarts, and fits into one note in backup storage. */
export const LEADERSHIPS_MAX = 1_000;

/** The position of an index in a history, by default of its end. An index after the end counts as the end. */
export function positionIn({ index: end, leaderships }: History, wanted: number = end): LogPosition {
  const index = Math.min(wanted, end);
  return { leadership: leaderships.findLast(({ after }) => after < index)?.id ?? "", index };
}

/** @param ancestry the leaderships of the position's own history, if they are known */
export function comparePosition(
  own: History,
  position: LogPosition,
  ancestry: readonly Leadership[] = [],
): Comparison {
  if (own.leaderships.length >= LEADERSHIPS_MAX && position.index <= (own.leaderships[0]?.after ?? 0))
    return { is: "expired" };
  let ancestor = position;
  for (;;) {
    const end = endOf(own, ancestor.leadership);
    if (end !== undefined) {
      const shared = Math.min(end, ancestor.index);
      if (shared === position.index) return { is: "contained" };
      return shared === own.index ? { is: "ahead" } : { is: "diverged", at: shared };
    }
    const parent = parentOf(ancestor, ancestry);
    if (parent === undefined) return ancestor.index > own.index ? { is: "ahead" } : { is: "diverged", at: 0 };
    ancestor = parent;
  }
}

/** The last index that the history has of this leadership, or undefined if it has none. */
function endOf({ index, leaderships }: History, leadership: string): number | undefined {
  const place = leaderships.findLastIndex(({ id }) => id === leadership);
  if (place === -1 && (leadership !== "" || leaderships.length >= LEADERSHIPS_MAX)) return undefined;
  return leaderships[place + 1]?.after ?? index;
}

/** The position at which a leadership began. Its index is always lower, even if the ancestry is forged. */
function parentOf(
  { leadership, index }: LogPosition,
  ancestry: readonly Leadership[],
): LogPosition | undefined {
  const place = ancestry.findLastIndex(({ id }) => id === leadership);
  const after = ancestry[place]?.after ?? index;
  if (after >= index || (place === 0 && ancestry.length >= LEADERSHIPS_MAX)) return undefined;
  return { leadership: ancestry[place - 1]?.id ?? "", index: after };
}
