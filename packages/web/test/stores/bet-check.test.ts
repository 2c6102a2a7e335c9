import { setImmediate as nextTurn } from "node:timers/promises";
import { networkProblem } from "@quorumbook/client";
import { expect, test } from "vitest";
import { BetCheck, type SeenBet } from "../../src/stores/bet-check.ts";

const bet = (id: number, index = id): SeenBet => ({
  id,
  index,
  userId: "ann",
  gameId: 1,
  outcome: "opt1",
  stake: 1_000,
});

/** Reports each leader with its bets, oldest first; null is a leader that cannot be read. @returns the last figures */
async function figuresAfter(...reports: [leader: string, bets: SeenBet[] | null][]) {
  let book: SeenBet[] | null = null;
  const check = new BetCheck(
    async (cursor) => {
      if (book === null) return { ok: false, problem: networkProblem(new Error("no response")) };
      const end = Number(cursor) + 200;
      const value = {
        items: book.toReversed().slice(Number(cursor), end),
        nextCursor: end < book.length ? String(end) : null,
      };
      return { ok: true, value, index: 0, replayed: false };
    },
    async () => undefined,
  );
  for (const [name, bets] of reports) {
    book = bets;
    check.follow({
      crowdIds: ["simulated"],
      nodes: [{ name, role: "leader", state: "up", restarts: 0, bets: bets?.length ?? 0 }],
    });
    await nextTurn();
  }
  return check.figures.value;
}

test("only bets that were seen before a failover and read after it count as checked", async () => {
  const two = [bet(1), bet(2)];
  expect((await figuresAfter(["a", [bet(1)]], ["a", two])).checked).toBe(0);
  expect((await figuresAfter(["a", two], ["b", null])).checked).toBe(0);
  expect(await figuresAfter(["a", two], ["b", null], ["b", [...two, bet(3)]])).toEqual({
    checked: 2,
    lost: 0,
    doubled: 0,
  });
});

test("a bet is missing even if another has taken its id, and stays so after the next failover", async () => {
  const after = [bet(1), bet(2, 9)];
  expect(await figuresAfter(["a", [bet(1), bet(2)]], ["b", after], ["c", after])).toEqual({
    checked: 2,
    lost: 1,
    doubled: 0,
  });
});

test("a simulated customer's bet is not counted a second time", async () => {
  const bets = [bet(1), { ...bet(2), userId: "simulated" }];
  expect((await figuresAfter(["a", bets], ["b", bets])).checked).toBe(1);
});

test("an entry that was applied twice is a duplicate", async () => {
  expect(await figuresAfter(["a", [bet(1)]], ["b", [bet(1), bet(2, 1)]])).toEqual({
    checked: 1,
    lost: 0,
    doubled: 1,
  });
});

test("bets that are too old to be read again are neither checked nor missing", async () => {
  const many = Array.from({ length: 2_050 }, (_, at) => bet(at + 1));
  expect(await figuresAfter(["a", many.slice(0, 60)], ["b", many])).toEqual({
    checked: 10,
    lost: 0,
    doubled: 0,
  });
});
