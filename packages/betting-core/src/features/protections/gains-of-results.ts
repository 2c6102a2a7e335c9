// What new results would do to balances, with singles and multiples together. It changes nothing.

import type { BookState } from "../../all-features/book-state.ts";
import type { Steps } from "../../kernel/base/steps.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { GameResult } from "../../kernel/games/game-result.ts";
import { standingStakeOf, stands } from "../../kernel/games/standing.ts";
import { gradesUnder } from "../../kernel/settlement/decision.ts";
import { payoutUnder } from "../../kernel/settlement/payout-rule.ts";
import { planFacts } from "../matches/plan-facts.ts";
import { effectsOf, type Results } from "../positions/effect-on-legs.ts";
import type { MatchResult } from "../inbox/protection.ts";

export interface NewResult {
  readonly game: GameRecord;
  readonly result: GameResult;
}

/** The change of each account's balance. */
export type Gains = Map<number, number>;

/** A step over this many bets takes about a millisecond. */
const BETS_PER_STEP = 1_024;
const MULTIPLES_PER_STEP = 128;

export function addGain(gains: Gains, account: number, gain: number): void {
  if (gain !== 0) gains.set(account, (gains.get(account) ?? 0) + gain);
}

/** Facts that the book would refuse give none. */
export function newResultsOf(state: BookState, { fixtureId, facts }: MatchResult, at: number): NewResult[] {
  const plan = planFacts(state, { fixtureId, facts, reason: "a preview needs none" }, at);
  if ("code" in plan) return [];
  return plan.markets.flatMap(({ game, decision }) => (decision ? { game, result: decision } : []));
}

/** O(bets of these games). The book may change between two steps. */
export function* gainsOfResults(state: BookState, results: readonly NewResult[]): Steps<Gains> {
  const gains: Gains = new Map();
  let read = 0;
  for (const each of results) {
    for (let bet = each.game.lastBet; bet !== 0; bet = state.bets.previousOfGame.get(bet)) {
      addGain(gains, state.ownerOf(bet), gainOfSingle(state, each, bet));
      if (++read % BETS_PER_STEP === 0) yield;
    }
  }
  for (const { account, before, after } of effectsOf(state, gradesOf(results))) {
    addGain(gains, account, after.payout - before.payout);
    if (++read % MULTIPLES_PER_STEP === 0) yield;
  }
  return gains;
}

export function gainOfSingle(state: BookState, { game, result }: NewResult, bet: number): number {
  if (!stands(state, game, bet)) return 0;
  const stake = standingStakeOf(state, bet);
  return payoutUnder(state, game, result, bet, stake) - payoutUnder(state, game, game.result, bet, stake);
}

export function gradesOf(results: readonly NewResult[]): Results {
  return new Map(results.map(({ game, result }) => [game.text.id, gradesUnder(game, result)]));
}
