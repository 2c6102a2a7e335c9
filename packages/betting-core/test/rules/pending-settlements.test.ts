// @module-tag feature
// A result's rows are written over many entries. Meanwhile an account must read as if all of them were written.

import { expect, test } from "vitest";
import { type Desk, deskWith, market, match, NO_LIMITS, reason, RESULT } from "../contract/desk.ts";
import { ALICE, DAY, paced } from "../fixtures.ts";
import { alice, bob } from "./edges.ts";

type Step = (desk: Desk) => unknown;

const score =
  (home: number, away: number): Step =>
  (desk) =>
    desk.record({ state: "final", score: [home, away] }, { reason });
const wait =
  (ms: number): Step =>
  (desk) => {
    desk.now += ms;
    desk.accept("deposit", { ...bob, amount: 1 });
  };
const deposit: Step = (desk) => desk.accept("deposit", { ...alice, amount: 7 });
const open: Step = (desk) =>
  expect(desk.accept("openAccount", alice).balance).toBe(desk.book.account(ALICE)!.balance);
const tick: Step = (desk) => desk.accept("expire", { actor: "system" });
const limit =
  (limits: object): Step =>
  (desk) =>
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, ...limits } });

/** Alice and Bob bet on each outcome of a result, and of a total that pushes at two goals. */
function betOn(betsPerEntry: number, betsPerTick: number, gift: number): Desk {
  const desk = deskWith(match([RESULT, market("total", [1.9, 1.9], 2)]), {
    rules: { welcome: { amount: gift, stakeFirst: true } },
  });
  paced(desk.book, betsPerEntry, betsPerTick);
  for (const actor of ["alice", "bob"]) desk.accept("deposit", { actor, amount: 10_000 });
  for (const [game, outcome, stake] of [
    [1, 1, 100],
    [1, 2, 400],
    [2, 1, 50],
    [1, 1, 30],
    [2, 2, 20],
    [1, 3, 10],
  ] as const)
    for (const actor of ["alice", "bob"]) desk.place(game, outcome, stake, actor);
  return desk;
}

function seen({ book, now }: Desk): object {
  const rows: object[] = [];
  for (let cursor: number | null | undefined; cursor !== null;) {
    const page = book.transactions(ALICE, { limit: 2, ...(cursor !== undefined && { cursor }) });
    rows.push(...page.items);
    cursor = page.nextCursor;
  }
  return { account: book.account(ALICE), limit: book.tightestBetLimit(ALICE, now), rows };
}

const LIVES: [string, Step[]][] = [
  ["a win", [score(3, 0), tick, tick, deposit, tick]],
  ["a push and a deposit", [score(2, 0), deposit, tick, open, tick]],
  ["a push that is corrected", [score(1, 1), open, score(0, 1), tick, score(2, 0), tick, tick, deposit]],
  [
    "a correction after all was written",
    [score(1, 1), ...Array<Step>(12).fill(tick), score(3, 0), tick, tick],
  ],
  ["a gain that leaves the day", [score(1, 0), wait(DAY - 1), wait(1)]],
];

test.each(LIVES)("after %s, a balance, a gift, a statement and a limit are right at once", (_, steps) => {
  for (const [gift, limits] of [
    [300, { loss: { day: 900 } }],
    [1_000, { stake: { week: 1_000 } }],
  ] as const) {
    const [slow, quick] = [betOn(0, 1, gift), betOn(99, 99, gift)];
    for (const [number, step] of [limit(limits), ...steps].entries()) {
      for (const desk of [slow, quick]) step(desk);
      expect(seen(slow), `step ${number}`).toEqual(seen(quick));
    }
  }
});
