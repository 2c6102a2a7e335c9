// Ranks a room's guests by their profit, overall and on one game.
import type { Book, GameView } from "@quorumbook/betting-core";
import type { RankedGuest } from "./contract.ts";

export type Guest = Pick<RankedGuest, "userId" | "name">;
type Result = Pick<RankedGuest, "userId" | "result">;

/** Leaves out the results of anybody but these guests. Equal results share a rank. */
export function rankGuests(results: readonly Result[], guests: readonly Guest[]): RankedGuest[] {
  const names = new Map(guests.map(({ userId, name }) => [userId, name]));
  const rows: RankedGuest[] = [];
  for (const { userId, result } of results.toSorted((a, b) => b.result - a.result)) {
    const [name, above] = [names.get(userId), rows.at(-1)];
    if (name !== undefined)
      rows.push({ userId, name, result, rank: above?.result === result ? above.rank : rows.length + 1 });
  }
  return rows;
}

/** Each user's singles on the game count together, so backing every outcome makes nobody a winner. */
export function profitsOn(book: Book, { id: gameId }: GameView): Result[] {
  const sums = new Map<string, number>();
  let cursor: number | null = null;
  do {
    const page = book.bets({ gameId, limit: 200, ...(cursor !== null && { cursor }) });
    for (const { userId, stake, payout } of page.items)
      sums.set(userId, (sums.get(userId) ?? 0) + (payout ?? stake) - stake);
    cursor = page.nextCursor;
  } while (cursor !== null);
  return [...sums].flatMap(([userId, result]) => (result > 0 ? { userId, result } : []));
}
