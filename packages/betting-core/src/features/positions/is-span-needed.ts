// A span reaches nothing that is accepted later. So the book keeps it only if it covers something that counts, or that a
// corrected start could bring back.

import type { BookState } from "../../all-features/book-state.ts";
import { lastingSpans, spanOver, spanOverLeg } from "../due/voided-spans.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { whatCanCount } from "../corrections/what-can-count.ts";
import { isChangeable, placingOf } from "../multiples/multiple-row.ts";
import {
  betsMadeIn,
  cashOutsMadeIn,
  multipleCashOutsMadeIn,
  multiplesMadeIn,
  type Span,
} from "./positions.ts";

/** Whether a span over these times would cover anything in the game that is not void for good. */
export function isSpanNeeded(state: BookState, game: GameRecord, span: Span): boolean {
  const { id } = game.text;
  for (const { bet } of betsMadeIn(state, game, span)) if (whatCanCount(state, bet).bet) return true;
  for (const { bet, cashOut } of cashOutsMadeIn(state, id, span))
    if (whatCanCount(state, bet).cashOuts.some(({ number }) => number === cashOut.number)) return true;
  const lasting = lastingSpans(state.voidedSpans.get(id));
  for (const { cashOut } of multipleCashOutsMadeIn(state, game, span))
    if (spanOver(lasting, cashOut) === undefined) return true;
  return multiplesMadeIn(state, id, span).some((multiple) => {
    const row = state.multiples.inMemory(multiple);
    return (
      row !== undefined && isChangeable(row, state.at) && spanOverLeg(lasting, placingOf(row)) === undefined
    );
  });
}
