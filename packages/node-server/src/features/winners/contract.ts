// The routes that show who wins, and why: see docs/guides/risk.md.
import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { Type } from "typebox";
import { Consistency } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Text } from "../../contract/scalars.ts";
import { UserParams } from "../customers/schemas.ts";
import { stakeTermFields, WinnerAnswer, WinnersAnswer } from "./schemas.ts";

/** Bets stay in memory for this long. Only in a book that archives early do these reads need files. */
export const DAYS_MAX = 30;

const period = {
  days: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: DAYS_MAX,
      default: DAYS_MAX,
      description: "How far back bets count",
    }),
  ),
  consistency: Consistency,
};
const desk = { access: "admin", staff: ["trader"], staffRule: "risk" } as const;
const TRADERS = "A trader may call this only under the rule `risk`.";

export const WINNER_ROUTES = {
  "GET /api/admin/winners": {
    ...desk,
    summary: "The 50 customers whose odds beat the closing price most clearly",
    description:
      "`by` can rank them by bets just before price moves or goals, or by profit. Linked accounts count as one " +
      `customer. ${TRADERS}`,
    query: closed({
      by: Type.Optional(Type.Enum(["closing", "moves", "goals", "profit"], { default: "closing" })),
      ...period,
    }),
    answer: WinnersAnswer,
    scopes: ["read"],
  },
  "GET /api/admin/winners/:id": {
    ...desk,
    summary: "Any customer's betting and newest 200 picks, without personal data",
    description: TRADERS,
    params: UserParams,
    query: closed(period),
    answer: WinnerAnswer,
    scopes: ["read"],
  },
  "PUT /api/admin/winners/:id/terms": {
    ...desk,
    summary: "Replaces a customer's terms with stricter ones",
    description:
      "Raising or leaving out a term that the account has is `forbidden`. An admin does that with " +
      `\`PUT /api/admin/users/{id}/terms\`. ${TRADERS}`,
    params: UserParams,
    body: closed({ ...stakeTermFields, reason: Text, ifUnchanged: IfUnchanged }),
    answer: closed({ changed: Type.Boolean() }),
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
} as const satisfies Routes;
