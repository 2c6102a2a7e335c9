// The routes of payments under review: see docs/reference/withdrawal-checks.md.
import { REVIEWS_MAX } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, Text } from "../../contract/scalars.ts";
import { EvidenceAnswer, ReviewAnswer } from "./schemas.ts";

const read = { query: ReadQuery, access: "admin", scopes: ["read"], staff: [] } as const;
const write = {
  answer: closed({ changed: Type.Boolean() }),
  access: "admin",
  scopes: [],
  key: "optional",
} as const;

export const REVIEW_ROUTES = {
  "GET /api/admin/reviews": {
    ...read,
    summary: "The 50 oldest withdrawals under review",
    description:
      "A chargeback that takes out profit counts as a withdrawal. `weekProfit` is the unreviewed profit that counts against `weekMax` now.",
    answer: closed({ items: Type.Array(ReviewAnswer), weekProfit: Count }),
  },
  "GET /api/admin/reviews/:id": {
    ...read,
    summary: "The review of one withdrawal, with where its person's profit came from",
    description:
      "The id is that of the payment. It lists up to 200 wins on about 40 matches, also from the archive. The " +
      "largest since the last approval take turns with the largest before it. `given` is the sum of gifts, credits and written-off debts.",
    params: IdParams,
    answer: EvidenceAnswer,
  },
  "POST /api/admin/reviews/approve": {
    ...write,
    summary: "Approves reviews, so that their withdrawals can be paid",
    description:
      "Send the `profit` that each review showed. If one has ended or grown, none is approved. A book that needs " +
      "two admins for anything needs them for this. To decline a withdrawal, fail it.",
    body: closed({
      reviews: Type.Array(closed({ paymentId: Id, profit: Count }), { minItems: 1, maxItems: REVIEWS_MAX }),
    }),
    staff: [],
    secondPerson: "ifRisky",
  },
  "POST /api/admin/payments/:id/decide-failure": {
    ...write,
    summary: "Decides a credited deposit that the provider has reported as failed",
    description:
      "With `takeBack`, a chargeback takes the money back, and may leave a debt. Otherwise the deposit stands.",
    params: IdParams,
    body: closed({ takeBack: Type.Boolean(), reason: Text }),
    staff: ["cashier"],
    secondPerson: "payments",
  },
} as const satisfies Routes;
