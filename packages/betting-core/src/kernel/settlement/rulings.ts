// A game stores its results, corrections and withdrawals. So a bet's corrections can be shown without reading the
// ledger.

import type { Ruled } from "../games/game-record.ts";
import type { Ruling } from "../games/game-result.ts";
import type { KernelState } from "../state.ts";

/** When a game has more corrections than this, its two oldest are merged into one. */
const CORRECTIONS_MAX = 16;

export function noteRuling(
  { games, index, at }: KernelState,
  game: number,
  before: Ruling | null,
  after: Ruling,
): void {
  games.amend(game, (record) => {
    const rulings = [...record.rulings, { index, at, before, after }];
    const oldest = rulings.findIndex((each) => each.before !== null);
    if (oldest >= 0 && rulings.length - oldest > CORRECTIONS_MAX) {
      const [first, second] = rulings.slice(oldest) as [Ruled, Ruled];
      rulings.splice(oldest, 2, { ...second, before: first.before });
    }
    record.rulings = rulings;
  });
}

/** Gives a correction's `publicReason` to all that the current entry has ruled about these games. */
export function explainRulings(
  { games, index }: KernelState,
  ids: readonly number[],
  reason: string | undefined,
): void {
  if (reason === undefined) return;
  for (const id of ids.filter((each) => games.get(each)?.rulings.at(-1)?.index === index)) {
    games.amend(id, (record) => {
      record.rulings = record.rulings.map((each) => (each.index === index ? { ...each, reason } : each));
    });
  }
}
