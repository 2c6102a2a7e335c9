import { describe, expect, test } from "vitest";
import type { AcceptPolicy, Bet, Problem } from "@quorumbook/client";
import { SlipStore, entryId, oddsOnOffer, oddsToAgree } from "../../src/stores/slip.ts";
import { IN_NOTICE } from "../../src/writes/write.ts";

const ID = entryId({ gameId: 1, outcome: "opt1" });

const picked = (odds = 2.1, stake = "10"): SlipStore => {
  const slip = new SlipStore();
  slip.toggle(1, "opt1", odds);
  slip.setStake(stake);
  return slip;
};

const bet: Bet = {
  id: 5,
  gameId: 1,
  outcome: "opt1",
  stake: 1000,
  odds: 2.1,
  potentialPayout: 2100,
  status: "open",
  payout: null,
  placedAt: "2026-11-22T12:00:00Z",
  index: 10,
};

const refusal = (code: string, facts: Record<string, unknown> = {}): Problem => ({
  code,
  status: 409,
  detail: code,
  facts,
});

describe("the slip", () => {
  test("sends the odds that the bettor saw", () => {
    expect(picked().order(ID, "exact")).toEqual({
      gameId: 1,
      outcome: "opt1",
      stake: 1000,
      odds: 2.1,
      accept: "exact",
    });
  });

  test("gives all picks one stake, and begins the next slip without one", () => {
    const slip = picked();
    slip.toggle(2, "opt3", 4);
    expect(slip.order("2:opt3", "exact")?.stake).toBe(1000);
    slip.sent([ID], "key-1");
    slip.removeAll();
    expect(slip.entries.value.map(entryId)).toEqual([ID]);
    slip.toggle(3, "opt1", 2);
    expect(slip.order("3:opt1", "exact")).toBeNull();
  });

  test("makes no order without an amount", () => {
    expect(picked(2.1, "").order(ID, "exact")).toBeNull();
    expect(picked(2.1, "ten").order(ID, "exact")).toBeNull();
  });

  test("makes no second order while the first is under way, and cannot be emptied then", () => {
    const slip = picked();
    slip.sent([ID], "key-1");
    expect(slip.order(ID, "exact")).toBeNull();
    slip.remove(ID);
    slip.toggle(1, "opt1", 2.1);
    expect(slip.entries.value).toHaveLength(1);
  });

  test("ignores decisions on other orders", () => {
    const slip = picked();
    slip.sent([ID], "key-2");
    slip.failed("key-1", refusal("insufficient_balance"));
    expect(slip.entries.value[0]?.state.type).toBe("placing");
    slip.failed("key-2", refusal("insufficient_balance"));
    expect(slip.entries.value[0]?.state.type).toBe("refused");
  });

  test("asks for agreement when the server refused the odds", () => {
    const slip = picked();
    slip.sent([ID], "key-1");
    slip.failed("key-1", refusal("odds_changed", { currentOdds: 2.04, version: 9 }));
    const entry = slip.entries.value[0];
    expect(entry && oddsToAgree(entry, 2.1, "exact")).toBe(2.04);
    slip.acceptOdds(ID, 2.04);
    expect(slip.order(ID, "exact")?.odds).toBe(2.04);
  });

  test("does not show the odds of a multiple's refused leg on its other picks", () => {
    const slip = picked();
    slip.sent([ID], "key-1");
    slip.failed("key-1", refusal("odds_changed", { currentOdds: 1.6, legs: [] }));
    expect(oddsToAgree(slip.entries.value[0]!, 2.1, "exact")).toBeNull();
  });

  test.each([
    [true, []],
    [false, ["editing"]],
  ])("brings a bet back as unknown after a session, until it is known (placed: %s)", (isPlaced, left) => {
    const [before, slip] = [picked(), new SlipStore()];
    before.sent([ID], "key-1");
    slip.restore(before.entries.value, "5");
    expect([slip.order(ID, "exact"), slip.stakeText.value]).toEqual([null, "5"]);
    slip.release("key-1", isPlaced);
    expect(slip.entries.value.map(({ state }) => state.type)).toEqual(left);
  });

  test("shows an unknown outcome until the bet arrives or the entry is removed", () => {
    const slip = picked();
    slip.sent([ID], "key-1");
    slip.checking("key-1");
    slip.failed("key-1", IN_NOTICE);
    expect(slip.entries.value[0]?.state).toEqual({ type: "unknown", key: "key-1" });
    expect(slip.order(ID, "exact")).toBeNull();
    slip.placed("key-1", bet);
    expect(slip.entries.value[0]?.state).toEqual({ type: "placed", bet });
    slip.remove(ID);
    expect(slip.entries.value).toEqual([]);
  });
});

test.each<[AcceptPolicy, number | null, number]>([
  ["exact", 2.2, 2.1],
  ["exact", 1.6, 2.1],
  ["better", 2.2, 2.2],
  ["better", 1.6, 2.1],
  ["any", 2.2, 2.2],
  ["any", 1.6, 1.6],
  ["any", null, 2.1],
])("under %s, a selection picked at 2.10 whose odds are %s now is shown at %s", (accept, now, shown) => {
  const entry = picked(2.1).entries.value[0];
  expect(entry && oddsOnOffer(entry, now, accept)).toBe(shown);
});

test("if the stake moves its odds, no higher ones are promised than those that were agreed to", () => {
  const entry = picked(2.1).entries.value[0];
  expect(entry && oddsOnOffer(entry, 2.2, "better", true)).toBe(2.1);
});

describe("agreement to new odds", () => {
  test.each<[AcceptPolicy, number, number | null]>([
    ["exact", 2.1, null],
    ["exact", 2.2, 2.2],
    ["exact", 2.0, 2.0],
    ["better", 2.2, null],
    ["better", 2.0, 2.0],
    ["any", 2.2, null],
    ["any", 2.0, null],
  ])("under %s, odds of 2.10 that are %d now ask for %s", (accept, now, asked) => {
    const entry = picked(2.1).entries.value[0];
    expect(entry && oddsToAgree(entry, now, accept)).toBe(asked);
  });

  test("uses the server's odds if they depend on the stake", () => {
    const slip = picked(2.1);
    slip.sent([ID], "key-1");
    const told = refusal("odds_changed", { currentOdds: 1.98, version: 9 });
    slip.failed("key-1", told);
    const asked = slip.entries.value[0];
    expect(asked && oddsToAgree(asked, 2.1, "exact", true)).toBe(1.98);
    slip.acceptOdds(ID, 1.98);
    const agreed = slip.entries.value[0];
    expect(agreed && oddsToAgree(agreed, 2.1, "exact", true)).toBeNull();
    expect(agreed && oddsToAgree(agreed, 1.9, "exact", true)).toBe(1.9);
  });

  test("is not asked for an outcome that is not offered", () => {
    const entry = picked(2.1).entries.value[0];
    expect(entry && oddsToAgree(entry, null, "exact")).toBeNull();
  });
});
