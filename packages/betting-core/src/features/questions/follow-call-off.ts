// No cash-out counts while its question is called off. They all count again if a result follows.

import type { BookState } from "../../all-features/book-state.ts";
import { type GameId, SYSTEM } from "../../kernel/base/units.ts";
import { writeRowsOf } from "../../kernel/settlement/write-rows.ts";
import { postMoves } from "../corrections/post-moves.ts";
import { factsOf } from "../due/facts.ts";
import { movesDue } from "../due/moves.ts";

/** Posts the difference to what the sold bets are due. O(bets and cash-outs of the game). */
export function followCallOff(state: BookState, gameId: GameId): void {
  const facts = factsOf(state);
  const bets = new Set(state.departures.ofGame(gameId).map(({ bet }) => bet));
  const moves = [...bets].flatMap((bet) => movesDue(state, bet, facts));
  if (moves.length === 0) return;
  // While rows are pending, each move would read all its owner's bets to find what is left of their welcome gift.
  writeRowsOf(state, gameId);
  const before = { house: state.counters.house };
  postMoves(state, gameId, moves, { forced: false }, 0);
  state.note("voidSale", { actor: SYSTEM, gameId, before, after: { house: state.counters.house } });
}
