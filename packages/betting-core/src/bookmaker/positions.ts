// The positions and the chart of questions with moving odds.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { chanceHistory } from "../features/questions/chances.ts";
import { holdingsOf, saleGainsOf } from "../features/questions/holdings.ts";
import { priceOfPayout, priceOfPayouts } from "../features/cash-outs/price-of-payout.ts";
import { trusted, type UnixMillis } from "../kernel/base/units.ts";
import { type GameRecord, hasPositions } from "../kernel/games/game-record.ts";
import { statusAt } from "../kernel/games/stops.ts";
import { allOf } from "./all-of.ts";
import { ownOptions } from "./list-query.ts";
import type { ChancePoint, Position } from "./question-values.ts";
import { questionIdOf, recordNamed } from "./questions.ts";
import { dateOf } from "./times.ts";

import * as read from "./readers.ts";

/** The question with the customer's newest open bet comes first. */
export function listPositions(book: Book, customer: unknown, query: unknown, now: UnixMillis): Position[] {
  const userId = read.customer(customer, "positions: customer");
  const { question } = read.argumentOf("positions", query ?? {}, { question: read.optional(read.id) });
  const state = stateOf.get(book)!;
  const account = state.accounts.find(userId);
  const games =
    question === undefined
      ? allOf((page) => book.bets({ userId, status: "open", ...page })).map(
          ({ gameId }) => state.games.get(gameId)!,
        )
      : [movingQuestion(book, "positions", question)];
  return [...new Set(games)].filter(mayHavePositions).flatMap((game) => {
    const { id, labels } = game.text;
    const sells = hasPositions(game) && statusAt(state, game, now) === "open";
    const gains = saleGainsOf(state, account, game);
    const holdings = holdingsOf(state, account, game);
    const stakeLeftCents = holdings.reduce((sum, { stake }) => sum + stake, 0);
    const payouts = holdings.map(({ payout }) => payout);
    const worth = stakeLeftCents === 0 ? 0 : sells ? priceOfPayouts(state, game, payouts) : null;
    const gained = gains.reduce((sum: number, gain) => sum + (gain ?? 0), 0);
    const total = {
      stakeLeftCents,
      salePriceCents: worth,
      profitCents: worth === null ? null : worth - stakeLeftCents + gained,
    };
    return holdings.flatMap(({ stake, payout }, position) => {
      const gain = gains[position];
      if (stake === 0 && gain === undefined) return [];
      const price = stake === 0 ? 0 : sells ? priceOfPayout(state, game, position, payout) : null;
      return {
        question: questionIdOf(trusted(id)),
        pick: labels[position]!,
        stakeLeftCents: stake,
        potentialPayoutCents: payout,
        salePriceCents: price,
        profitCents: price === null ? null : price - stake + (gain ?? 0),
        total,
      };
    });
  });
}

export function chanceHistoryOf(book: Book, question: unknown, query: unknown): ChancePoint[] {
  ownOptions("chanceHistory", query, []);
  const game = movingQuestion(book, "chanceHistory", read.id(question, "chanceHistory: question"));
  return chanceHistory(stateOf.get(book)!, game).map(({ at, chances }) => ({ at: dateOf(at), chances }));
}

/** @throws RangeError if the question has other odds */
export function movingQuestion(book: Book, method: string, id: string): GameRecord {
  const game = recordNamed(book, id);
  if (game.text.pricing.strategy === "lmsr") return game;
  throw new RangeError(`${method}: "${game.text.question}" was not asked with odds: "moving".`);
}

function mayHavePositions({ text, trading, result }: GameRecord): boolean {
  return text.pricing.strategy === "lmsr" && (trading?.fixture ?? 0) === 0 && result === null;
}
