// The routes that pull and end the emergency stop: see docs/operate/outages.md.
import { Type } from "typebox";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, Text, Time } from "../../contract/scalars.ts";
import { ReadQuery } from "../../contract/requests.ts";

export const NAMED_EXCEPTIONS_MAX = 100;

export const EmergencyStopAnswer = closed(
  {
    since: Time,
    reason: Type.String(),
    mayEnd: Type.Boolean({ description: "Whether the caller may end it" }),
    exceptions: Type.Array(
      closed({ fixtureId: Type.Optional(Id), gameId: Type.Optional(Id), name: Type.String() }),
      {
        description: `The last ${NAMED_EXCEPTIONS_MAX} matches and the last ${NAMED_EXCEPTIONS_MAX} markets that staff have resumed meanwhile`,
      },
    ),
    exceptionCount: Count,
  },
  { description: "Present while that stop stands" },
);
export type EmergencyStopAnswer = Type.Static<typeof EmergencyStopAnswer>;

export const EMERGENCY_STOP_ROUTES = {
  "GET /api/admin/emergency-stop": {
    summary: "The emergency stop, and what has been excepted from it",
    query: ReadQuery,
    answer: closed({ emergencyStop: Type.Optional(EmergencyStopAnswer) }),
    access: "admin",
    scopes: ["read"],
    staff: ["trader", "cashier", "support"],
  },
  "POST /api/admin/emergency-stop": {
    summary: "Suspends every market, also those that come later, until somebody ends the stop",
    description:
      "No feed and no API key can resume a market meanwhile. Other stops go on beside it, so a market that somebody " +
      "suspends before or during it stays suspended afterwards.",
    body: closed({ reason: Type.Optional(Type.With(Text, { description: "Customers see it" })) }),
    answer: closed({
      fixtures: Type.Integer({ description: "How many are suspended now" }),
      games: Type.Integer({ description: "The same, of the games without a fixture" }),
      isLasting: Type.Boolean({
        description:
          "If false, the book has not recorded the stop, so later markets take bets. Send it again",
      }),
    }),
    access: "admin",
    scopes: ["prices", "games"],
    staff: ["trader"],
    key: "optional",
    repeat: {
      is: "harmless",
      because: "it only suspends what is open, and nothing under the key of a finished request",
    },
    secondPerson: null,
  },
  "POST /api/admin/emergency-stop/end": {
    summary: "Ends the emergency stop, and reopens the markets that nothing else stops",
    description:
      "An admin who is signed in may end it. A trader or an API key may only if nobody else has pulled it. " +
      "`changed` is false if no such stop stands. An API key reopens no fixture that a person has taken over.",
    body: closed({
      seenIndex: Type.Integer({
        minimum: 0,
        description: "The `Book-Index` of a linearizable read. A stop that was pulled after it stays",
      }),
      reason: Type.Optional(Text),
    }),
    answer: closed({
      changed: Type.Boolean(),
      fixtures: Type.Integer({ description: "How many were resumed" }),
      games: Type.Integer({ description: "The same, of the games without a fixture" }),
    }),
    access: "admin",
    scopes: ["prices", "games"],
    staff: ["trader"],
    key: "optional",
    repeat: { is: "harmless", because: "it ends no stop that is later than `seenIndex`" },
    secondPerson: null,
  },
} as const satisfies Routes;
