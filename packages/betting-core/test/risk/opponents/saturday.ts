// A real book that prices some matches days before their Saturday. Its customers have all the money that they need.

import { CERTAIN, ODDS_SCALE } from "../../../src/kernel/base/units.ts";
import {
  BOOK_VERSION,
  type Book,
  fitMatch,
  type ModelSource,
  standardMarkets,
  unixMillis,
} from "../../../src/index.ts";
import { quoteMarkets } from "../../../src/match-model/price-markets.ts";
import { Desk, type Fields, reason } from "../../contract/desk.ts";
import { HOUR, START } from "../../fixtures.ts";
import { capOf } from "../risk-desk.ts";
import type { DriftingMatch } from "./drifting-market.ts";

export interface Setting {
  readonly version: number;
  readonly rules: Omit<Fields<"setRules">, "reason">;
  /** The prices are this old at the kick-off. */
  readonly ageMs: number;
  /** A feed has just confirmed them, so they count as fresh. */
  readonly isFed?: boolean;
}

export const RULES_OF_0_3: Setting = { version: 4, rules: {}, ageMs: 48 * HOUR };
export const RISK_RULES: Setting = { version: BOOK_VERSION, rules: { risk: {} }, ageMs: 48 * HOUR };

export interface Offered {
  readonly game: number;
  readonly position: number;
  readonly odds: number;
  /** The chance of a win at the closing price, unless the stake goes back. */
  readonly chance: number;
  /** A stake of 1 expects to gain this much at the closing price. */
  readonly value: number;
}

/** The model takes most of the time, so each match is priced once for all books that open it. */
const priced = new WeakMap<
  DriftingMatch,
  { readonly prices: ReturnType<Book["modelPrices"]>; readonly truth: ReturnType<typeof quoteMarkets> }
>();

export class Saturday {
  readonly desk: Desk;
  /** For each match and each of its markets: the outcomes on offer. */
  readonly matches: Offered[][][];

  constructor(matches: readonly DriftingMatch[], { version, rules, ageMs, isFed = false }: Setting) {
    const welcome = { amount: 1_000_000_000, stakeFirst: false };
    this.desk = new Desk({ version, rules: { ...rules, welcome }, openingBankroll: 1e15 });
    this.desk.accept("fundMultiples", { amount: 100_000_000, reason });
    this.matches = matches.map((match, number) => this.#open(match, number, START + ageMs, isFed));
  }

  largestStake(user: string, { game, position }: Offered): number {
    return capOf(this.desk, game, `opt${position + 1}`, user);
  }

  /** @returns whether the book took it */
  bet(actor: string, { game, position, odds }: Offered, stake: number): boolean {
    const bet = { actor, gameId: game, outcome: `opt${position + 1}`, stake, odds, accept: "exact" };
    return this.desk.answer("placeBet", bet) === "accepted";
  }

  /** @returns whether the book took it */
  accumulator(actor: string, picks: readonly Offered[], stake: number): boolean {
    const legs = picks.map(({ game, position, odds }) => ({
      picks: [{ gameId: game, outcome: `opt${position + 1}` }],
      odds,
    }));
    return this.desk.answer("placeMultiple", { actor, stake, legs, accept: "exact" }) === "accepted";
  }

  #open(match: DriftingMatch, number: number, startsAt: number, isFed: boolean): Offered[][] {
    const { desk } = this;
    const { early, closing } = match;
    const kinds = standardMarkets(fitMatch(early as ModelSource)!);
    const { gameIds } = desk.accept("putFixture", {
      ref: `match-${number}`,
      competition: "League",
      participants: [`Home ${number}`, `Away ${number}`],
      startsAt,
      markets: [],
      model: early,
      standardMarkets: kinds,
      ...(isFed && { feed: { name: "odds", updatedAt: desk.now } }),
    });
    const { prices, truth } = priced.get(match) ?? {
      prices: desk.book.modelPrices(unixMillis(desk.now)),
      truth: quoteMarkets(closing, kinds, { overroundBp: 0 }),
    };
    priced.set(match, { prices, truth });
    for (const [market, each] of prices.entries()) desk.apply({ ...each, gameId: gameIds[market]! });
    return truth.map(({ chances }, market) =>
      desk.game(gameIds[market]!).outcomes.flatMap(({ odds }, position) => {
        const chance = chances.wins[position]! / CERTAIN;
        const value = (1 - chances.returned / CERTAIN) * ((chance * (odds ?? 0)) / ODDS_SCALE - 1);
        return odds === null ? [] : { game: gameIds[market]!, position, odds, chance, value };
      }),
    );
  }
}
