// The routes about feeds: see docs/guides/feeds.md.
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, orNull, Text, Time } from "../../contract/scalars.ts";
import { Facts, FeedName } from "../fixtures/schemas.ts";
import { WAITING_CODES } from "@quorumbook/betting-core/internal";
import { OPEN_LIST } from "@quorumbook/server-kit";

const WEEK_MS = 7 * 86_400_000;
const FeedParams = closed({ name: FeedName });
const Credit = closed({
  text: Text,
  url: Type.String({
    pattern: "^https://[!-~]{1,190}$",
    description: "an address that begins with https://",
  }),
});
const WaitingCode = Type.Optional(Type.Enum(WAITING_CODES, { description: OPEN_LIST }));
const Waiting = Type.Array(
  closed({ ref: Type.String({ maxLength: 64 }), name: Text, reason: Text, code: WaitingCode }),
  {
    maxItems: 50,
    description: "The matches that a person must look at",
  },
);
const Notices = Type.Array(Text, { maxItems: 8, description: "What is wrong with the source as a whole" });
const Content = closed(
  { hash: Type.String({ maxLength: 64 }), since: Time },
  { description: "A hash of what the source lists, and since when it has listed that" },
);
const { state, score, halfTime, order, scoreAfterOvertime, sets, winner, partial } = Facts.properties;
const resultFields = { state, score, halfTime, order, scoreAfterOvertime, sets, winner, partial };
const proposalFields = {
  kind: Type.Enum(["result", "addition", "correction", "start"]),
  fixtureId: Id,
  reason: Type.With(Text, { description: "Why it waits" }),
  since: Type.With(Time, { description: "When the feed first saw its source say so" }),
  facts: Type.Optional(closed(resultFields)),
  startsAt: Type.Optional(Type.With(Time, { description: "With the kind start, in place of facts" })),
};
const PROPOSALS = { maxItems: 200, description: "What the feed would record, if somebody confirmed it" };
const publicFields = { name: Type.String(), credit: orNull(Credit) };
export const ProposalAnswer = closed({ ...proposalFields, ref: Type.String(), name: Type.String() });
const FeedAnswer = closed({
  ...publicFields,
  reportedAt: Time,
  lastSuccessAt: orNull(Time),
  nextAt: orNull(Time),
  validUntil: orNull(Time),
  quotaLeft: orNull(Count),
  error: orNull(Type.String()),
  waiting: Waiting,
  notices: Type.Optional(Notices),
  proposals: Type.Optional(Type.Array(ProposalAnswer, PROPOSALS)),
  content: Type.Optional(Content),
});
const FeedsAnswer = closed({ items: Type.Array(FeedAnswer) });
const write = {
  params: FeedParams,
  answer: FeedsAnswer,
  access: "admin",
  staff: ["trader"],
  key: "optional",
  secondPerson: null,
} as const;

export const FEED_ROUTES = {
  "GET /api/feeds": {
    summary: "The feeds, with the credit lines that their sources ask for",
    query: ReadQuery,
    answer: closed({ items: Type.Array(closed(publicFields)) }),
    access: "anyone",
  },
  "GET /api/admin/feeds": {
    summary: "The last report of each feed",
    description:
      "A built-in feed lists starts and corrections first among its `proposals`. Those that do not fit " +
      "follow as the others are dealt with.",
    query: ReadQuery,
    answer: FeedsAnswer,
    access: "admin",
    scopes: ["read", "feed"],
    staff: ["trader"],
  },
  "PUT /api/feeds/:name": {
    ...write,
    summary: "Replaces the report of a feed",
    description:
      "A feed of your own should send a report with `validMs` before its first import. A book holds 64 " +
      "feeds. Feeds confirm each other's results by their `proposals`. A proposal of the kind `result` is " +
      "a result or a postponement that nobody has confirmed. The kind `addition` is the book's result with " +
      "a half-time score or a winner that it lacks. A `correction` is another result than the book's. A " +
      "`start` is a real start that voids or restores bets.",
    body: closed({
      validMs: Type.Optional(
        Type.Integer({
          minimum: 0,
          maximum: WEEK_MS,
          description:
            "After so long, the book suspends the feed's matches. Without it, the earlier time stands",
        }),
      ),
      credit: Type.Optional(Credit),
      lastSuccessAt: Type.Optional(Time),
      nextAt: Type.Optional(Type.With(Time, { description: "When the feed will report again" })),
      quotaLeft: Type.Optional(Count),
      error: Type.Optional(Text),
      waiting: Type.Optional(Waiting),
      notices: Type.Optional(Notices),
      proposals: Type.Optional(Type.Array(closed(proposalFields), PROPOSALS)),
      content: Type.Optional(Content),
    }),
    scopes: ["feed"],
  },
  "DELETE /api/feeds/:name": {
    ...write,
    summary: "Forgets a feed that has stopped, and suspends its matches",
    description: "Its credit line goes too. Its matches are suspended only if it has ever sent `validMs`.",
    scopes: [],
  },
} as const satisfies Routes;
