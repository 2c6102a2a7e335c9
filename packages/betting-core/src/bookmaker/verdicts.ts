// Reads the result of a question: one answer, those of a dead heat, or the share of each.

import { isRecord, shown, wrong } from "../kernel/base/arguments.ts";
import { BASIS_POINTS, type OutcomeKey, outcomePosition } from "../kernel/base/units.ts";
import type { Verdict } from "../kernel/base/values.ts";
import type { GameRecord } from "../kernel/games/game-record.ts";
import { strategyOf } from "../kernel/games/market-prices.ts";
import { decisionOf } from "../kernel/settlement/decision.ts";
import { answerNamed, readText } from "./questions.ts";
import { Refusal } from "./refusal.ts";

import * as read from "./readers.ts";

interface Answers {
  readonly picks: readonly string[];
  /** One for each pick, in basis points. */
  readonly shares?: readonly number[];
}

export function readAnswers(value: unknown, name: string): Answers {
  if (Array.isArray(value)) {
    if (value.length === 0) throw wrong(name, "an answer, or a list with at least one", value);
    return { picks: read.list(readText, "a list")(value, name) };
  }
  if (!isRecord(value)) return { picks: [readText(value, name)] };
  const picks = Object.keys(value).map((pick) => readText(pick, `${name}'s name`));
  const shares = picks.map((pick) => readShare(value[pick], `${name}[${shown(pick)}]`));
  const sum = shares.reduce((all, share) => all + share, 0);
  // Each share may be rounded to four decimals.
  if (!(Math.abs(sum - 1) * BASIS_POINTS < shares.length))
    throw new RangeError(`${name} must have shares that add up to 1, not to ${Number(sum.toFixed(4))}.`);
  return { picks, shares: shares.map((share) => Math.round(share * BASIS_POINTS)) };
}

/** Betting closes before the book sees the result, so a result that it would refuse must throw here. */
export function verdictOf(game: GameRecord, { picks, shares }: Answers): Verdict {
  const winners = picks.map((pick) => answerNamed(game, pick));
  const twice = picks.find((_, at) => winners.indexOf(winners[at]!) < at);
  if (twice !== undefined)
    throw new RangeError(
      `settle: answer names ${shown(twice)} twice. For unequal parts, give shares, such as { Yes: 0.75, No: 0.25 }.`,
    );
  const one = winners.length === 1 ? { winner: winners[0]! } : { winners };
  const verdict = shares === undefined ? one : byShares(game, winners, shares);
  const decision = decisionOf(game, verdict);
  if ("code" in decision) throw new Refusal(decision);
  return verdict;
}

function byShares(game: GameRecord, named: readonly OutcomeKey[], given: readonly number[]): Verdict {
  if (strategyOf(game).pool)
    throw new RangeError("settle: a pool takes no shares. Give one answer, or a list for a dead heat.");
  if (!game.text.isQuestion)
    throw new RangeError(
      "settle: this question takes no shares, because ask has not opened it in a book of version 9. Give one answer, or a list for a dead heat.",
    );
  const shares = game.staked.map(() => 0);
  for (const [at, key] of named.entries()) shares[outcomePosition(key)] = given[at]!;
  return { shares };
}

function readShare(value: unknown, name: string): number {
  if (typeof value === "number" && value >= 0 && value <= 1) return value;
  throw read.mistake(name, "a share from 0 to 1, such as 0.7 for 70 %", value, "number");
}
