// Voids a single bet: it never stood, and its stake goes back or is taken again at other odds.

import type { VoidBet } from "../../commands.ts";
import { strategyOf } from "../../state/payouts/market-prices.ts";
import { stands } from "../../state/payouts/standing.ts";
import { payoutOf } from "../../base/money.ts";
import type { AcceptedOutcome, Outcome } from "../../outcomes.ts";
import { present } from "../../base/present.ts";
import { POOL_MAX } from "../../pricing/parameters.ts";
import { isQuotable } from "../../pricing/quoted.ts";
import { betView, gameOfBet } from "../../state/views/bet-view.ts";
import { invalid, rejected } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import type { BookState } from "../../state/book-state.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { type BetId, type MinorUnits, type Odds, ODDS_SCALE } from "../../base/units.ts";
import { beingDrawn, closedToVoids, voidAll } from "./voiding.ts";

export function voidBet(state: BookState, command: VoidBet): Outcome<"voidBet"> {
  const { type, actor, betId, reason, force, odds } = command;
  if (betId > state.bets.count) return rejected({ code: "bet_not_found", betId });
  const game = gameOfBet(state, betId);
  const { status, gameId, userId, stake, odds: oddsBefore } = betView(state, betId);
  if (status === "cashedOut") return rejected({ code: "bet_closed", betStatus: status });
  if (!stands(state, game, betId)) return voidedBet(state, betId, false);
  const refusal = closedToVoids(state, game) ?? beingDrawn(state, game) ?? oddsFault(game, stake, odds);
  const audit = refusal ?? voidAll(state, { game, bets: [betId], odds }, force);
  if ("code" in audit) return rejected(audit);

  const before = { betId, status, ...audit.before };
  const after = { betId, status: "void", ...audit.after };
  state.note(type, {
    actor,
    gameId,
    userId,
    reason,
    before: odds === undefined ? before : { ...before, odds: oddsBefore / ODDS_SCALE },
    after: odds === undefined ? after : { ...after, odds: odds / ODDS_SCALE, replacedBy: state.bets.count },
  });
  return voidedBet(state, betId, true);
}

export function voidedBet(state: BookState, betId: BetId, changed: boolean): AcceptedOutcome<"voidBet"> {
  return {
    status: "accepted",
    type: "voidBet",
    betId,
    changed,
    ...present("replacedBy", betView(state, betId).replacedBy),
  };
}

function oddsFault(game: GameRecord, stake: MinorUnits, odds: Odds | undefined): Rejection | undefined {
  if (odds === undefined) return undefined;
  // A pool pays its dividend whatever the odds of a bet are.
  if (strategyOf(game).pool) return { code: "wrong_status", gameStatus: game.status };
  const { tick } = game.text.pricing;
  if (odds === 0 || !isQuotable(odds, tick)) return { code: "invalid_odds", tick };
  // Not even `force` may take the sums of a game beyond what its formulas keep exact.
  const fits = Math.max(...game.liabilities) + payoutOf(stake, odds) <= 2 * POOL_MAX;
  return fits ? undefined : invalid("odds", "promise more than one game can hold");
}
