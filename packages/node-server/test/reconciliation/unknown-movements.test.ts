// @module-tag feature
// What the book does when a provider names a movement that it lacks.
import { expect, it } from "vitest";
import type { Movement } from "@quorumbook/sources/statement-tables";
import { nextStep, type Statement } from "../../src/features/reconciliation/movement.ts";
import { OLD, restored } from "./restored.ts";

const STATEMENT: Statement = { has: (reference) => reference === "new", claimed: () => undefined };
const [NOTHING, PERSON, RECOVER] = ["nothing", "a person", "recoverPayment"];
const LOST = `${OLD}-9`;

/** Returns a function that gives the next step while a movement is pending, once it is done, and if it has failed. */
async function stepsOf(isRestored = true) {
  const { book } = (await restored({ isRestored })).node.node.services.machine;
  return (reported: Partial<Movement>, statement?: Statement) =>
    (["pending", "done", "failed"] as const).map((status) => {
      const movement = { reference: "new", userId: "bob", amount: 100, status, ...reported };
      const { command, conflict } = nextStep(book, movement, statement);
      return command?.type ?? (conflict === undefined ? NOTHING : PERSON);
    });
}

it("a chargeback takes money only once it is done, and needs a customer and a reference of its own", async () => {
  const steps = await stepsOf();
  for (const [reported, step] of [
    [{}, "enterPayment"],
    [{ userId: undefined, lastingId: `${OLD}-2` }, "enterPayment"],
    [{ userId: undefined }, PERSON],
    [{ reference: "in-2" }, PERSON],
  ] as const)
    expect(steps({ kind: "chargeback", ...reported }), JSON.stringify(reported)).toEqual([
      NOTHING,
      step,
      NOTHING,
    ]);
});

it("a lost deposit is recovered once it is done, and a lost withdrawal as soon as it is sent", async () => {
  const steps = await stepsOf();
  expect(steps({ kind: "deposit", lastingId: LOST })).toEqual([NOTHING, RECOVER, NOTHING]);
  expect(steps({ kind: "withdrawal" })).toEqual([RECOVER, RECOVER, NOTHING]);
  expect(steps({ kind: "withdrawal", lastingId: LOST }, STATEMENT)).toEqual([RECOVER, RECOVER, NOTHING]);
  // A cashier's report that it was sent may still follow that of its failure.
  expect(steps({ kind: "withdrawal", lastingId: LOST })).toEqual([RECOVER, RECOVER, RECOVER]);
});

it("a person decides if the customer or the kind is unknown, or if the book was never restored", async () => {
  const [steps, neverRestored] = [await stepsOf(), await stepsOf(false)];
  expect(steps({ kind: "withdrawal", userId: "nobody" })).toEqual([PERSON, PERSON, NOTHING]);
  expect(steps({})).toEqual([PERSON, PERSON, NOTHING]);
  expect(neverRestored({ kind: "withdrawal" })).toEqual([PERSON, PERSON, NOTHING]);
});
