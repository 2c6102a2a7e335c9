// What shows only with thousands of bets: the ends of pages, and the most that one entry settles.

import { expect, test } from "vitest";
import { amount, checkBook, gameId, minorUnits, restoreBook, SYSTEM } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ADMIN, Bench, bet, collect, newestBook } from "../fixtures.ts";

function largeBench(): Bench {
  const bench = new Bench(newestBook({ openingBankroll: minorUnits(1e12), welcomeBalance: minorUnits(1e9) }));
  stateOf.get(bench.book)!.raise(2);
  for (let game = 0; game < 2; game++) bench.game({ price: { margin: minorUnits(1e9) } });
  return bench;
}

function place(bench: Bench, count: number): void {
  for (let left = count; left > 0; left--)
    bench.accept(bet({ key: `bet-${bench.index}`, outcome: `opt${1 + (left % 2)}`, stake: amount(100) }));
}

test.each([254, 255, 256, 4_094, 4_095, 4_096, 4_400])(
  "a snapshot of %i bets holds none of the bets that follow",
  async (count) => {
    const bench = largeBench();
    place(bench, count);
    const atOnce = await collect(bench.book.snapshot().encode());
    const snapshot = bench.book.snapshot();
    place(bench, 300);
    const later = await collect(snapshot.encode());
    expect(Buffer.concat(later).equals(Buffer.concat(atOnce))).toBe(true);
    const restored = await restoreBook(later);
    checkBook(restored);
    expect(restored.digest()).toBe(snapshot.digest);
  },
);

test("the settling entry processes 256 bets, and an entry after a pause 4096", () => {
  const bench = largeBench();
  place(bench, 9_000);
  bench.accept({ type: "closeGame", actor: ADMIN, gameId: gameId(1) });
  bench.accept({ type: "settleGame", actor: ADMIN, gameId: gameId(1), winner: "opt1" });
  const [settlement] = stateOf.get(bench.book)!.settlements.list;
  expect(settlement?.done).toBe(256);
  bench.pass(1_000).accept({ type: "deposit", actor: ADMIN, amount: amount(5) });
  expect(settlement?.done).toBe(256 + 4_096);
  bench.pass(1_000).accept({ type: "expire", actor: SYSTEM });
  expect(settlement?.done).toBe(256 + 2 * 4_096);
});
