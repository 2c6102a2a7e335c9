// What a decision about bets would do to each customer's balance. It changes nothing, and may read files.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Steps } from "../../kernel/base/steps.ts";
import type { BetId, Odds } from "../../kernel/base/units.ts";
import type { Verdict } from "../../kernel/base/values.ts";
import type { Move } from "../../kernel/bets/bet-history.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { VOID } from "../../kernel/games/game-result.ts";
import { decisionOf } from "../../kernel/settlement/decision.ts";
import { paidFor } from "../../kernel/settlement/grade.ts";
import { gradeUnder, promiseOf } from "../../kernel/settlement/payout-rule.ts";
import { takesSpans } from "../corrections/voiding.ts";
import { withoutCashOuts } from "../due/due.ts";
import { factsOf } from "../due/facts.ts";
import { gainOfMove, movesDue } from "../due/moves.ts";
import { recordOfSingle } from "../due/read-single.ts";
import { marketsReachedBy } from "../fixtures/deciding-matches.ts";
import { asDue } from "../multiples/change-multiple.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import { planSpan, type VoidsPlan } from "../positions/plan-voids.ts";
import { planFor, type VoidBetsQuery } from "../positions/void-bets.ts";
import { planStart, type StartQuery } from "../starts/plan-start.ts";
import { addGain, type Gains, gainsOfResults, newResultsOf } from "./gains-of-results.ts";
import type { Item, MatchResult } from "../inbox/protection.ts";

export type BetDecision =
  | { readonly type: "results"; readonly results: readonly MatchResult[] }
  /** Without a verdict, the game is voided. */
  | { readonly type: "verdict"; readonly gameId: number; readonly verdict?: Verdict }
  | { readonly type: "voidBet" | "voidSale"; readonly betId: BetId; readonly odds?: Odds }
  | { readonly type: "voidMultiple" | "voidMultipleSale"; readonly multipleId: number }
  | { readonly type: "span"; readonly span: VoidBetsQuery }
  | { readonly type: "start"; readonly start: StartQuery };

/** A span that is voided in slices is weighed in one step, up to so many singles. Beyond that, its first slice counts. */
const SLICED_BETS_MAX = 20_000;

/** A decision that the book would refuse may have gains all the same, so ask its preview too. */
export function* gainsOfDecision(state: BookState, decision: BetDecision, at: number): Steps<Gains> {
  const gains: Gains = new Map();
  switch (decision.type) {
    case "results": {
      const results = [];
      for (const each of decision.results) {
        results.push(...newResultsOf(state, each, at));
        yield;
      }
      return yield* gainsOfResults(state, results);
    }
    case "verdict": {
      const game = state.games.get(decision.gameId);
      if (game === undefined) return gains;
      const result = decision.verdict === undefined ? VOID : decisionOf(game, decision.verdict);
      return "code" in result ? gains : yield* gainsOfResults(state, [{ game, result }]);
    }
    case "voidBet":
    case "voidSale": {
      const { type, betId, odds } = decision;
      if (betId > state.bets.count) return gains;
      const voided = { id: betId, onlyCashOuts: type === "voidSale", ...present("odds", odds) };
      addGain(gains, state.ownerOf(betId), gainOfVoidedBet(state, voided));
      return gains;
    }
    case "voidMultiple":
    case "voidMultipleSale": {
      const before = state.multiples.held(decision.multipleId);
      if (before === undefined) return gains;
      addGain(
        gains,
        before.account,
        gainOfVoidedMultiple(state, before, decision.type === "voidMultipleSale"),
      );
      return gains;
    }
    case "span": {
      const plan = wholeSpan(state, decision.span) ?? planFor(state, decision.span);
      if (!("code" in plan)) addVoids(state, gains, plan);
      return gains;
    }
    case "start": {
      const plan = planStart(state, decision.start, at);
      if ("code" in plan) return gains;
      addVoids(state, gains, plan.voids);
      for (const { game, moves } of plan.restored) addMoves(state, gains, game, moves);
      return gains;
    }
    default:
      return decision satisfies never;
  }
}

/** It reads no file if the bet is in memory. */
export function gainOfVoidedBet(
  state: BookState,
  { id, onlyCashOuts, odds }: Item<"voidedBets">,
  facts = factsOf(state),
): number {
  const record = recordOfSingle(state, id);
  const game = facts.gameOf(record.game);
  const after = onlyCashOuts === true ? withoutCashOuts(record) : { ...record, isVoidedByHand: true };
  const moves = movesDue(state, id, facts, after);
  const again = odds === undefined || moves.length === 0 ? 0 : gainOfReplacement(state, game, id, odds);
  return moves.reduce((sum, move) => sum + gainOfMove(state, game, move), again);
}

export function gainOfVoidedMultiple(state: BookState, before: MultipleRecord, onlyCashOuts = false): number {
  const after = onlyCashOuts ? withoutCashOuts(before) : { ...before, isVoidedByHand: true };
  return asDue(after, factsOf(state)).payout - before.payout;
}

function wholeSpan(state: BookState, span: VoidBetsQuery): VoidsPlan | undefined {
  const match =
    "fixtureId" in span && span.inSlices === true ? state.fixtures.get(span.fixtureId) : undefined;
  if (match === undefined) return undefined;
  const games = marketsReachedBy(state, match, span.until)
    .map((id) => state.games.get(id)!)
    .filter((game) => takesSpans(state, game));
  const plan = planSpan(state, games, span, SLICED_BETS_MAX);
  return "code" in plan ? undefined : plan;
}

function addVoids(state: BookState, gains: Gains, { games, multiples }: VoidsPlan): void {
  for (const { game, moves } of games) addMoves(state, gains, game, moves);
  for (const { before, after } of multiples) addGain(gains, before.account, after.payout - before.payout);
}

function addMoves(state: BookState, gains: Gains, game: GameRecord, moves: readonly Move[]): void {
  for (const move of moves) addGain(gains, state.ownerOf(move.bet), gainOfMove(state, game, move));
}

function gainOfReplacement({ bets }: BookState, game: GameRecord, bet: number, odds: number): number {
  const stake = bets.stake.get(bet);
  if (game.result === null) return 0 - stake;
  return paidFor(gradeUnder(game.result, bets.outcome.get(bet)), stake, promiseOf(game, stake, odds)) - stake;
}
