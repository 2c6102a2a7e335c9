// The bytes of `createGame`.

import { endsFirstPart, twoParts } from "../base/bytes/first-layouts.ts";
import {
  added,
  fieldsOf,
  flag,
  LABEL_MAX,
  type Layout,
  listOf,
  oneOf,
  optional,
  signed,
  text,
  time,
  whole,
  wholeOrNone,
  word,
} from "../base/bytes/layout.ts";
import { AMOUNT_MAX, BASIS_POINTS, ODDS_SCALE, OUTCOMES_MAX, trusted } from "../base/units.ts";
import type { Draw, Pricing, PricingStrategyName } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import type { Body } from "../apply/declaration.ts";
import { marketTypeLayout } from "./market-kind.ts";
import { pricingLayout, STRATEGIES } from "../pricing/pricing-layout.ts";
import type { CreateGame } from "./create-game.ts";

/** This is more than a draw allows, so that the book can give the refusal. */
const PARTIES_MAX = 32;

type Game = Body<CreateGame>;
type SecondPart = Pick<Game, "marketType" | "line" | "pricing" | "isQuestion" | "ref" | "competition">;

const chances = listOf(whole(0, BASIS_POINTS), OUTCOMES_MAX);

/** In version 1 a pricing has every field, and none of the later ones. */
const firstPricing: Layout<Partial<Pricing>> = {
  write(
    to,
    { strategy = "ratio/pre", virtualStake = 0, commissionBp = 0, margin = 0, tick = 0, prior = [] },
  ) {
    to.byte(STRATEGIES.indexOf(strategy))
      .integer(virtualStake)
      .integer(commissionBp)
      .integer(margin)
      .integer(tick);
    chances.write(to, prior);
  },
  read(from) {
    const pricing: Pricing = {
      strategy: STRATEGIES[from.choice(STRATEGIES.length)] as PricingStrategyName,
      virtualStake: trusted(from.integer(AMOUNT_MAX)),
      commissionBp: from.integer(BASIS_POINTS),
      margin: trusted(from.integer(AMOUNT_MAX)),
      tick: from.integer(ODDS_SCALE),
    };
    const prior = chances.read(from);
    return prior.length === 0 ? pricing : { ...pricing, prior };
  },
};

const draw = fieldsOf<Draw>({ commitments: listOf(word, PARTIES_MAX), revealBy: time });

/** The first part of a command without a draw ends before it. */
const drawOrNone: Layout<Draw | undefined> = {
  write: (to, value) => (value === undefined ? undefined : draw.write(to, value)),
  read: (from) => (endsFirstPart(from) ? undefined : draw.read(from)),
};

export const gameLayout: Layout<Game> = twoParts<
  Game,
  Omit<Game, "marketType" | "line" | "isQuestion" | "ref" | "competition">,
  SecondPart
>(
  fieldsOf({
    question: text(LABEL_MAX, 1),
    category: oneOf(["real", "virtual"], { real: 1, virtual: 1 }),
    outcomes: listOf(text(LABEL_MAX, 1), OUTCOMES_MAX),
    startsAt: wholeOrNone(),
    closesAt: wholeOrNone(),
    pricing: firstPricing,
    draw: drawOrNone,
  }),
  // The second part repeats the pricing as it was asked, because the first part cannot say which fields were left out.
  fieldsOf({
    marketType: optional(marketTypeLayout),
    line: optional(signed),
    pricing: pricingLayout,
    isQuestion: added(SINCE.predictionMarkets, flag),
    ref: added(SINCE.questionRefs, text(LABEL_MAX, 1)),
    competition: added(SINCE.questionRefs, text(LABEL_MAX, 1)),
  }),
  usesSecondPart,
);

function usesSecondPart({ pricing, marketType, line }: Game): boolean {
  const { strategy, virtualStake, commissionBp, margin, tick, odds, pushBp, stakeMin } = pricing;
  if (strategy === "quoted" || [strategy, virtualStake, commissionBp, margin, tick].includes(undefined))
    return true;
  return (odds ?? pushBp ?? stakeMin ?? marketType ?? line) !== undefined;
}
