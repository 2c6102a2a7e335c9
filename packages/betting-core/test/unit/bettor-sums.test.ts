// @module-tag long
// The sums by account of a large game always equal the sums of its bets, and spare a settlement from reading them.

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  amount,
  betId,
  type Book,
  checkBook,
  gameId,
  InvariantError,
  minorUnits,
  restoreBook,
  SYSTEM,
  userId,
  type Verdict,
} from "../../src/index.ts";
import type { BettorSumsLimits } from "../../src/kernel/large-games/bettor-sums.ts";
import type { BookState } from "../../src/all-features/book-state.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ADMIN, Bench, bet, newestBook, paced } from "../fixtures.ts";

const OUTCOMES = ["North", "East", "South"];
const USERS = ["ann", "ben", "cyd"].map(userId);
const LIMITS: BettorSumsLimits = { betsMin: 3, numbersPerBetMax: 7, betsPerStep: 3, sweptPerStep: 4 };

function internals(book: Book): BookState {
  const state = stateOf.get(book);
  if (state === undefined) throw new Error("not a book of this library");
  return state;
}

/** One game of three outcomes, and another to bet on meanwhile; no rows are written but in ticks, one each. */
function bookOf(limits: BettorSumsLimits): Bench {
  const config = { openingBankroll: minorUnits(100_000_000), welcomeBalance: minorUnits(1_000_000_000) };
  const bench = new Bench(paced(newestBook(config), 0, 1));
  internals(bench.book).bettorSums.limits = limits;
  for (let game = 0; game < 2; game++) {
    bench.game({ outcomes: OUTCOMES, price: { margin: minorUnits(10_000_000) } });
  }
  return bench;
}

function settle(bench: Bench, winner = "opt1"): void {
  bench.accept({ type: "closeGame", actor: ADMIN, gameId: gameId(1) });
  bench.accept({ type: "settleGame", actor: ADMIN, gameId: gameId(1), winner });
}

/** Records whose odds are read. Computing a bet's payout always reads them. */
function looksAtOdds({ bets }: BookState): number[] {
  const looked: number[] = [];
  const get = bets.odds.get.bind(bets.odds);
  bets.odds.get = (row) => {
    looked.push(row);
    return get(row);
  };
  return looked;
}

describe("the sums of a large game's bettors", () => {
  test("match the bets at every step, through voids, cash-outs and settlement", async () => {
    const step = fc.record({
      user: fc.constantFrom(...USERS),
      outcome: fc.integer({ min: 1, max: 3 }),
      stake: fc.integer({ min: 10, max: 500 }),
      leaves: fc.option(fc.integer({ min: 1, max: 20 }), { freq: 3 }),
      sold: fc.boolean(),
    });
    const after = fc.record({
      withdrawn: fc.option(fc.integer({ min: 1, max: 3 })),
      // Bets between the withdrawal and the result.
      between: fc.array(step, { maxLength: 4 }),
      result: fc.constantFrom<Verdict | "void">(
        { winner: "opt1" },
        { winner: "opt2" },
        { winners: ["opt1", "opt2"] },
        { push: true },
        "void" as const,
      ),
      // Who does something while rows are being written, and after how many ticks.
      deeds: fc.array(fc.record({ user: fc.constantFrom(...USERS), ticks: fc.integer({ min: 0, max: 3 }) }), {
        maxLength: 5,
      }),
    });
    let ready = 0;
    await fc.assert(
      fc.property(
        fc.array(step, { maxLength: 25 }),
        after,
        (steps, { withdrawn, between, result, deeds }) => {
          const bench = bookOf(LIMITS);
          const { settlements } = internals(bench.book);
          const place = ({ user, outcome, stake, leaves, sold }: (typeof steps)[number]): void => {
            bench.apply(bet({ actor: user, outcome: `opt${outcome}`, stake: amount(stake) }));
            if (leaves === null) return;
            const left = { actor: sold ? user : ADMIN, betId: betId(leaves) };
            if (sold) bench.apply({ type: "cashOut", ...left, price: minorUnits(1), accept: "any" });
            else bench.apply({ type: "voidBet", ...left, reason: "x", force: true });
            checkBook(bench.book);
          };
          steps.forEach(place);
          if (withdrawn !== null) {
            const outcome = `opt${withdrawn}`;
            bench.apply({
              type: "withdrawOutcome",
              actor: ADMIN,
              gameId: gameId(1),
              outcome,
              reason: "x",
              force: true,
            });
            checkBook(bench.book);
          }
          between.forEach(place);
          if (result === "void") bench.apply({ type: "voidGame", actor: ADMIN, gameId: gameId(1) });
          else {
            bench.apply({ type: "closeGame", actor: ADMIN, gameId: gameId(1) });
            bench.apply({ type: "settleGame", actor: ADMIN, gameId: gameId(1), ...result });
          }
          if (settlements.list.some(({ sums }) => sums !== undefined)) ready++;
          checkBook(bench.book);
          for (const { user, ticks } of deeds) {
            for (let each = 0; each < ticks; each++) {
              bench.apply({ type: "expire", actor: SYSTEM });
              checkBook(bench.book);
            }
            bench.apply(bet({ actor: user, gameId: gameId(2), stake: amount(10) }));
            checkBook(bench.book);
          }
          while (bench.book.tickDue(bench.book.at)) bench.apply({ type: "expire", actor: SYSTEM });
          checkBook(bench.book);
        },
      ),
      { numRuns: 150 },
    );
    expect(ready).toBeGreaterThan(20);
  });

  test("give a bettor's payout by reading only the newest bet", () => {
    const bench = bookOf(LIMITS);
    const [ann, ben] = USERS;
    for (let number = 0; number < 30; number++) {
      const actor = number % 2 === 0 ? (ann ?? ADMIN) : (ben ?? ADMIN);
      bench.accept(bet({ actor, outcome: `opt${1 + (number % 3)}`, stake: amount(100 + number) }));
    }
    settle(bench);
    const looked = looksAtOdds(internals(bench.book));
    for (const actor of [ann ?? ADMIN, ben ?? ADMIN]) {
      bench.accept({ type: "deposit", actor, amount: amount(5) });
    }
    expect(looked).toEqual([29, 30]);
    checkBook(bench.book);
  });

  test("serve the withdrawal of an outcome and the result after it, while neither is written", () => {
    const bench = bookOf(LIMITS);
    const [ann = ADMIN, ben = ADMIN] = USERS;
    for (let number = 0; number < 12; number++) {
      bench.accept(bet({ actor: ann, outcome: `opt${1 + (number % 3)}`, stake: amount(100 + number) }));
    }
    const withdrawal = { actor: ADMIN, gameId: gameId(1), outcome: "opt3", reason: "lame", force: true };
    bench.accept({ type: "withdrawOutcome", ...withdrawal });
    bench.accept(bet({ actor: ben, outcome: "opt2", stake: amount(70) }));
    settle(bench);
    expect(internals(bench.book).settlements.list).toHaveLength(2);
    const looked = looksAtOdds(internals(bench.book));
    bench.accept({ type: "deposit", actor: ann, amount: amount(5) });
    expect(looked).toEqual([12, 11]);
    checkBook(bench.book);
  });

  test("find the bet that a withdrawal refunds, also after later bets", () => {
    const bench = bookOf(LIMITS);
    const [ann = ADMIN] = USERS;
    for (const outcome of ["opt3", "opt1", "opt3", "opt2"])
      bench.accept(bet({ actor: ann, outcome, stake: amount(100) }));
    bench.accept(bet({ actor: ann, gameId: gameId(2), outcome: "opt3", stake: amount(100) }));
    bench.accept(bet({ actor: ann, outcome: "opt1", stake: amount(100) }));
    const withdrawal = { actor: ADMIN, gameId: gameId(1), outcome: "opt3", reason: "lame", force: true };
    bench.accept({ type: "withdrawOutcome", ...withdrawal });
    const [pending] = internals(bench.book).settlements.list;
    const account = internals(bench.book).accounts.find(ann);
    expect(pending?.sums?.of(internals(bench.book), pending, account)).toEqual({
      gain: 200,
      released: 200,
      newest: 3,
    });
    bench.accept({ type: "deposit", actor: ann, amount: amount(5) });
    checkBook(bench.book);
  });

  test("throw an invariant error if they contradict the bets", () => {
    const bench = bookOf(LIMITS);
    const [ann = ADMIN, ben = ADMIN] = USERS;
    bench.accept(bet({ actor: ann }));
    for (let number = 0; number < 9; number++) bench.accept(bet({ actor: ben, stake: amount(100) }));
    bench.accept({ type: "voidBet", actor: ADMIN, betId: betId(1), reason: "x" });
    const { accounts, bettorSums } = internals(bench.book);
    bettorSums.of(1)?.take(accounts.find(ann), 1, 0, 1, 1);
    expect(() => checkBook(bench.book)).toThrow(InvariantError);
    settle(bench);
    expect(() => bench.apply({ type: "deposit", actor: ann, amount: amount(5) })).toThrow(InvariantError);
  });

  test("are dropped if bettors have few bets each, and tried again at twice the size", () => {
    const bench = bookOf({ betsMin: 4, numbersPerBetMax: 1, betsPerStep: 1, sweptPerStep: 2 });
    const { bettorSums } = internals(bench.book);
    for (let number = 1; number <= 4; number++) bench.accept(bet({ actor: userId(`user-${number}`) }));
    bench.accept(bet({ actor: userId("user-5") }));
    expect(bettorSums.of(1)).toBeUndefined();
    const [ann = ADMIN] = USERS;
    for (let number = 6; number <= 100; number++) bench.accept(bet({ actor: ann, stake: amount(10) }));
    expect(bettorSums.of(1)?.numbers).toBe(6 * 7);
    checkBook(bench.book);
    settle(bench);
    expect(bettorSums.of(1)).toBeUndefined();
  });

  test("are rebuilt by a restore, except for games with a result", async () => {
    const bench = bookOf({ ...LIMITS, betsMin: Number.POSITIVE_INFINITY });
    const actors = USERS.concat(Array.from({ length: 100 }, (_, number) => userId(`user-${number}`)));
    // More than a game of that many bets needs until its first ones are swept.
    for (let number = 0; number < 75_000; number++) {
      const actor = actors[number % actors.length] ?? ADMIN;
      bench.accept(bet({ actor, outcome: `opt${1 + (number % 3)}`, stake: amount(10) }));
    }
    const copy = new Bench(paced(await restoreBook(bench.book.snapshot().encode()), 0, 1));
    copy.index = bench.index;
    copy.now = bench.now;
    expect(internals(copy.book).bettorSums.of(1)?.numbers).toBe(actors.length * 7);
    checkBook(copy.book);
    settle(copy);
    const again = await restoreBook(copy.book.snapshot().encode());
    expect(internals(again).bettorSums.of(1)).toBeUndefined();
    checkBook(again);
  });
});
