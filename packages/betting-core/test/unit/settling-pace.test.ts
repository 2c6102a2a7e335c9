// Settling gives way to bets, and still keeps ahead of them.

import { expect, test, vi } from "vitest";
import { amount, checkBook, type Command, gameId, minorUnits, restoreBook, SYSTEM } from "../../src/index.ts";
import { SINCE, unwrittenBets } from "../../src/internal/index.ts";
import { SweptSums } from "../../src/kernel/settlement/swept-sums.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { answerOf, command, deskWith, KICK_OFF, reason, RESULT } from "../contract/desk.ts";
import { ADMIN, ALICE, Bench, bet, BOB, DAY, newestBook } from "../fixtures.ts";
import { FUND, numberedMatch, orderOf } from "../multiples/multiples-desk.ts";

const TICK: Command = { type: "expire", actor: SYSTEM };
const DEPOSIT: Command = { type: "deposit", actor: BOB, amount: amount(5) };
const BET = bet({ actor: BOB, gameId: gameId(2) });

/** Alice has staked all her money on 1 000 bets, and their game has just been settled. */
function settling(version: number = SINCE.settlingGivesWay): Bench {
  const bench = new Bench(
    newestBook({ openingBankroll: minorUnits(1e12), welcomeBalance: minorUnits(100_000), version }),
  );
  for (let game = 0; game < 2; game++) bench.game({ price: { margin: minorUnits(1e9) } });
  for (let left = 1_000; left > 0; left--)
    bench.accept(bet({ outcome: `opt${1 + (left % 2)}`, stake: amount(100) }));
  bench.accept({ type: "closeGame", actor: ADMIN, gameId: gameId(1) });
  bench.accept({ type: "settleGame", actor: ADMIN, gameId: gameId(1), winner: "opt1" });
  return bench;
}

/** How many bets a command processes, if it comes so many milliseconds after the last one. */
function writtenBy(bench: Bench, ms: number, command: Command): number {
  const before = unwrittenBets(bench.book);
  bench.pass(ms - 1).apply(command);
  return before - unwrittenBets(bench.book);
}

test("a bet writes three rows, however long the node has stood still", () => {
  const bench = settling();
  expect([0, 1, 60_000].map((ms) => writtenBy(bench, ms, BET))).toEqual([3, 3, 3]);
});

test("in an older book, a bet writes rows by the time that has passed", () => {
  const bench = settling(SINCE.settlingGivesWay - 1);
  expect([0, 1, 2].map((ms) => writtenBy(bench, ms, BET))).toEqual([0, 128, 256]);
});

test("the full pace returns 200 ms after the last bet, also on a replica that has restarted", async () => {
  const bench = settling();
  bench.accept(BET);
  const restarted = new Bench(await restoreBook(bench.book.snapshot().encode()));
  Object.assign(restarted, { index: bench.index, now: bench.now });
  for (const each of [bench, restarted]) {
    expect(writtenBy(each, 100, TICK)).toBe(256);
    expect([100, 1].map((ms) => writtenBy(each, ms, DEPOSIT))).toEqual([0, 128]);
  }
  expect(restarted.book.digest()).toBe(bench.book.digest());
});

test("a refused bet neither writes rows nor slows them", () => {
  const bench = settling();
  expect([bet(), DEPOSIT].map((command) => writtenBy(bench, 1, command))).toEqual([0, 256]);
});

test("a multiple and a bet that waits in play count as bets, but their repeats do not", () => {
  const desk = deskWith(numberedMatch(1, [RESULT], { inPlay: true, delayMs: 5_000 }));
  for (const number of [2, 3, 4])
    desk.accept("putFixture", numberedMatch(number, [RESULT], { startsAt: KICK_OFF + DAY }));
  desk.accept("fundMultiples", { amount: FUND, reason });
  for (let left = 256 + 10; left > 0; left--) desk.place(4, 1, 10);
  desk.kickOff();
  desk.accept("voidGame", { gameId: 4, reason });
  const single = command("placeBet", desk.slip(1, 1, 100, { key: "in-play-1" }));
  const double = command(
    "placeMultiple",
    orderOf(
      desk,
      100,
      [
        [2, 1],
        [3, 1],
      ],
      { key: "double-1" },
    ),
  );
  const after = (sent: Command): string => `${answerOf(desk.apply(sent))} ${unwrittenBets(desk.book)}`;
  expect([single, single, double, double].map(after)).toEqual([
    "waiting 7",
    "waiting 7",
    "accepted 4",
    "accepted 4",
  ]);
});

test("a winner can stake all of the win before its rows are written", () => {
  const bench = settling();
  const won = bench.book.account(ALICE)!.balance;
  expect(won).toBeGreaterThan(50_000);
  bench.accept(bet({ gameId: gameId(2), stake: amount(won) }));
  expect([bench.book.account(ALICE)?.balance, unwrittenBets(bench.book)]).toEqual([0, 1_000 - 256 - 3]);
  checkBook(bench.book);
});

test.each([
  ["a large game", 1, 2],
  ["a long list of games", 2_000, 1],
])("ticks sum %s by account, and bets do not", (_name, betsMin, backlogMin) => {
  const bench = settling();
  Object.assign(stateOf.get(bench.book)!.settlements, { sweeps: { betsMin, betsPerEntry: 10 }, backlogMin });
  const sweep = vi.spyOn(SweptSums.prototype, "sweep").mockClear();
  bench.accept(BET);
  expect(sweep).not.toHaveBeenCalled();
  bench.accept(TICK);
  expect(sweep).toHaveBeenCalledOnce();
});
