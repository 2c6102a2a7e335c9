// A frozen match keeps back what it has paid. Some of that money may be held for another reason too, and counts only once.

import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { frozenGames } from "../freezes/frozen-money.ts";
import { heldGainsOf } from "./older-gain-rules/held-gains.ts";
import { gainsNow } from "./older-gain-rules/review-wins.ts";
import { holdsAt, moneyOf } from "./pending-holds.ts";
import { NOTHING_PENDING } from "./pending-table.ts";
import type { Staked } from "./purses-table.ts";
import { splitOf } from "./purses.ts";

/** The part of an account's frozen money that is also pending or held. */
export function frozenAndHeld(state: BookState, account: number, at: number): number {
  const { freezes, multiplesIndex, version } = state;
  if (freezes.isEmpty || version < SINCE.frozenOnce) return 0;
  const games = [...frozenGames(state)].map(({ text }) => text.id);
  const isFrozen = ({ of }: { readonly of: Staked }): boolean =>
    "multiple" in of
      ? freezes.hasId("multiple", of.multiple) ||
        games.some((game) => multiplesIndex.byGame.get(game)?.ids.has(of.multiple))
      : games.includes(of.game);
  const holds = holdsAt(state, state.pending.get(account) ?? NOTHING_PENDING, at);
  let both = 0;
  for (const hold of holds) {
    const paid = hold.sold.filter(isFrozen).reduce((sum, { price }) => sum + price, 0);
    both += Math.min(paid, moneyOf(state, hold, holds));
  }
  // Wins that were joined have the name of only one bet.
  const wins = gainsNow(state, account).filter((gain) => gain.waits && gain.wins === 1);
  for (const { amount } of [...wins, ...heldGainsOf(state, account, at)].filter(isFrozen)) both += amount;
  const { held, pending } = splitOf(state, account, at);
  return Math.min(both, held + pending);
}
