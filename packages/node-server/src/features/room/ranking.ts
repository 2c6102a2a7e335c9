// Ranks a room's guests by their profit, overall and on one game, and counts how they have bet.
import type { BetView, Book, GameView } from "@quorumbook/betting-core";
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
export function profitsOn(book: Book, game: GameView): Result[] {
  const sums = new Map<string, number>();
  for (const { userId, stake, payout } of betsOn(book, game))
    sums.set(userId, (sums.get(userId) ?? 0) + (payout ?? stake) - stake);
  return [...sums].flatMap(([userId, result]) => (result > 0 ? { userId, result } : []));
}

/** A guest counts once for each outcome that they have backed, whatever their stakes. */
export function backersOn(book: Book, game: GameView, guests: readonly Guest[]): number[] {
  const backers = new Map(game.outcomes.map(({ key }) => [key, new Set<string>()]));
  for (const { userId, outcome, status } of betsOn(book, game))
    if (status !== "cashedOut") backers.get(outcome)?.add(userId);
  return [...backers.values()].map((ids) => guests.filter(({ userId }) => ids.has(userId)).length);
}

function* betsOn(book: Book, { id: gameId }: GameView): Generator<BetView> {
  let cursor: number | null = null;
  do {
    const page = book.bets({ gameId, limit: 200, ...(cursor !== null && { cursor }) });
    yield* page.items;
    cursor = page.nextCursor;
  } while (cursor !== null);
}
