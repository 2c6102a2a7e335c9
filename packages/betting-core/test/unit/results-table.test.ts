import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ResultsTable } from "../../src/features/results/results-table.ts";

const signed = fc.integer({ min: -1_000, max: 1_000 });
const step = fc.record({
  day: fc.integer({ min: 1, max: 400 }),
  account: fc.constantFrom(1, 2, 70_000),
  change: fc.record({ result: signed, staked: signed, bets: signed, sold: signed }),
  asks: fc.boolean(),
});

it("an account's total is the sum of its changes, whenever it was first asked for and however days were merged", async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 20 }), fc.boolean(), (steps, keepsDays) => {
      const table = new ResultsTable({ tag: 42, section: 22, digestPart: "bets" });
      for (const [at, { day, account, change, asks }] of steps.entries()) {
        table.add(day, account, 1, change, keepsDays);
        if (!asks) continue;
        const own = steps.slice(0, at + 1).filter((each) => each.account === account);
        for (const field of ["result", "staked", "bets", "sold"] as const)
          expect(table.totalOf(account)[field]).toBe(own.reduce((sum, each) => sum + each.change[field], 0));
      }
    }),
  );
});
