// The routes about persons and their breaks: see docs/guides/safer-gambling.md.
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Text, Time, UserId } from "../../contract/scalars.ts";
import { LimitsAnswer, NetDeposits } from "../accounts/schemas.ts";
import { UserParams } from "../customers/schemas.ts";

export const BreakAnswer = closed({
  userId: Type.With(UserId, { description: "The exclusion was set on this account" }),
  by: Type.Enum(["own", "staff", "register"]),
  since: Type.Optional(Time),
  until: Time,
  waitsForReturn: Type.Optional(Type.Literal(true)),
});

const PersonAnswer = closed({
  accounts: Type.Array(UserId, { description: "The person's other accounts" }),
  breaks: Type.Array(BreakAnswer),
  netDeposits: Type.Optional(NetDeposits),
});

const ofUser = { params: UserParams, access: "admin", answer: PersonAnswer } as const;
const byOne = { ...ofUser, staff: ["support"], key: "optional", secondPerson: null } as const;
const byTwo = { ...ofUser, scopes: [], staff: [], key: "optional", secondPerson: "ifRisky" } as const;

export const PERSON_ROUTES = {
  "GET /api/admin/users/:id/person": {
    ...ofUser,
    summary: "A customer's other accounts, and the exclusions of all of them",
    query: ReadQuery,
    scopes: ["read", "breaks"],
    staff: ["support"],
  },
  "POST /api/admin/users/:id/break": {
    ...byOne,
    summary: "Sets or lengthens an exclusion; that of a key counts as a register's",
    description: "An earlier end than the present one changes nothing.",
    body: closed({ until: Time, reason: Text }),
    scopes: ["breaks"],
  },
  "POST /api/admin/users/:id/lift-break": {
    ...byTwo,
    summary: "Lifts an exclusion that staff or a register set by mistake",
    body: closed({
      by: Type.Enum(["staff", "register"]),
      until: Type.With(Time, { description: "The end that the exclusion has now" }),
      keepUntil: Type.Optional(
        Type.With(Time, { description: "The exclusion is only shortened to this time" }),
      ),
      reason: Text,
    }),
  },
  "POST /api/admin/users/:id/link": {
    ...byOne,
    summary: "Says that another account belongs to the same person",
    body: closed({
      otherId: UserId,
      by: Type.Optional(
        Type.Enum(["address", "identity", "reference"], {
          description: "What both share; it is read only from auth-server",
        }),
      ),
      reason: Text,
    }),
    scopes: [],
  },
  "POST /api/admin/users/:id/unlink": {
    ...byTwo,
    summary: "Unlinks an account from its person",
    body: closed({
      together: Type.Optional(
        Type.Array(UserId, { maxItems: 20, description: "These accounts leave with it" }),
      ),
      reason: Text,
    }),
  },
  "POST /api/limits/confirm": {
    summary: "Confirms looser limits, the return from a long exclusion, or a review",
    description:
      "`GET /api/limits` shows what waits. Send `limits` for `pending.needsConfirmation`, once the 24 " +
      "hours are over. Send `return` for `waitsForReturn`, once `excludedUntil` has passed. Send `review` " +
      "for either `prompt`: `firstLimit` or `review`.",
    body: closed({ what: Type.Enum(["limits", "return", "review"]) }),
    answer: LimitsAnswer,
    access: "user",
    scopes: [],
    key: "optional",
    secondPerson: null,
    expensive: "limits",
  },
} as const satisfies Routes;
