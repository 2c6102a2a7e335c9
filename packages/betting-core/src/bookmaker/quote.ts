// What a stake would get, before anybody has placed it.

import type { Book } from "../book.ts";
import { potentialReturnOf } from "../features/due/potential-return.ts";
import { LABEL_MAX } from "../kernel/base/bytes/layout.ts";
import type { Rejection, RejectionCode } from "../kernel/base/rejections.ts";
import {
  type GameId,
  type MinorUnits,
  type Odds,
  ODDS_SCALE,
  type OutcomeKey,
  outcomePosition,
  SYSTEM,
  trusted,
  type UnixMillis,
} from "../kernel/base/units.ts";
import type { PlaceBet } from "../kernel/bets/numbered-bet.ts";
import { poolOf } from "../queries/pool-of.ts";
import { outcomeNamed } from "./matches.ts";
import { answerNamed, namesQuestion, recordNamed } from "./questions.ts";
import { Refusal } from "./refusal.ts";

import * as read from "./readers.ts";
import { oddsMovedByStake } from "../queries/odds-moved-by-stake.ts";

/** A quote names no customer, so it knows only the refusals that everybody would get. */
const FOR_EVERYBODY: readonly RejectionCode[] = [
  "betting_closed",
  "outcome_not_offered",
  "stake_too_small",
  "stake_above_cap",
];

export function quoteOf(
  book: Book,
  order: object,
  now: UnixMillis,
): { readonly odds: number | null; readonly potentialPayoutCents: number } | Rejection {
  const { gameId, outcome, stake } = pickedIn(book, order);
  // Odds of 2 are on every tick, and `any` ignores them.
  const bet = {
    actor: SYSTEM,
    gameId,
    outcome,
    stake,
    odds: trusted<Odds>(2 * ODDS_SCALE),
    accept: "any",
  } as const;
  const preview = book.preview({ type: "placeBet", ...bet }, now).outcome;
  if (preview.status === "rejected" && FOR_EVERYBODY.includes(preview.rejection.code))
    return preview.rejection;
  const odds = book.oddsOfStake(gameId, stake)![outcomePosition(outcome)];
  if (odds === null || odds === undefined) return { code: "outcome_not_offered", outcome };
  const pool = poolOf(book, bet, stake);
  return {
    odds: pool === undefined ? odds / ODDS_SCALE : null,
    potentialPayoutCents: potentialReturnOf({ stake, odds, pool }),
  };
}

function pickedIn(book: Book, order: object): { gameId: GameId; outcome: OutcomeKey; stake: MinorUnits } {
  const shared = {
    pick: (value: unknown, name: string) => read.text(value, name, LABEL_MAX),
    stakeCents: read.cents,
  };
  if (namesQuestion(order)) {
    const { question, pick, stakeCents } = read.argumentOf("quote", order, { question: read.id, ...shared });
    const game = recordNamed(book, question);
    return { gameId: trusted(game.text.id), outcome: answerNamed(game, pick), stake: stakeCents };
  }
  const { stakeCents, ...pick } = read.argumentOf("quote", order, {
    match: read.id,
    ...shared,
    market: read.optional(read.text),
  });
  return { ...outcomeNamed(book, pick), stake: stakeCents };
}

/** Explains a refusal of odds that are still shown, because the stake itself would move them. */
export function movedByOwnStake(book: Book, bet: PlaceBet, rejection: Rejection): Refusal | undefined {
  const moved = oddsMovedByStake(book, bet, rejection);
  if (moved === undefined) return undefined;
  return new Refusal(
    rejection,
    `A stake of ${bet.stake} cents gets the odds ${moved.gets / ODDS_SCALE}, because it moves them itself. The question shows ${moved.shown / ODDS_SCALE} for the smallest stake. Call quote for the odds of a stake, and pass its result to bet as quote.`,
  );
}
