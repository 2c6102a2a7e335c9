import type { TakenBet } from "@quorumbook/client";
import { expect, test } from "vitest";
import { keyOf, type TakenMultiple, TickerStore } from "../../src/stores/ticker.ts";

const bet = (id: number): TakenBet => ({
  id,
  gameId: 1,
  outcome: "opt1",
  stake: 100,
  odds: 2,
  potentialPayout: 200,
  status: "open",
  payout: null,
  placedAt: "2026-01-01T00:00:00Z",
  index: id,
  userId: "anna",
});
const idsOf = (ticker: TickerStore) => ticker.bets.value.map(({ id }) => id);

test("a held list does not move; new bets are counted, and shown afterwards", () => {
  const ticker = new TickerStore();
  ticker.add([bet(1), bet(2)], 0);
  ticker.hold(true);
  ticker.add([bet(3), bet(4)], 5);
  ticker.add([bet(5)], 0);
  expect(idsOf(ticker)).toEqual([2, 1]);
  expect(ticker.waiting.value).toBe(8);
  ticker.hold(false);
  expect(idsOf(ticker)).toEqual([5, 4, 3, 2, 1]);
  expect(ticker.waiting.value).toBe(0);
});

test("a new status reaches both shown and waiting bets", () => {
  const ticker = new TickerStore();
  ticker.add([bet(1)], 0);
  ticker.hold(true);
  ticker.add([bet(2)], 0);
  ticker.add([], 0, [
    { id: 1, status: "void" },
    { id: 2, status: "cashedOut" },
  ]);
  expect(ticker.bets.value.map(({ status }) => status)).toEqual(["void"]);
  ticker.hold(false);
  expect(ticker.bets.value.map(({ status }) => status)).toEqual(["cashedOut", "void"]);
});

test("a corrected result replaces the earlier one, but a late read does not reopen a voided bet", () => {
  const ticker = new TickerStore();
  ticker.put([{ ...bet(1), status: "lost" }, bet(2)]);
  ticker.add([], 0, [{ id: 2, status: "void" }]);
  ticker.put([{ ...bet(1), status: "won" }, bet(2)]);
  expect(ticker.bets.value.map(({ status }) => status)).toEqual(["void", "won"]);
});

test("a new filter clears shown and waiting bets", () => {
  const ticker = new TickerStore();
  ticker.hold(true);
  ticker.add([bet(1)], 0);
  ticker.clear();
  ticker.hold(false);
  expect(idsOf(ticker)).toEqual([]);
  expect(ticker.waiting.value).toBe(0);
});

test("a bet that was on its way when the filter changed is shown only if it fits", () => {
  const ticker = new TickerStore();
  ticker.clear({ minStake: 101, userId: "anna" });
  ticker.add([bet(1), { ...bet(2), stake: 101 }, { ...bet(3), stake: 500, userId: "bert" }], 0);
  ticker.put([bet(4)]);
  expect(idsOf(ticker)).toEqual([2]);
});

test("bets that were read stand in their order among those of the stream, each once", () => {
  const multiple = (status: string) => ({ id: 2, index: 3, cost: 100, status }) as TakenMultiple;
  const ticker = new TickerStore();
  ticker.add([bet(2), bet(4)], 0, [{ id: 2, status: "void" }]);
  ticker.put([bet(2), bet(1)]);
  ticker.put([multiple("open")]);
  ticker.hold(true);
  ticker.put([multiple("lost")]);
  expect(ticker.waiting.value).toBe(0);
  expect(ticker.lines.value.map((line) => `${keyOf(line)} ${line.status}`)).toEqual([
    "4 open",
    "multiple-2 lost",
    "2 void",
    "1 open",
  ]);
});
