// @module-tag long
// A voided stake has made the other odds longer at no cost. A bet at such odds, hedged after the void, can win for
// sure. That win has a bound, which does not depend on the margin.

import { expect, test } from "vitest";
import { amount, betId, type GameId, minorUnits, outcomeKey, PaperMarket } from "../../src/index.ts";
import { ADMIN, ALICE, Bench, bet, BOB, newestBook } from "../fixtures.ts";
import { budget } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { fine } from "./terms.ts";

const TRIES = budget(150, 1_500);
/**
 * Of the virtual stake V. What was promised on one outcome, above its stake, is V at most. cpmm must then add c to
 * reserves of 0 and V at least, where c · (V + c) = V².
 */
const PART_MAX = (Math.sqrt(5) - 1) / 2;

test.each([
  ["cpmm", "void"],
  ["cpmm", "withdrawal"],
  ["lmsr", "void"],
  ["lmsr", "withdrawal"],
] as const)("%s: after a %s a hedge locks in no more than a part of the virtual stake", (strategy, by) => {
  const random = new Random(41);
  let most = 0;
  for (let attempt = 0; attempt < TRIES; attempt++) {
    const pricing = { ...fine(strategy), margin: minorUnits(random.magnitude(1e5, 1e9)) };
    const bench = new Bench(newestBook({ openingBankroll: minorUnits(1e10) }));
    const gameId = bench.game({ price: pricing, outcomes: by === "void" ? ["a", "b"] : ["a", "b", "c"] });
    for (const actor of [ALICE, BOB]) bench.accept({ type: "deposit", actor, amount: amount(1e11) });
    const cover = by === "void" ? 1 : 2;
    const cap = bench.book.game(gameId)?.outcomes[cover]?.cap ?? 0;
    const covering = amount(Math.min(cap, random.magnitude(1e4, 1e9)));
    bench.accept(bet({ actor: BOB, gameId, outcome: outcomeKey(cover), stake: covering }));
    const stake = amount(random.magnitude(1e3, 1e7));
    const { outcome } = bench.apply<"placeBet">(bet({ gameId, outcome: "opt1", stake }));
    if (outcome.status !== "accepted" || !takesBack(bench, gameId, by)) continue;
    const sums = bench.book.exposure(gameId)?.outcomes.slice(0, 2) ?? [];
    const market = PaperMarket.holding(pricing, sums);
    const hedges = Array.from({ length: 200 }, (_, step) =>
      Math.floor((market.caps[1] as number) * 0.93 ** step),
    );
    for (const hedge of hedges) {
      const payout = market.copy().bet(1, hedge);
      most = Math.max(most, Math.min(payout, outcome.bet.potentialPayout) - stake - hedge);
    }
  }
  expect(most / fine(strategy).virtualStake).toBeLessThan(PART_MAX);
  // A search that never comes near would show nothing. A short one must at least find a sure win.
  expect(most / fine(strategy).virtualStake).toBeGreaterThan(TRIES < 150 ? 0 : PART_MAX / 2);
});

/** Voids without force. Returns false if the other payouts would not be covered. */
function takesBack(bench: Bench, gameId: GameId, by: "void" | "withdrawal"): boolean {
  const said = { actor: ADMIN, reason: "a mistake" };
  const { outcome } =
    by === "void"
      ? bench.apply({ ...said, type: "voidBet", betId: betId(1) })
      : bench.apply({ ...said, type: "withdrawOutcome", gameId, outcome: "opt3" });
  return outcome.status === "accepted";
}
