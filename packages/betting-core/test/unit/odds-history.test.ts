// The odds history of a large game comes from samples.

import { expect, test, vi } from "vitest";
import { amount, betId, logIndex, minorUnits, restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ADMIN, ALICE, Bench, bet } from "../fixtures.ts";
import { PATIENCE_MS } from "../support/budget.ts";

test("a large game shows odds that it had, reads no stake for that, and shows the same after a restore", {
  timeout: PATIENCE_MS,
}, async () => {
  const bench = new Bench();
  const { book } = bench;
  bench.accept({ type: "deposit", actor: ALICE, amount: amount(100_000_000) });
  const gameId = bench.game({
    outcomes: ["A", "B", "C"],
    price: { margin: minorUnits(50_000_000), tick: 1, commissionBp: 500 },
  });
  const oddsNow = () => book.game(gameId)?.outcomes.map(({ odds }) => odds);
  const shown = new Map([[book.index, oddsNow()]]);
  const byHand = { actor: ADMIN, reason: "a mistake" };
  for (let count = 1; count <= 17_000; count++) {
    bench.accept(
      bet({ outcome: `opt${1 + (count % (count < 900 ? 3 : 2))}`, stake: amount(100 + (count % 997)) }),
    );
    if (count === 500)
      bench.accept({ type: "cashOut", actor: ALICE, betId: betId(7), price: minorUnits(1), accept: "any" });
    if (count === 900) bench.accept({ type: "withdrawOutcome", gameId, outcome: "opt3", ...byHand });
    if (count % 1_700 === 0) bench.accept({ type: "voidBet", betId: betId(count - 5), ...byHand });
    shown.set(book.index, oddsNow());
  }

  const stakes = vi.spyOn(stateOf.get(book)!.bets.stake, "get");
  const history = book.oddsHistory(gameId) ?? [];
  expect(stakes).not.toHaveBeenCalled();
  stakes.mockRestore();
  expect(history).toHaveLength(2 + Math.floor(17_000 / 128));
  expect([history[0]?.index, history.at(-1)?.index]).toEqual([2, book.index]);
  expect(history.map(({ odds }) => odds)).toEqual(history.map(({ index }) => shown.get(index)));
  expect(book.oddsHistory(gameId, logIndex(9_000))).toEqual(history.filter(({ index }) => index >= 9_000));
  expect((await restoreBook(book.snapshot().encode())).oddsHistory(gameId)).toEqual(history);
});
