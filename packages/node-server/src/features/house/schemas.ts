// The schemas of requests and answers about the house's rules, money and audit log.
import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { Type } from "typebox";
import {
  Amount,
  AmountOrZero,
  Balance,
  BasisPoints,
  closed,
  Count,
  Id,
  Index,
  OPEN_LIST,
  pageOf,
  Strategy,
  Text,
  Time,
  UserId,
} from "../../contract/scalars.ts";
import { defaultPricingFields } from "../games/schemas.ts";
import { PointsGame } from "../points/schemas.ts";
import { riskRuleFields } from "../risk/schemas.ts";
import { multipleRuleFields, MultiplesTotals } from "./multiples-schemas.ts";

export const BankrollBody = closed({ amount: Amount, reason: Text });

export const Currency = closed({
  code: Type.String({ pattern: "^[A-Z]{3}$", description: "an ISO 4217 code such as EUR, or XXX for none" }),
  exponent: Type.Integer({ minimum: 0, maximum: 4, description: "Decimals of an amount" }),
});
export const Allowance = closed({ amount: Amount, everyDays: Type.Integer({ minimum: 1, maximum: 365 }) });
/** These rules matter once a book is open to other people. */
export const openingRuleFields = {
  site: Type.Optional(
    closed(
      {
        coins: Type.String({
          minLength: 1,
          maxLength: 32,
          description: "The name of the coins, such as gems",
        }),
        stake: Type.Integer({ minimum: 10, maximum: 1_000_000, description: "A usual stake" }),
      },
      { description: "Only a site's book has it, from its first start and for life" },
    ),
  ),
  payments: Type.Optional(
    Type.Enum(["self", "cashier", "none"], { description: "Who moves money; absent is self" }),
  ),
  verifiedOnly: Type.Optional(Type.Boolean({ description: "Only verified customers pay and bet" })),
  table: Type.Optional(Type.Boolean({ description: "Members see the club's leaderboard" })),
  refuseGuessedPrices: Type.Optional(
    Type.Boolean({ description: "The book takes no model that was guessed from results" }),
  ),
  refuseImplausibleOdds: Type.Optional(
    Type.Boolean({ description: "The chances of quoted odds must sum to between 90 % and 200 % a place" }),
  ),
  payoutsByClaim: Type.Optional(
    Type.Boolean({ description: "A cashier's key gets waiting withdrawals only by claiming them" }),
  ),
  finalWithdrawals: Type.Optional(
    Type.Boolean({ description: "A customer cannot cancel a withdrawal, not even during its review" }),
  ),
  archiveEarly: Type.Optional(
    Type.Boolean({ description: "A large book archives decided singles after 2 days instead of 30" }),
  ),
  oddsLadder: Type.Optional(
    Type.Boolean({ description: "The model's odds above 10 are rounded down to steps of 0.5, 1 or 5" }),
  ),
  timeZone: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 64,
      description: "Where the days of reports and the leaderboard's weeks begin, such as Europe/Rome",
    }),
  ),
  showPicks: Type.Optional(
    Type.Boolean({ description: "With play money, members see each other's picks once a match has begun" }),
  ),
  overroundBp: Type.Optional(
    Type.Integer({ minimum: 0, maximum: 5_000, description: "The overround of prices from feeds and files" }),
  ),
  linkAccounts: Type.Optional(
    Type.Boolean({ description: "Exclusions and limits hold for all accounts of a person" }),
  ),
  confirmLoosening: Type.Optional(
    Type.Boolean({
      description: "Looser limits and the end of a long exclusion need the customer's confirmation",
    }),
  ),
  promptLimits: Type.Optional(
    Type.Boolean({ description: "Customers are offered a first limit, and reminded of their net deposits" }),
  ),
  showNotices: Type.Optional(
    Type.Boolean({ description: "The page shows the betting rules, and says in play that broadcasts lag" }),
  ),
  membersOnly: Type.Optional(
    Type.Boolean({
      description:
        "Only those who are signed in see matches, prices and results. Until somebody sets it, it is on unless anybody may sign up",
    }),
  ),
  sideBets: Type.Optional(
    Type.Boolean({
      description:
        "The page of a season for points also offers bets. By default it does if the season has any",
    }),
  ),
  holdSaleGains: Type.Optional(
    Type.Boolean({ description: "A cash-out's gain is withdrawn only after its results, or after 24 hours" }),
  ),
  pendingMoney: Type.Optional(
    Type.Boolean({
      description:
        "A cash-out's price, and what it wins, is withdrawn only after its results or 24 hours, and not " +
        "while it waits in the inbox. It takes the place of holdSaleGains",
    }),
  ),
  reviewGains: Type.Optional(
    Type.Boolean({
      description: "An unusual gain can be neither staked nor withdrawn until an admin approves it",
    }),
  ),
  confirmResults: Type.Optional(
    Type.Enum(["oneSource", "twoSources", "person"], {
      description: "Who must confirm a result or a real start before a feed records it; absent is oneSource",
    }),
  ),
};

const profitLimit = (description: string) =>
  Type.Integer({ minimum: 0, maximum: 100_000_000_000, description });
const ProfitLimits = closed({
  personMax: profitLimit("The profit that one person may withdraw between two reviews"),
  weekMax: profitLimit("The profit that all persons together may withdraw without a review in seven days"),
});

const SaleCut = Type.Integer({
  minimum: 0,
  maximum: 5_000,
  description: "What a cash-out at quoted odds pays less than the bet is worth",
});

const lag = (description: string) => Type.Integer({ minimum: 0, maximum: 300_000, description });
const InPlayRules = closed({
  feedLagMs: lag("How long a goal can take to arrive, unless a person has taken its match over"),
  handLagMs: lag("How long a goal can take to arrive in a match that a person has taken over"),
});

const ruleFields = {
  ...openingRuleFields,
  allowance: Type.Optional(Type.Union([Allowance, Type.Null()], { description: "Play money; null ends it" })),
  welcome: Type.Optional(
    closed(
      { amount: AmountOrZero, stakeFirst: Type.Optional(Type.Boolean()) },
      { description: "The gift of a new account, and whether it must be staked before a withdrawal" },
    ),
  ),
  shareBp: Type.Optional(
    Type.With(BasisPoints, { description: "The part of an outcome's cap that one bet may take" }),
  ),
  stakeMin: Type.Optional(Type.With(Amount, { description: "The least stake, unless a game has its own" })),
  saleCutBp: Type.Optional(SaleCut),
  pricing: Type.Optional(closed(defaultPricingFields, { description: "The defaults of new games" })),
  multiples: Type.Optional(Type.Partial(closed(multipleRuleFields), { additionalProperties: false })),
  inPlay: Type.Optional(
    Type.Union([Type.Partial(InPlayRules, { additionalProperties: false }), Type.Null()], {
      description:
        "Bets in play wait out these lags. The defaults are 90000 and 10000, and null turns the rule off",
    }),
  ),
  points: Type.Optional(
    Type.Union([Type.Partial(PointsGame, { additionalProperties: false }), Type.Null()], {
      description:
        "The club's game for points, or null for money. A season in which somebody has played keeps its game",
    }),
  ),
  reviewProfit: Type.Optional(
    Type.Union([Type.Partial(ProfitLimits, { additionalProperties: false }), Type.Null()], {
      description: "With a cashier, a withdrawal of more profit waits for a review. Null turns the rule off",
    }),
  ),
  risk: Type.Optional(
    Type.Union([Type.Partial(closed(riskRuleFields), { additionalProperties: false }), Type.Null()], {
      description:
        "Limits by match and by person. What is left out has its default, and null turns the rule off",
    }),
  ),
};
export const RulesBody = closed({
  ...ruleFields,
  ifUnchanged: IfUnchanged,
  bankroll: Type.Optional(
    Type.With(Amount, {
      description:
        "With a book's first cashier: the money that the house has set aside. It replaces the bankroll",
    }),
  ),
  reason: Text,
});
/** The value of `QUORUMBOOK_RULES`. It may be a copy of `GET /api/rules`. */
export const NewRules = closed({
  version: Type.Optional(Type.Integer({ description: "Ignored: a new book has the newest version" })),
  hadCashier: Type.Optional(Type.Boolean({ description: "Ignored: it follows from what has happened" })),
  payUrl: Type.Optional(Type.String({ description: "Ignored: QUORUMBOOK_PAY_URL sets it" })),
  seasonGame: Type.Optional(PointsGame),
  pointsOnly: Type.Optional(Type.Boolean({ description: "Ignored: it follows from sideBets" })),
  currency: Type.Optional(Currency),
  ...ruleFields,
});
export type NewRules = Type.Static<typeof NewRules>;

export const RulesAnswer = closed({
  version: Count,
  currency: Currency,
  welcome: closed({ amount: Count, stakeFirst: Type.Boolean() }),
  shareBp: BasisPoints,
  ...openingRuleFields,
  allowance: Type.Optional(Allowance),
  hadCashier: Type.Optional(
    Type.Boolean({ description: "The book has no cashier now, but had one, so its money may be real" }),
  ),
  payUrl: Type.Optional(
    Type.String({ description: "Where a customer pays a requested deposit; {id} stands for its id" }),
  ),
  stakeMin: Type.Optional(Amount),
  saleCutBp: Type.Optional(SaleCut),
  multiples: Type.Optional(closed(multipleRuleFields)),
  inPlay: Type.Optional(InPlayRules),
  points: Type.Optional(PointsGame),
  seasonGame: Type.Optional(
    Type.With(PointsGame, { description: "The game of the present season, if that is for points" }),
  ),
  pointsOnly: Type.Optional(
    Type.Boolean({ description: "The season is for points without side bets, so the page shows no money" }),
  ),
  risk: Type.Optional(closed(riskRuleFields)),
  reviewProfit: Type.Optional(ProfitLimits),
  pricing: closed({
    strategy: Strategy,
    virtualStake: Amount,
    commissionBp: Count,
    margin: Count,
    marginMax: Type.Optional(Count),
    tick: Count,
    stakeMin: Type.Optional(Amount),
  }),
});

export const BookAnswer = closed({
  index: Index,
  house: Balance,
  escrow: Balance,
  balances: Balance,
  openingBankroll: Count,
  deposits: Count,
  withdrawals: Count,
  exposure: Count,
  openGames: Count,
  debts: Type.Optional(Count),
  customerFunds: Type.Optional(Count),
  owedToCustomers: Type.Optional(
    Type.With(Balance, { description: "`customerFunds` and the unpaid withdrawals" }),
  ),
  openStakes: Type.Optional(
    Type.With(Balance, { description: "The stakes of all open bets. It can lag behind a large result" }),
  ),
  held: Type.Optional(Count),
  requested: Type.Optional(Count),
  chargebacks: Type.Optional(Count),
  multiples: MultiplesTotals,
});

export const StatementPage = pageOf(
  closed({
    index: Index,
    at: Time,
    cause: Type.Enum(["bankroll", "welcome", "margin", "result", "adjustment", "multiples", "credit"], {
      description: OPEN_LIST,
    }),
    amount: Balance,
    house: Balance,
    gameId: Type.Optional(Id),
    fixtureId: Type.Optional(Id),
    userId: Type.Optional(UserId),
  }),
);

const AuditFacts = Type.Record(Type.String(), Type.Unknown());
export const AuditPage = pageOf(
  closed({
    index: Index,
    at: Time,
    actor: Type.String(),
    action: Type.String(),
    gameId: Type.Optional(Id),
    fixtureId: Type.Optional(Id),
    userId: Type.Optional(UserId),
    reason: Type.Optional(Type.String()),
    before: Type.Optional(AuditFacts),
    after: Type.Optional(AuditFacts),
  }),
);
