// The bytes of what version 2 added: whole commands, and fields at the end of old ones. Ranges are for the book to test.

import type {
  CommandOf,
  CommandType,
  CreateGame,
  Envelope,
  MarketRequest,
  OpenBook,
  Pricing,
  PricingStrategyName,
  ResettleGame,
  Rules,
  RulesChange,
  SettleGame,
  VoidBet,
  WithdrawOutcome,
} from "../commands.ts";
import { type Facts, FACTS_STATES, type Score } from "../markets/facts.ts";
import { MARKET_TYPES } from "../markets/market-kind.ts";
import type { Odds } from "../base/units.ts";
import {
  fieldsOf,
  flag,
  gameId,
  LABEL_MAX,
  type Layout,
  listOf,
  money,
  number,
  oneOf,
  optional,
  reason,
  signed,
  text,
  time,
  whole,
  WORD_MAX,
} from "../base/bytes/layout.ts";

export const STRATEGIES: readonly PricingStrategyName[] = [
  "ratio/pre",
  "ratio/post",
  "cpmm",
  "lmsr",
  "tote",
  "quoted",
];

type Body<Type extends CommandType> = Omit<CommandOf<Type>, "type" | keyof Envelope>;

const label = text(LABEL_MAX);
const word = text(WORD_MAX);
const score = optional(listOf(number) as Layout<Score>);
const grades = optional(listOf(word));
const recalled = optional(text(131_072));

const pricing = fieldsOf<Partial<Pricing>>({
  strategy: optional(oneOf(STRATEGIES)),
  virtualStake: optional(money),
  commissionBp: optional(number),
  margin: optional(money),
  tick: optional(number),
  prior: optional(listOf(number)),
  odds: optional(listOf(number)),
  pushBp: optional(number),
  stakeMin: optional(money),
});
const market = fieldsOf<MarketRequest>({
  type: oneOf(MARKET_TYPES),
  line: optional(signed),
  period: optional(oneOf(["firstHalf"])),
  pricing,
});
const facts = fieldsOf<Facts>({
  state: oneOf(FACTS_STATES),
  score,
  halfTime: score,
  order: optional(listOf(listOf(number))),
});
const changeableRules = {
  welcome: optional(fieldsOf<Rules["welcome"]>({ amount: money, stakeFirst: flag })),
  shareBp: optional(number),
  pricing: optional(pricing),
};
const rules = fieldsOf<RulesChange>({
  currency: optional(fieldsOf<Rules["currency"]>({ code: word, exponent: number })),
  ...changeableRules,
  stakeMin: optional(money),
});
const deduction: Layout<number | "rule4"> = {
  write: (to, value) => optional(number).write(to, value === "rule4" ? undefined : value),
  read: (from) => optional(number).read(from) ?? "rule4",
};

export type NewType =
  | "putFixture"
  | "changeFixture"
  | "recordFacts"
  | "setPrices"
  | "rescheduleGame"
  | "setRules"
  | "saltHistory"
  | "storeSegment"
  | "recallGame"
  | "forgetArchive";

export const NEW_BODIES: Readonly<Record<NewType, Layout<object>>> = {
  putFixture: fieldsOf<Body<"putFixture">>({
    ref: word,
    competition: label,
    participants: listOf(label),
    name: optional(label),
    startsAt: time,
    inPlay: optional(flag),
    delayMs: optional(number),
    markets: listOf(market),
  }),
  changeFixture: fieldsOf<Body<"changeFixture">>({
    fixtureId: number,
    to: oneOf(["suspended", "open"]),
    reason: optional(reason),
  }),
  recordFacts: fieldsOf<Body<"recordFacts">>({
    fixtureId: number,
    facts,
    previewHash: optional(word),
    reason: optional(reason),
  }),
  setPrices: fieldsOf<Body<"setPrices">>({
    gameId,
    odds: listOf(number),
    validMs: optional(number),
    ifPriceVersion: optional(number),
  }),
  rescheduleGame: fieldsOf<Body<"rescheduleGame">>({
    gameId,
    startsAt: optional(time),
    closesAt: optional(time),
    reason,
  }),
  setRules: fieldsOf<Body<"setRules">>({ ...changeableRules, reason, stakeMin: optional(money) }),
  saltHistory: fieldsOf<Body<"saltHistory">>({ secret: word }),
  storeSegment: fieldsOf<Body<"storeSegment">>({
    before: time,
    rows: number,
    plan: word,
    hash: word,
    node: word,
    voters: listOf(word),
  }),
  recallGame: fieldsOf<Body<"recallGame">>({
    gameId,
    part: number,
    last: flag,
    text: recalled,
    bets: recalled,
  }),
  forgetArchive: fieldsOf<Body<"forgetArchive">>({ before: time, reason }),
};

/** Stands before the new fields of an old command. No optional part of version 1 begins with this byte. */
export const NEW_FIELDS_MARK = 0xff;

export const NEW_FIELDS: Readonly<Partial<Record<CommandType, Layout<object>>>> = {
  openBook: fieldsOf<Pick<OpenBook, "rules">>({ rules }),
  // The pricing comes again as it was asked, because its old place cannot say what was left out.
  createGame: fieldsOf<Pick<CreateGame, "marketType" | "line" | "pricing">>({
    marketType: optional(oneOf(MARKET_TYPES)),
    line: optional(signed),
    pricing,
  }),
  withdrawOutcome: fieldsOf<Pick<WithdrawOutcome, "deduction">>({ deduction }),
  voidBet: fieldsOf<Pick<VoidBet, "odds">>({ odds: whole<Odds>() }),
  settleGame: fieldsOf<Pick<SettleGame, "grades">>({ grades }),
  resettleGame: fieldsOf<Pick<ResettleGame, "grades" | "voided" | "previewHash">>({
    grades,
    voided: optional(flag),
    previewHash: optional(word),
  }),
};
