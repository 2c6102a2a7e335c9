// Where the house can lose most on open singles. All rows together make the book's `exposure`.

import type { Counting } from "../in-steps.ts";
import type { Daybook } from "./daybook.ts";
import { sortedPage } from "./sorted-page.ts";

const GAMES_PER_STEP = 1_024;

interface Liability {
  /** A row is a match, or a game that belongs to none. */
  readonly of: "match" | "game";
  readonly id: number;
  readonly name: string;
  readonly loss: number;
}

export function* largestLiabilities(
  { state: { games, fixtures } }: Daybook,
  limit: number,
): Counting<Liability[]> {
  // A game without a fixture stands under its negative id.
  const rows = new Map<number, Liability>();
  for (let id = games.heldBefore(games.count + 1), seen = 1; id > 0; id = games.heldBefore(id), seen++) {
    const game = games.get(id)!;
    if (game.worstCase > 0) {
      const fixture = fixtures.of(game);
      const key = fixture?.id ?? -id;
      const loss = game.worstCase + (rows.get(key)?.loss ?? 0);
      rows.set(key, {
        of: fixture ? "match" : "game",
        id: Math.abs(key),
        name: fixture?.name ?? game.text.question,
        loss,
      });
    }
    if (seen % GAMES_PER_STEP === 0) yield 1;
  }
  const rowOf = (key: number): Liability => rows.get(key)!;
  return (yield* sortedPage(rows.keys(), { order: "desc", limit }, (key) => rowOf(key).loss, rowOf)).items;
}
