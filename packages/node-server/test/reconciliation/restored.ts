// A restored book in euros. Ann has 70.00, and Bob 50.00 by `in-2`. Her withdrawal 3 of 30.00 and his deposit 4 of 20.00 wait.
import { expect } from "vitest";
import type { Static } from "typebox";
import type { ReconcileAnswer } from "../../src/features/reconciliation/schemas.ts";
import { cashierNode } from "../integration/payments/cashier-node.ts";

export { OLD } from "../integration/payments/cashier-node.ts";

type Compared = Static<typeof ReconcileAnswer>;

export async function restored(options: Parameters<typeof cashierNode>[0] = {}) {
  const made = await cashierNode({ isRestored: true, ...options });
  const restore = made.node.node.services.machine.book.restores().at(-1);
  /** The admin states that each statement covers the lost time, unless a test gives another `period`. */
  const stated = restore && {
    period: { from: "2020-01-01", until: new Date(restore.lacksUntil).toISOString() },
  };
  const reconcile = async (statement: string, more = {}, query = "") =>
    (await made.admin(`payments/reconcile${query}`, { statement, ...stated, ...more })).body;
  const balances = () => ["ann", "bob"].map((user) => made.balanceOf(user) ?? 0);
  const preview = async (statement: string, more = {}) =>
    (await reconcile(statement, more, "?dryRun=true")) as Compared;

  /** Runs a statement, and holds it to its preview. A second run must enter nothing. */
  async function enter(statement: string, more = {}) {
    const before = balances();
    const planned = await preview(statement, more);
    expect([planned.differences, balances()], JSON.stringify(planned)).toEqual([expect.any(Array), before]);
    const done = (await reconcile(statement, more)) as Compared;
    const after = balances();
    const changeOf = (user: string): number =>
      planned.differences.reduce((sum, { userId, change = 0 }) => sum + (userId === user ? change : 0), 0);
    expect(after.map((balance, at) => balance - (before[at] ?? 0))).toEqual(["ann", "bob"].map(changeOf));
    expect([verdictsOf(done), done.debtors]).toEqual([verdictsOf(planned), planned.debtors]);
    await reconcile(statement, more);
    expect(balances()).toEqual(after);
    return { ...done, verdicts: verdictsOf(done), balances: after };
  }
  return { ...made, reconcile, balances, preview, enter };
}

/** Such as "in-4 confirmed", or the reference and why it needs a person. */
export function verdictsOf({ differences }: Compared): string[] {
  return differences.map(({ reference, verdict, detail }) => `${reference} ${detail ?? verdict}`);
}
