// The route from which auth-server reads what it sends as news: see docs/guides/news.md.
import { Type } from "typebox";
import { Consistency } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Balance, closed, Count, Id, Name, orNull, Time, UserId } from "../../contract/scalars.ts";

const round = {
  id: Type.String(),
  competition: orNull(Type.String()),
  name: orNull(Type.String()),
  number: orNull(Count),
  startsAt: Time,
  dueAt: Type.With(Time, { description: "When this became news" }),
};
const Match = closed({ fixtureId: Id, name: Type.String(), startsAt: Time });
const Row = closed({
  rank: Id,
  userId: UserId,
  result: Balance,
  points: Type.Optional(Type.Number({ description: "In a season for points. The rank then goes by them" })),
});

export const NEWS_ROUTES = {
  "GET /api/admin/bulletin": {
    summary: "The rounds that start soon or have just ended, and the overdue results",
    description:
      "auth-server reads it to send the news. A trader may not ask for `members` by `round` and `ids`, nor for `decisions`.",
    query: closed({
      round: Type.Optional(Name),
      ids: Type.Optional(
        Type.String({
          pattern: "^(?:[0-9]{1,15}(,[0-9]{1,15}){0,199})?$",
          description: "up to 200 users, with commas between them; `members` has their part in `round`",
        }),
      ),
      decisionsAfter: Type.Optional(
        Type.String({
          pattern: "^[0-9]{1,15}$",
          description: "0, or the `id` of the last decision that was read",
        }),
      ),
      consistency: Consistency,
    }),
    answer: closed({
      restoredAs: orNull(Type.String({ description: "The Book-Id that the last restore gave the book" })),
      currency: closed({ code: Type.String(), exponent: Count }),
      timeZone: Type.String(),
      coming: Type.Array(closed({ ...round, closesAt: Time })),
      ended: Type.Array(closed({ ...round, winners: Type.Array(Row), season: Type.Array(Row) })),
      overdue: Type.Array(Match),
      proposed: Type.Optional(Type.Array(Match, { description: "A member has proposed their results" })),
      days: Type.Optional(
        Type.Array(closed({ id: Type.String(), date: Type.String(), today: Type.String(), dueAt: Time }), {
          description: "The days of which members are reminded now. `round` also takes the `id` of one",
        }),
      ),
      decisions: Type.Optional(
        Type.Array(
          closed({
            id: Count,
            at: Time,
            userId: UserId,
            kind: Type.Enum(["verified", "notVerified", "withdrawalPaid", "withdrawalFailed"]),
            amount: Type.Optional(Count),
          }),
          {
            description: "With `decisionsAfter`: the next 100 of the last day that a customer has waited for",
          },
        ),
      ),
      members: Type.Array(
        closed({
          userId: UserId,
          isOnBreak: Type.Boolean(),
          hasBet: Type.Boolean(),
          lacking: Type.Optional(
            closed({ isPick: Type.Boolean(), count: Id, names: Type.Array(Type.String()), closesAt: Time }),
          ),
          inRound: Type.Optional(Row),
          inSeason: Type.Optional(Row),
        }),
      ),
    }),
    access: "admin",
    scopes: ["read"],
    staff: ["trader", "support"],
  },
} as const satisfies Routes;
