// @module-tag feature
// With two admins, the gains that one person could have caused stay within the default limit until another approves them.

import { describe, expect, test } from "vitest";
import { GAINS_MAX } from "../../src/features/purses/older-gain-rules/unapproved-gains.ts";
import { type CommandType, userId } from "../../src/index.ts";
import { market, prices, reason } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { numberedMatch, place } from "../multiples/multiples-desk.ts";
import { refused, restored } from "../rules/edges.ts";
import { PENDING, Purse } from "./purse-desk.ts";

/** What a bet of 10.00 gains when its odds fall from 1.90 to 1.22. */
const GAIN = 464;

function watched(limit = 2 * GAIN, needsApproval = true): Purse {
  const purse = new Purse(PENDING);
  purse.desk.accept("setRules", { pricing: { margin: 100, marginMax: limit }, reason });
  purse.desk.accept("watchGains", { needsApproval, feedAccounts: ["feeds"] });
  purse.deposit(1_000);
  return purse;
}
const gain = (purse: Purse, game = 1): number => purse.sell(purse.bet(game, 1_000), 1.22);
const sumsOf = ({ desk }: Purse) => {
  const { allowed, customers } = desk.book.gains.unapproved();
  return [allowed, customers[0]?.waiting ?? 0];
};
const approve = ({ desk }: Purse, upTo: number = desk.book.index) =>
  desk.accept("approveGains", { userIds: ["alice", "nobody"], upTo }).changed;

test("gains up to the default limit are allowed, and one cent more waits", () => {
  const sums = [2 * GAIN, 2 * GAIN - 1].map((limit) => {
    const purse = watched(limit);
    for (const game of [1, 2]) gain(purse, game);
    return sumsOf(purse);
  });
  expect(sums).toEqual([
    [2 * GAIN, 0],
    [GAIN, GAIN],
  ]);
});

test("a gain that waits can be neither staked nor withdrawn, whatever time and results do", async () => {
  const purse = watched(GAIN);
  const { desk } = purse;
  for (const game of [1, 2]) gain(purse, game);
  for (const game of [1, 2]) purse.settle(game);
  desk.now += 100 * DAY;
  const parts = [
    { reason: "review", amount: 1_000 },
    { reason: "approval", amount: GAIN },
  ];
  expect(purse.account).toMatchObject({ withdrawable: GAIN, pending: { parts } });
  expect(refused(desk, "placeBet", desk.slip(3, 1, 1_001 + GAIN))).toMatchObject({ unapproved: GAIN });
  expect((await restored(desk)).gains.unapproved()).toEqual(desk.book.gains.unapproved());
  purse.void(purse.bet(3, 1_000 + GAIN));
  gain(purse, 3);
  expect(sumsOf(purse)).toEqual([GAIN, 2 * GAIN]);
});

test("one approval frees what waits and renews the limit, but covers no later cash-out", () => {
  const purse = watched(GAIN);
  for (const game of [1, 2]) gain(purse, game);
  const { upTo } = purse.desk.book.gains.unapproved().customers[0]!;
  gain(purse, 3);
  expect([approve(purse, upTo), approve(purse, upTo), ...sumsOf(purse)]).toEqual([true, false, 0, GAIN]);
  expect(purse.desk.book.audit().items[0]?.after).toEqual({
    customers: 1,
    cashOuts: 2,
    wins: 0,
    amount: 2 * GAIN,
    upTo,
  });
  approve(purse);
  expect(purse.account.pending?.parts).toMatchObject([{ reason: "result", amount: 1_000 + 3 * GAIN }]);
  const future = { userIds: ["alice"], upTo: purse.desk.book.index + 1 };
  expect(purse.desk.answer("approveGains", future)).toBe("invalid_request");
});

test("a voided cash-out takes its gain along", () => {
  const purse = watched(GAIN);
  purse.deposit(1_000);
  for (const bet of [purse.bet(1, 1_000), purse.bet(2, 1_000)]) purse.sell(bet, 1.22);
  const after = [1, 2].map((betId) => (purse.desk.accept("voidSale", { betId, reason }), sumsOf(purse)));
  expect(after).toEqual([
    [0, GAIN],
    [0, 0],
  ]);
});

test("a deposit is free although a correction has taken the gain that waits", () => {
  const purse = watched(GAIN - 1);
  purse.deposit(1_000);
  purse.bet(2, 1_000);
  gain(purse);
  purse.settle(2);
  purse.withdraw(1_900);
  purse.desk.accept("resettleGame", { gameId: 2, winner: "opt2", reason });
  purse.deposit(2_000);
  expect(purse.free).toBe(purse.account.balance);
});

test("an account's list of gains is bounded, and loses no cent", () => {
  const purse = watched();
  for (let count = 0; count < GAINS_MAX + 5; count++) gain(purse);
  const { gains } = purse.desk.book.gains.unapproved().customers[0]!;
  expect([gains.length, ...sumsOf(purse)]).toEqual([GAINS_MAX, 2 * GAIN, (GAINS_MAX + 3) * GAIN]);
});

describe("a cash-out whose gain a full list has joined with the next", () => {
  const COUNT = GAINS_MAX + 1;

  /** All gains wait. */
  function crowded(): Purse {
    const purse = watched(GAIN - 1);
    purse.deposit(1_000 * (COUNT - 1));
    for (const bet of Array.from({ length: COUNT }, () => purse.bet(1, 1_000))) {
      purse.desk.now++;
      purse.sell(bet, 1.22);
    }
    return purse;
  }

  test("stays pending as a whole while it waits", () => {
    const purse = crowded();
    purse.settle(1);
    expect(purse.free).toBe(0);
  });

  test("takes its gain along when it is voided, so that it blocks no deposit", () => {
    const purse = crowded();
    purse.deposit(500);
    for (let betId = 1; betId <= COUNT; betId++) purse.desk.accept("voidSale", { betId, reason });
    expect([purse.free, ...sumsOf(purse)]).toEqual([500, 0, 0]);
  });

  test("still names who has priced it, so that somebody else can approve it", () => {
    const { gains } = crowded().desk.book.gains.unapproved().customers[0]!;
    expect(gains[0]).toMatchObject({ cashOuts: 2, stake: 2_000, gain: 2 * GAIN, pricedBy: ["admin"] });
  });

  test("keeps its gain when an approved cash-out is voided", () => {
    const purse = watched(GAIN - 1);
    gain(purse);
    approve(purse);
    for (let count = 0; count < COUNT; count++) gain(purse);
    purse.desk.accept("voidSale", { betId: 1, reason });
    expect(sumsOf(purse)).toEqual([0, COUNT * GAIN]);
  });
});

test("the one gain that is allowed is never joined with one that waits", () => {
  const purse = watched(GAIN);
  for (let count = 0; count <= GAINS_MAX; count++) gain(purse);
  expect(sumsOf(purse)).toEqual([GAIN, GAINS_MAX * GAIN]);
});

test("nothing is counted once the rule is off, although the customer has a hold", () => {
  const purse = watched();
  gain(purse);
  purse.desk.accept("setRules", { pendingMoney: false, reason });
  gain(purse, 2);
  expect(sumsOf(purse)).toEqual([GAIN, 0]);
});

test("nothing is counted in a book with one admin", () => {
  const purse = watched(100, false);
  gain(purse);
  expect(sumsOf(purse)).toEqual([0, 0]);
});

describe("at the prices of the server's own feed", () => {
  const FEED = { actor: "feeds", byKey: true };
  const [MATCH, GAME, OTHER] = [5, 5, 6];
  const markets = [market("bothScore", [1.9, 1.9]), market("total", [1.9, 1.9], 2.5)];
  const offered = (more = {}) =>
    numberedMatch(MATCH, markets, { startsAt: START + DAY, inPlay: true, ...more });

  /** @returns who may have caused the gain, or undefined if it is not counted */
  function after(touch?: [CommandType, object], inDouble = false) {
    const { desk } = watched();
    desk.accept("putFixture", offered(FEED));
    const picks = [GAME, 1].map((game) => [game, 1] as const);
    const id = inDouble ? place(desk, 1_000, picks) : desk.place(GAME, 1, 1_000);
    if (touch) desk.accept(touch[0], { actor: "tina", ...touch[1] });
    desk.accept("setPrices", { ...FEED, gameId: GAME, odds: prices(1.22, 4.3) });
    const sale = { actor: "alice", price: 1_001, accept: "better" };
    if (inDouble) desk.accept("cashOutMultiple", { ...sale, multipleId: id });
    else desk.accept("requestCashOut", { ...sale, betId: id });
    return { desk, by: desk.book.gains.unapproved().customers[0]?.gains[0]?.pricedBy };
  }

  test.each<[string, [CommandType, object] | undefined]>([
    ["nobody has touched", undefined],
    ["a trader has priced another market of", ["setPrices", { gameId: OTHER, odds: prices(2, 1.8) }]],
    ["a trader has imported unchanged", ["putFixture", offered()]],
  ])("a gain does not count in a match that %s", (_, touch) => {
    expect(after(touch).by).toBeUndefined();
  });

  test.each<[CommandType, object]>([
    ["setPrices", { gameId: GAME, odds: prices(1.9, 1.9) }],
    ["setPrices", { gameId: GAME, odds: prices(1.9, 1.9), byKey: true }],
    ["setModel", { fixtureId: MATCH, model: { expectedGoals: [1, 1] } }],
    ["putFixture", offered({ startsAt: START + 2 * DAY })],
  ])("a gain counts after a person's %s", (...touch) => {
    expect(after(touch).by).toEqual(["tina"]);
  });

  test("a gain counts after a person's live score", () => {
    const { desk } = watched();
    desk.accept("putFixture", offered(FEED));
    const betId = desk.place(GAME, 1, 1_000);
    desk.accept("setLive", { ...firstHalf([1, 0]), fixtureId: MATCH, actor: "tina" });
    desk.accept("setPrices", { ...FEED, gameId: GAME, odds: prices(1.22, 4.3) });
    desk.answer("requestCashOut", { actor: "alice", betId, price: 1, accept: "any" });
    desk.tick(desk.now + 5_000);
    expect(desk.book.gains.unapproved().customers).toMatchObject([
      { gains: [{ betId, pricedBy: ["tina"] }] },
    ]);
  });

  test("a multiple counts if a person has priced any leg, and only that person cannot approve it", () => {
    const { desk, by } = after(undefined, true);
    const mayHaveCaused = (person: string) =>
      desk.book.gains.mayHaveCaused(userId(person), [ALICE], desk.book.index);
    expect([by, mayHaveCaused("admin"), mayHaveCaused("bob")]).toEqual([["admin"], true, false]);
  });

  test("anybody may have priced a match from before the rule", () => {
    const purse = new Purse({ welcome: PENDING.welcome });
    const { desk } = purse;
    desk.accept("setRules", { pendingMoney: true, reason });
    desk.accept("watchGains", { needsApproval: true, feedAccounts: [] });
    purse.deposit(1_000);
    gain(purse);
    expect(desk.book.gains.mayHaveCaused(userId("bob"), [ALICE], desk.book.index)).toBe(true);
  });
});
