// The small schemas that requests and answers are made of.
import { SPORTS } from "@quorumbook/betting-core";
import { Type } from "typebox";

/** Largest single amount, in minor units (1e11). */
const AMOUNT_MAX = 100_000_000_000;
const SAFE = Number.MAX_SAFE_INTEGER;

/** The description of a list that a release may lengthen. */
export const OPEN_LIST = "This is an open list: a release may add to it";

export const Amount = Type.Integer({
  minimum: 1,
  maximum: AMOUNT_MAX,
  description: "Money in minor units: 1250 is 12.50",
});
export const Balance = Type.Integer({ minimum: -SAFE, maximum: SAFE, description: "Money in minor units" });
export const Count = Type.Integer({ minimum: 0, maximum: SAFE });
export const Index = Type.Integer({ minimum: 0, maximum: SAFE, description: "A log index" });
/** Ids end at 2^32. A larger one passes here, and the book answers that it does not exist. */
export const Id = Type.Integer({ minimum: 1, maximum: SAFE });
export const Odds = Type.Number({
  exclusiveMinimum: 1,
  maximum: 1000,
  description: "Decimal odds with at most four decimals",
});
export const OddsOrNull = Type.Union([Odds, Type.Null()]);

export const TEXT_LENGTH_MAX = 200;
export const TEXT_PATTERN = "^(?=[\\s\\S]*\\S)[^\\u0000-\\u001f\\u007f]*$";
/** A text is printable and not blank. Clients show it as text, never as markup. */
export const Text = Type.String({
  minLength: 1,
  maxLength: TEXT_LENGTH_MAX,
  pattern: TEXT_PATTERN,
  description: "text on one line, not blank, without tabs or other control characters",
});
export const PublicReason = Type.Optional(
  Type.With(Text, { description: "What the customers see of a correction: text on one line" }),
);
/** Text that the book looks up, such as an outcome's key. */
export const Name = Type.String({ minLength: 1, maxLength: 64 });
export const NodeId = Type.String({
  pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$",
  description: "1 to 63 of A-Z a-z 0-9 . _ -, with a letter or digit first",
});
export const UserId = Type.String({ minLength: 1, maxLength: 128 });
export const Time = Type.String({ format: "date-time", maxLength: 40, description: "RFC 3339" });
/** The `requestId` of a bet over the WebSocket is such a key too. Each user has one set of keys for both ways. */
export const IdempotencyKey = Type.String({
  pattern: "^[A-Za-z0-9._~-]{8,64}$",
  description: "8 to 64 of A-Z a-z 0-9 . _ ~ -",
});

export const Category = Type.Enum(["real", "virtual"]);
export const GameStatus = Type.Enum(["open", "suspended", "closed", "settled", "voided"]);
export const BetStatus = Type.Enum(["open", "won", "lost", "void", "cashedOut"]);
export const AcceptPolicy = Type.Enum(["exact", "better", "any"]);

/** How a game's odds follow its bets. Under `quoted` they do not: people or feeds set them. */
export const Strategy = Type.Enum(["ratio/pre", "ratio/post", "cpmm", "lmsr", "tote", "quoted"]);

export const OutcomeKey = Type.String({
  pattern: "^opt[1-9][0-9]?$",
  description: "an outcome's key, such as opt1",
});
export const BasisPoints = Type.Integer({ minimum: 0, maximum: 10_000 });
export const AmountOrZero = Type.Integer({ minimum: 0, maximum: AMOUNT_MAX });
export const PreviewHash = Type.String({
  pattern: "^[\\x21-\\x7e]{1,128}$",
  description: "the previewHash of a preview",
});

export const MarketType = Type.Enum(
  [
    "1x2",
    "doubleChance",
    "drawNoBet",
    "total",
    "handicap",
    "europeanHandicap",
    "bothScore",
    "correctScore",
    "halfFull",
    "outright",
    "winner",
  ],
  { description: OPEN_LIST },
);
export const Line = Type.Number({ description: "Goals, a head start, or the number of places paid" });
export const Period = Type.Enum(["firstHalf", "withOvertime", "sets"], {
  description: `The score that counts; absent for regular time. ${OPEN_LIST}`,
});
export const Sport = Type.Enum(SPORTS, { description: OPEN_LIST });
export const Phase = Type.Enum(["firstHalf", "halfTime", "secondHalf", "ended", "playing", "break"]);
export const PricedBy = Type.Enum(["model", "hand"], {
  description: "Of a market whose fixture has a model",
});
export const FixtureState = Type.Enum(["scheduled", "halfTime", "final", "abandoned", "postponed"]);
export const Grade = Type.String({
  pattern: "^(won|lost|void|halfWon|halfLost|[1-9][0-9]?/[1-9][0-9]?)$",
  description: "won, lost, void, halfWon, halfLost, or a part such as 1/3",
});

/** A query parameter that switches something on. */
export function flag(meaning: string) {
  return Type.Optional(Type.Enum(["true", "false"], { description: `true: ${meaning}` }));
}

/** Makes an object that has these fields and no others. */
export function closed<Fields extends Type.TProperties>(fields: Fields, options: Type.TObjectOptions = {}) {
  return Type.Object(fields, { ...options, additionalProperties: false });
}

export function pageOf<Item extends Type.TSchema>(item: Item) {
  return closed({
    items: Type.Array(item),
    nextCursor: Type.Union([Type.String(), Type.Null()], {
      description: "Give it back as `cursor` for the next page; null at the end, and only there",
    }),
  });
}

export function orNull<Schema extends Type.TSchema>(schema: Schema) {
  return Type.Union([schema, Type.Null()]);
}

/** These are the fields at fault in one refused item of a list. */
export const FieldErrors = Type.Optional(Type.Array(closed({ path: Type.String(), message: Type.String() })));
