// Checks that a refusal has the facts of the entry that refused. Only one that is marked as a repeat may have newer ones.
import type { History, Refused, Row, Write } from "./history.ts";

/** A game as a read has shown it. */
export interface SeenGame {
  readonly index: number;
  readonly version: number;
  readonly odds: readonly (number | null)[];
}

/** A bet on the first outcome with these terms is refused with `odds_changed`. */
export const TOO_LONG_ODDS = { outcome: "opt1", odds: 500, accept: "exact" } as const;

export function checkRefusals({ operations, ledgers }: History): string[] {
  const rowsOf = new Map([...ledgers].map(([client, byNode]) => [client, [...byNode.values()][0] ?? []]));
  const stakes = Map.groupBy(
    [...rowsOf.values()].flat().filter(({ cause }) => cause === "stake"),
    ({ gameId }) => gameId,
  );
  const reads = Map.groupBy(
    operations.flatMap((one) =>
      one.type === "read" && one.saw.type === "game" ? [{ ...one.saw, index: one.index }] : [],
    ),
    ({ gameId }) => gameId,
  );
  const faultOf = ({ client, gameId = 0, outcome }: Write): string | undefined => {
    if (outcome.type !== "refused") return undefined;
    if (outcome.code === "insufficient_balance") return balanceFault(outcome, rowsOf.get(client) ?? []);
    if (outcome.code !== "odds_changed") return undefined;
    return oddsFault(outcome, reads.get(gameId) ?? [], stakes.get(gameId));
  };
  return operations
    .filter((operation) => operation.type === "write")
    .flatMap((write) => {
      const fault = faultOf(write);
      return fault === undefined ? [] : `${write.client} ${write.key} at ${write.node}: ${fault}`;
    });
}

function balanceFault({ commandIndex, isReplay, facts }: Refused, rows: readonly Row[]): string | undefined {
  // An account that is not open yet counts with its welcome gift, which is its first row.
  const at = Math.max(
    0,
    rows.findLastIndex(({ index }) => index <= commandIndex),
  );
  const possible = rows.slice(at, isReplay === true ? undefined : at + 1);
  if (possible.some(({ balance }) => balance === facts?.balance)) return undefined;
  return `the refusal at ${commandIndex} names the balance ${facts?.balance}, but the ledger has ${rows[at]?.balance}`;
}

/** Each bet raises a game's version by one. So the nearest reads, and the bets in between, bound it on both sides. */
export function oddsFault(
  { commandIndex, isReplay, facts }: Refused,
  reads: readonly SeenGame[],
  stakes: readonly Pick<Row, "index">[] = [],
): string | undefined {
  const { version = null, currentOdds = null } = facts ?? {};
  const betsThrough = (last: number): number => stakes.filter(({ index }) => index <= last).length;
  const boundBy = (read: SeenGame): number =>
    read.version + betsThrough(commandIndex) - betsThrough(read.index);
  const inOrder = reads.toSorted((a, b) => a.index - b.index);
  const before = inOrder.findLast(({ index }) => index <= commandIndex);
  const after = isReplay === true ? undefined : inOrder.find(({ index }) => index >= commandIndex);
  const [least, most] = [before ? boundBy(before) : 0, after ? boundBy(after) : Infinity];
  if (version === null || version < least || version > most)
    return `the refusal at ${commandIndex} names version ${version}, but the game had ${least} to ${most}`;
  // A stake may get shorter odds than a game shows, but never longer ones.
  const shown = reads.find((read) => read.version === version)?.odds[0] ?? Infinity;
  if (currentOdds === null || currentOdds <= shown) return undefined;
  return `the refusal at ${commandIndex} names the odds ${currentOdds}, but version ${version} shows ${shown}`;
}
