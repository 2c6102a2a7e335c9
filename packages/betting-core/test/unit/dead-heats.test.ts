// @module-tag long
// The total of a dead heat is exact, and a large game knows it without reading its bets.

import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { amount, betId, type Book, checkBook, minorUnits, restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ADMIN, ALICE, Bench, bet, betsOn, newestBook, paced } from "../fixtures.ts";

const LARGE = 65_536;

test("the total equals the sum of the rounded payouts, also after bets have left", async () => {
  const step = fc.record({
    outcome: fc.integer({ min: 1, max: 4 }),
    stake: fc.integer({ min: 10, max: 500 }),
    leaves: fc.option(fc.integer({ min: 1, max: 20 }), { freq: 3 }),
    sold: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 25 }), fc.integer({ min: 2, max: 4 }), async (steps, sharers) => {
      const bench = new Bench(paced(newestBook({ openingBankroll: minorUnits(100_000_000) }), 1_000));
      const outcomes = ["North", "East", "South", "West"];
      const id = bench.game({ outcomes, price: { margin: minorUnits(1_000_000) } });
      for (const { outcome, stake, leaves, sold } of steps) {
        bench.apply(bet({ outcome: `opt${outcome}`, stake: amount(stake) }));
        if (leaves === null) continue;
        if (sold)
          bench.apply({
            type: "cashOut",
            actor: ALICE,
            betId: betId(leaves),
            price: minorUnits(1),
            accept: "any",
          });
        else bench.apply({ type: "voidBet", actor: ADMIN, betId: betId(leaves), reason: "x", force: true });
      }
      checkBook(bench.book);
      const winners = outcomes.slice(0, sharers).map((_, at) => `opt${at + 1}`);
      const paid = betsOn(bench.book, id)
        .filter(({ status, outcome }) => status === "open" && winners.includes(outcome))
        .reduce((sum, { potentialPayout }) => sum + Math.floor(potentialPayout / sharers), 0);
      expect(bench.book.settlePreview(id, { winners })?.paid).toBe(paid);
      const copy = await restoreBook(bench.book.snapshot().encode());
      expect(copy.settlePreview(id, { winners })?.paid).toBe(paid);
      bench.accept({ type: "closeGame", actor: ADMIN, gameId: id });
      expect(bench.accept({ type: "settleGame", actor: ADMIN, gameId: id, winners }).paid).toBe(paid);
      checkBook(bench.book);
    }),
    { numRuns: 60 },
  );
});

test.each(["ratio/pre", "tote"] as const)(
  "a %s game pays the same by its bets and, once it is large, without reading them",
  async (strategy) => {
    const money = { openingBankroll: minorUnits(1e11), welcomeBalance: minorUnits(1e9) };
    const bench = new Bench(newestBook(money));
    const id = bench.game({ price: { strategy, margin: minorUnits(1e9), commissionBp: 500 } });
    const place = (number: number) =>
      bench.accept(bet({ outcome: `opt${1 + (number % 2)}`, stake: amount(100 + (number % 97)) }));
    const paidBy = (book: Book) => {
      const passes = vi.spyOn(stateOf.get(book)!.bets, "eachOfGame");
      const paid = book.settlePreview(id, { winners: ["opt1", "opt2"] })?.paid;
      const hasRead = passes.mock.calls.length > 0;
      passes.mockRestore();
      return { paid, hasRead };
    };
    for (let number = 1; number < LARGE; number++) place(number);
    bench.accept({ type: "voidBet", actor: ADMIN, betId: betId(7), reason: "x", force: true });
    const small = paidBy(bench.book);
    expect(small.hasRead).toBe(true);
    place(LARGE);
    bench.accept({ type: "voidBet", actor: ADMIN, betId: betId(LARGE), reason: "x", force: true });
    expect(paidBy(bench.book)).toEqual({ ...small, hasRead: false });
    expect(paidBy(await restoreBook(bench.book.snapshot().encode()))).toEqual({ ...small, hasRead: false });
  },
);
