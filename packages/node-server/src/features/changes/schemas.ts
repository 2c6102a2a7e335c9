// The schemas of the list of changes: see docs/guides/changes.md.
import { CHANGE_TYPES } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { Consistency } from "../../contract/requests.ts";
import {
  Balance,
  BetStatus,
  closed,
  Count,
  Grade,
  Id,
  Index,
  Odds,
  OPEN_LIST,
  OutcomeKey,
  Time,
  UserId,
} from "../../contract/scalars.ts";
import { NewFacts } from "../fixtures/schemas.ts";

export const LIMIT_DEFAULT = 100;

const maybe = <Schema extends Type.TSchema>(schema: Schema, description: string) =>
  Type.Optional(Type.With(schema, { description }));

export const ChangesQuery = closed({
  cursor: Type.Optional(
    Type.String({
      pattern: "^(now|[0-9a-f]{16}(-[0-9]{1,15}){3,4})$",
      description:
        "the nextCursor of a page, the cursor of an item, or `now`. Without one, the change feed starts at the book's first entry",
    }),
  ),
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 1_000, default: LIMIT_DEFAULT })),
  // Entry points and balancers give a read four and a half seconds.
  wait: maybe(
    Type.Integer({ minimum: 0, maximum: 4 }),
    "If nothing is new, the response waits this many seconds for an item",
  ),
  consistency: Consistency,
});

export const ChangedLeg = closed({
  picks: Type.Array(closed({ gameId: Id, outcome: OutcomeKey })),
  odds: Type.Number(),
});

export const ChangedMoney = closed({
  userId: UserId,
  seq: Type.With(Count, {
    description: "The number of the row in the book's ledger, which all customers share. It can skip numbers",
  }),
  amount: Type.With(Balance, {
    description: "What the customer gains, in minor units. A stake is below zero",
  }),
  balance: Type.With(Balance, { description: "The customer's balance afterwards" }),
  debt: maybe(
    Count,
    "In a site's book: what the user owes afterwards. They can then neither bet nor withdraw",
  ),
  openStakeChange: maybe(
    Balance,
    "What the item adds to the open stake. It is absent only if the bet's segment was deleted",
  ),
});

export const ChangedBet = closed({
  id: Id,
  gameId: Id,
  status: maybe(BetStatus, "The status afterwards. It is absent if the item leaves it as it was"),
  fixtureId: maybe(Id, "With betPlaced, if the game is a market of a fixture"),
  outcome: maybe(OutcomeKey, "With betPlaced"),
  stake: maybe(Count, "With betPlaced"),
  odds: maybe(Odds, "With betPlaced"),
});

export const ChangedMultiple = closed({
  id: Id,
  stake: maybe(Count, "With multiplePlaced: the stake of each line"),
  folds: maybe(Type.Array(Count), "With multiplePlaced: the numbers of legs in its lines"),
  legs: maybe(Type.Array(ChangedLeg), "With multiplePlaced"),
  places: maybe(Type.Array(ChangedLeg), "With multiplePlaced, if it is an each-way bet"),
});

export const ChangedPayment = closed({
  id: Id,
  userId: maybe(UserId, "With withdrawalPaid"),
  amount: maybe(Count, "With withdrawalPaid"),
});

export const ChangedGame = closed({
  id: Id,
  question: maybe(Type.String(), "With gameOpened"),
  outcomes: maybe(Type.Array(Type.String()), "With gameOpened: the labels of opt1, opt2 and so on"),
  winner: maybe(OutcomeKey, "A result has one of winner, winners, grades and push"),
  winners: Type.Optional(Type.Array(OutcomeKey)),
  grades: Type.Optional(Type.Array(Grade)),
  push: Type.Optional(Type.Literal(true)),
  withdrawn: maybe(OutcomeKey, "With outcomeWithdrawn"),
  deduction: maybe(
    Count,
    "With outcomeWithdrawn: the percentage that it takes off the winnings of earlier bets",
  ),
});

export const ChangedFixture = closed({
  id: Id,
  facts: maybe(NewFacts, "With fixtureResult. They replace all earlier facts"),
  withdrawn: maybe(Id, "With runnerWithdrawn: the participant's number"),
  deduction: maybe(
    Count,
    "With runnerWithdrawn: the percentage that it takes off the winnings of earlier bets",
  ),
});

export const ChangeAnswer = closed({
  id: Type.String({
    description: "No other item of any book has it. It begins with the Book-Id of its time",
  }),
  cursor: Type.String({ description: "Send it as `cursor` to resume right after this item" }),
  index: Index,
  at: Time,
  type: Type.Enum(CHANGE_TYPES, { description: OPEN_LIST }),
  money: maybe(ChangedMoney, "The item's row of the ledger. Count it even if you do not know the type"),
  bet: Type.Optional(ChangedBet),
  multiple: Type.Optional(ChangedMultiple),
  payment: Type.Optional(ChangedPayment),
  game: Type.Optional(ChangedGame),
  fixture: Type.Optional(ChangedFixture),
  season: maybe(Count, "With seasonStarted: its number"),
});
export type ChangeAnswer = Type.Static<typeof ChangeAnswer>;

export const ChangesPage = closed({
  items: Type.Array(ChangeAnswer),
  nextCursor: Type.String({
    description:
      "Send it as `cursor` for what comes next. It is never null, because the change feed has no end",
  }),
  hasMore: Type.Boolean({
    description:
      "If it is false, you have all that is final now. In a linearizable read, it stays true while a result is being paid",
  }),
});
