// Cuts a long span into slices of time that fit one log entry. Each slice is an ordinary void with all its guards, so
// the book is consistent wherever the sequence stops, and the same request finds what is left.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { planSpan, TOO_MANY, VOIDED_MAX, type VoidsPlan } from "./plan-voids.ts";
import { countPositions, type Span } from "./positions.ts";

/** One millisecond cannot be cut, so its slice may be larger. */
const UNCUT_MAX = 10 * VOIDED_MAX;

/** Plans the earliest slice of the span that has anything to void. It bisects the time. */
export function planSlice(state: BookState, games: readonly GameRecord[], span: Span): VoidsPlan | Rejection {
  const plan = (slice: Span, most = VOIDED_MAX): VoidsPlan | Rejection =>
    countPositions(state, games, slice, most + 1, 0) > most ? TOO_MANY : planSpan(state, games, slice, most);
  const whole = plan(span);
  if (whole !== TOO_MANY) return whole;

  // Nothing is left before `from`, and too much before `tooLate`. The bounds do not depend on the clock, so a preview holds.
  let [from, tooLate] = [span.from, span.until ?? Number.MAX_SAFE_INTEGER];
  for (;;) {
    const until = from + Math.ceil((tooLate - from) / 2);
    const isUncut = until === tooLate;
    const slice = plan({ from, until }, isUncut ? UNCUT_MAX : VOIDED_MAX);
    if (slice === TOO_MANY && !isUncut) tooLate = until;
    else if ("code" in slice) return slice;
    else if (slice.games.length === 0 && !isUncut) from = until;
    else return until === span.until ? slice : { ...slice, nextFrom: until };
  }
}
