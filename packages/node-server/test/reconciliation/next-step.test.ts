// @module-tag feature
// What the book does when a provider's word about a payment that it knows differs from its own.
import type { Book } from "@quorumbook/betting-core";
import { FINAL_AFTER_MS } from "@quorumbook/betting-core/internal";
import { expect, test } from "vitest";
import type { Movement } from "@quorumbook/sources/statement-tables";
import { nextStep, type Statement } from "../../src/features/reconciliation/movement.ts";

const STATEMENT: Statement = { has: (reference) => reference === "new", claimed: () => undefined };
const [NOTHING, PERSON] = ["nothing", "a person"];

/** The next step for a cashier's report, and for a row of a statement. */
function stepsFor(known: object, said: Partial<Movement>): string[] {
  const payment = { id: 1, userId: "ann", amount: 100, reference: null, decidedAt: 1, steps: [], ...known };
  const book = {
    at: FINAL_AFTER_MS,
    findPayment: (by: { reference?: string }) =>
      (by.reference ?? payment.reference) === payment.reference ? payment : undefined,
  } as unknown as Book;
  const movement: Movement = { reference: "new", lastingId: "known", amount: 100, status: "done", ...said };
  return [undefined, STATEMENT].map((statement) => {
    const { command, conflict } = nextStep(book, movement, statement);
    return command?.type ?? (conflict === undefined ? NOTHING : PERSON);
  });
}

test.each<[string, string, Movement["status"], string[]]>([
  ["confirmed", "old", "done", [PERSON, PERSON]],
  ["confirmed", "old", "pending", [NOTHING, PERSON]],
  ["confirmed", "old", "failed", [PERSON, PERSON]],
  ["confirmed", "new", "done", [NOTHING, NOTHING]],
  ["confirmed", "new", "failed", ["failPayment", "failPayment"]],
  ["cancelled", "old", "done", [PERSON, PERSON]],
  ["failed", "old", "done", [PERSON, PERSON]],
  ["failed", "old", "pending", [NOTHING, PERSON]],
  ["failed", "old", "failed", [NOTHING, NOTHING]],
  ["failed", "new", "done", [NOTHING, NOTHING]],
])(
  "a %s withdrawal with the %s reference, which the provider has as %s",
  (state, reference, status, steps) => {
    expect(stepsFor({ kind: "withdrawal", state, reference }, { status })).toEqual(steps);
  },
);

test.each<[object, Movement["status"], string[]]>([
  [{ state: "requested" }, "pending", [NOTHING, NOTHING]],
  [{ state: "requested" }, "failed", ["failPayment", "failPayment"]],
  [{ state: "confirmed", reference: "new" }, "failed", ["doubtDeposit", PERSON]],
  [{ state: "confirmed", reference: "new", decidedAt: 0 }, "failed", [PERSON, PERSON]],
  [{ state: "confirmed", reference: "new", failedReference: "new" }, "failed", [NOTHING, NOTHING]],
  [{ state: "confirmed", reference: "old" }, "failed", ["doubtDeposit", NOTHING]],
  [{ state: "confirmed", reference: "old", steps: [{ state: "failed" }] }, "failed", [NOTHING, NOTHING]],
  [{ state: "confirmed", reference: "old" }, "done", ["enterPayment", PERSON]],
  [{ state: "failed", decidedAt: 1 }, "done", ["confirmPayment", "confirmPayment"]],
  [{ state: "failed", decidedAt: 0 }, "done", ["enterPayment", "enterPayment"]],
])("a deposit %j, which the provider has as %s", (known, status, steps) => {
  expect(stepsFor({ kind: "deposit", ...known }, { status })).toEqual(steps);
});

test.each<[string, object, Partial<Movement>]>([
  ["another customer", { kind: "deposit", state: "requested" }, { userId: "bob" }],
  ["another amount of a withdrawal", { kind: "withdrawal", state: "requested" }, { amount: 101 }],
  ["another amount of a credited deposit", { kind: "deposit", reference: "new" }, { amount: 101 }],
  ["the failure of a chargeback", { kind: "chargeback", reference: "new" }, { status: "failed" }],
])("%s needs a person", (_, known, said) => {
  expect(stepsFor(known, said)).toEqual([PERSON, PERSON]);
});
