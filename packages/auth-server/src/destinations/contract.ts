// The routes of the account that a customer's withdrawals go to: see docs/guides/payments.md.
import { Type } from "typebox";
import { CONFIRMATION_REFUSALS, type Routes } from "../contract/route.ts";
import { closed, ConfirmBody, UserParams } from "../http/schemas.ts";

const Time = Type.String({ format: "date-time" });
const answer = Type.Object({
  destination: Type.Union([
    Type.Object({
      text: Type.String(),
      changedAt: Time,
      replacedAt: Type.Optional(Time),
      doubtfulIban: Type.Optional(
        Type.Literal(true, { description: "The text may contain a mistyped IBAN" }),
      ),
    }),
    Type.Null(),
  ]),
});

const forCashiers = {
  params: UserParams,
  answer,
  refusals: ["not_found"],
  // The cashier's desk asks once for each withdrawal that it lists.
  perMinute: 1_200,
  access: "admin",
  staff: ["cashier"],
} as const;

export const DESTINATION_ROUTES = {
  "GET /api/auth/destination": {
    summary: "Where the caller's withdrawals go",
    answer: Type.Object({
      ...answer.properties,
      needsPassword: Type.Boolean({ description: "whether a change needs it now" }),
    }),
    access: "user",
  },
  "PUT /api/auth/destination": {
    summary: "Say where withdrawals go, such as a name and an IBAN",
    description:
      "It needs `currentPassword`, except within ten minutes of a sign-in with a passkey. An account without a " +
      "password needs a sign-in that is as recent. The text stays out of the book and of every log, and erasing " +
      "the customer deletes it. A withdrawal does not need one. Invisible characters are dropped, and " +
      "an IBAN that stands alone or follows the word IBAN must be valid. A customer can change it 20 times in 30 days.",
    body: Type.Object(
      {
        text: Type.String({ minLength: 1, maxLength: 200 }),
        currentPassword: Type.Optional(ConfirmBody.properties.currentPassword),
      },
      closed,
    ),
    answer,
    refusals: CONFIRMATION_REFUSALS,
    access: "user",
    secondPerson: "own",
  },
  "GET /api/auth/users/:id/destination": { ...forCashiers, summary: "Where a customer's withdrawals go" },
  "GET /api/auth/users/:id/destination-at": {
    ...forCashiers,
    summary: "Where a customer's withdrawals went at some time",
    description:
      "For a withdrawal that is claimed or paid, pass its `destinationAt`. The default is now. " +
      "`replacedAt` says when the customer has named another account.",
    query: Type.Object({ at: Type.Optional(Time) }, closed),
  },
} as const satisfies Routes;
