// A real start can be corrected, so what it has voided may count again. A decision of staff must reach that too.

import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { recordOfSingle } from "../due/read-single.ts";
import { lastingSpans, spanOver } from "../due/voided-spans.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import type { SingleCashOut } from "../../kernel/bets/bet-history.ts";
import { gameOfBet } from "../../kernel/bets/bet-view.ts";

interface WhatCanCount {
  readonly bet: boolean;
  readonly cashOuts: readonly SingleCashOut[];
}

/** Says whether a bet counts now or could count again, and which of its cash-outs do. */
export function whatCanCount(state: BookState, bet: number): WhatCanCount {
  const { departures, version, voidedSpans } = state;
  const record = recordOfSingle(state, bet);
  const spans = lastingSpans(voidedSpans.get(record.game));
  // An older book took no decision about a bet that was void.
  const isOldVoid = version < SINCE.dueFromFacts && departures.has(bet) && !departures.isSold(bet);
  if (record.isVoidedByHand || isOldVoid || spanOver(spans, record.placed) !== undefined)
    return { bet: false, cashOuts: [] };
  const cashOuts = record.cashOuts.filter(
    (each) => each.isVoidedByHand !== true && spanOver(spans, each) === undefined,
  );
  return { bet: cashOuts.length > 0 || !isWithdrawn(gameOfBet(state, bet), record.position), cashOuts };
}
