// @module-tag feature
// How the purses follow money through several bets and cash-outs.

import { describe, expect, test } from "vitest";
import { PENDING_HOLDS_MAX, withCashOut, withoutPrice } from "../../src/features/purses/pending-holds.ts";
import type { Hold } from "../../src/features/purses/pending-table.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { deskWith, match, reason, TOTAL } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { DAY, START } from "../fixtures.ts";
import { alice } from "../rules/edges.ts";
import { sell } from "../sales/sales-desk.ts";
import { HOLDING, PENDING, Purse, WELCOME } from "./purse-desk.ts";

/** What a bet of 10.00 is sold for when its odds fall from 1.90 to 1.22. */
const PRICE = 1_464;
const pendingIn = ({ account }: Purse): number => account.pending?.amount ?? 0;

/** Alice has paid in 50.00. Her bet n has 10.00 of that on game n, and she has sold the bets that are named. */
function afterSelling(bets: number[], rules: object = PENDING): Purse {
  const purse = new Purse(rules, undefined, 5);
  purse.deposit(5_000);
  for (const game of [1, 2, 3]) purse.bet(game, 1_000);
  for (const bet of bets) purse.sell(bet, 1.22);
  return purse;
}

describe("the gift", () => {
  test("has its own purse from version 4 on", () => {
    const purse = new Purse({}, 4);
    purse.deposit(30_000);
    const price = purse.sell(purse.bet(1, 2 * WELCOME), 6);
    expect(purse.free).toBe(20_000 + Math.ceil(price / 2));
  });

  test("of version 2 stays locked after a raise", () => {
    const purse = new Purse({}, 2, 0);
    purse.raise();
    expect(purse.free).toBe(0);
  });

  test("has no share in a stake once it is lost", () => {
    const purse = new Purse();
    purse.deposit(500);
    purse.bet(1, WELCOME);
    purse.settle(1, "opt2");
    purse.deposit(100);
    purse.void(purse.bet(2, 600));
    expect(purse.free).toBe(600);
  });

  test("keeps the price of a sale of version 3 that lies behind a larger bet", () => {
    const purse = new Purse({}, 3, 2, new ArchivingDesk({ rules: {} }, 3));
    purse.sell(purse.bet(1, 1_000), 3);
    purse.bet(2, 2_000);
    purse.settle(2, "opt2");
    purse.deposit(7_000);
    purse.raise();
    expect(purse.free).toBe(7_000);
  });
});

test("a held gain stays held when the rest of its bet is sold at a loss", () => {
  const purse = afterSelling([], HOLDING);
  purse.move(1, 1.22);
  purse.desk.accept("cashOut", { ...alice, betId: 1, stake: 500, price: 1, accept: "any" });
  purse.sell(1, 6);
  expect(purse.account.heldGains?.amount).toBe(PRICE / 2 - 500);
});

test("under both rules, a cash-out holds nothing of a later win", () => {
  const purse = afterSelling([1], { ...HOLDING, ...PENDING });
  purse.settle(3);
  expect(purse.free).toBe(2_000 + 1_900);
});

test("a cash-out after the report of a goal waits for no review", () => {
  const purse = new Purse(PENDING, undefined, 0);
  const { desk } = purse;
  desk.accept("putFixture", match([TOTAL], { inPlay: true }));
  purse.deposit(1_000);
  const betId = purse.bet(1, 1_000);
  desk.accept("setLive", firstHalf([1, 0]));
  purse.move(1, 1.22);
  desk.answer("requestCashOut", { ...alice, betId, price: 1, accept: "any" });
  desk.tick(desk.now + 5_000);
  expect(purse.account.pending?.parts).toMatchObject([{ reason: "result", amount: PRICE }]);
});

test("a cash-out stays pending after its result while its gain waits", () => {
  const purse = new Purse({ ...PENDING, reviewGains: true }, undefined, 1);
  purse.deposit(100_000);
  purse.sell(purse.bet(1, 100_000), 1.22);
  purse.settle(1);
  expect(purse.free).toBe(0);
});

describe("of several cash-outs", () => {
  test("each void takes its own price along", () => {
    const purse = afterSelling([1, 2, 3]);
    for (const betId of [3, 2]) purse.desk.accept("voidSale", { betId, reason });
    expect(pendingIn(purse)).toBe(PRICE);
    purse.settle(1);
    purse.deposit(1);
    expect([pendingIn(purse), stateOf.get(purse.desk.book)!.pending.get(1)]).toEqual([0, undefined]);
  });

  test("only those under the rule are pending", () => {
    const purse = afterSelling([1]);
    purse.desk.accept("setRules", { pendingMoney: false, reason });
    purse.sell(2, 1.22);
    expect(pendingIn(purse)).toBe(PRICE);
  });

  test("only those with money left say how long it is pending", () => {
    const purse = afterSelling([1]);
    const bet = purse.bet(4, PRICE);
    purse.desk.now += 1_000;
    purse.bet(4, purse.sell(2, 1.22));
    purse.void(bet);
    expect(purse.account.pending?.parts).toEqual([{ reason: "result", amount: PRICE, until: START + DAY }]);
  });

  test("the second holds no deposit, although a correction has taken the price of the first", () => {
    const purse = afterSelling([1]);
    purse.settle(3);
    purse.withdraw(1_900);
    purse.desk.accept("resettleGame", { gameId: 3, winner: "opt2", reason });
    purse.sell(2, 1.22);
    expect(pendingIn(purse)).toBe(PRICE);
  });

  test.each([
    [32, PRICE],
    [33, 0],
  ])("the closest two end together beyond 32 (%i)", (count, freed) => {
    const purse = new Purse(PENDING, undefined, 1);
    purse.deposit(1_000 * count);
    const bets = Array.from({ length: count }, () => purse.bet(1, 1_000));
    purse.move(1, 1.22);
    for (const bet of bets) {
      sell(purse.desk, bet);
      purse.desk.now += bet;
    }
    purse.desk.now = START + DAY;
    expect(purse.free).toBe(freed);
  });
});

describe("the book follows 64 bets from pending money", () => {
  function betOften(purse: Purse, count: number): void {
    for (let made = 0; made < count; made++) purse.bet(4, 10);
  }

  /** Bet 3 took none of the pending money. */
  function freedByOwnWin(purse: Purse): number {
    const before = purse.free;
    purse.settle(3);
    return purse.free - before;
  }

  test.each([64, 65])("and holds every win after a further one (%i)", (count) => {
    const purse = afterSelling([1]);
    betOften(purse, count);
    expect(freedByOwnWin(purse)).toBe(count === 64 ? 1_900 : 0);
  });

  test("and holds other wins no longer than the cash-out that has paid for too many", () => {
    const purse = afterSelling([1, 2]);
    betOften(purse, 65);
    purse.settle(1);
    expect(freedByOwnWin(purse)).toBe(1_900);
  });

  test("and counts no bet from the customer's own money", () => {
    const purse = afterSelling([1]);
    purse.bet(4, PRICE);
    betOften(purse, 64);
    expect(freedByOwnWin(purse)).toBe(1_900);
  });

  test("and counts no bet that has ended", () => {
    const purse = afterSelling([1]);
    purse.bet(5, 100);
    betOften(purse, 63);
    purse.settle(4, "opt2");
    purse.bet(5, 100);
    expect([freedByOwnWin(purse), pendingIn(purse)]).toEqual([1_900, PRICE - 830]);
  });

  test("through a corrected result", () => {
    const purse = afterSelling([1]);
    purse.bet(4, 1_000);
    purse.settle(4, "opt2");
    purse.bet(5, 100);
    purse.desk.accept("resettleGame", { gameId: 4, winner: "opt1", reason });
    expect(pendingIn(purse)).toBe(PRICE + 900 - 100);
  });

  test.each([
    [[1], 63, 1_900],
    [[1], 64, 0],
    [[1, 2], 32, 0],
  ])("through a further cash-out, once for each of %j (%i bets)", (sold, count, freed) => {
    const purse = afterSelling(sold);
    purse.sell(purse.bet(5, PRICE * sold.length), 1.22);
    betOften(purse, count);
    purse.settle(5);
    expect(freedByOwnWin(purse)).toBe(freed);
  });
});

describe("a joined hold", () => {
  const [ONE, OTHER] = [{ multiple: 1 }, { multiple: 2 }];
  const sold = [ONE, OTHER].map((of) => ({ of, price: 5 }));
  const HOLD: Hold = {
    sold,
    from: 0,
    at: 0,
    price: 10,
    amount: 10,
    waiting: 0,
    result: 0,
    games: [1],
    fixtures: [],
    stakes: [],
  };
  const upTo = (length: number) => Array.from({ length }, (_, at) => at + 1);

  /** A book would need over a hundred cash-outs for each of these cases. */
  function joined(older: Partial<Hold>, newer: Partial<Hold>): Hold {
    const holds = Array.from({ length: PENDING_HOLDS_MAX }, (_, at) => ({ ...HOLD, ...[older, newer][at] }));
    const bet = { account: 1, position: ONE, stake: 10, wholeStake: 10, games: [], moved: undefined };
    const sale = { ...bet, index: 1, isRestored: false, before: null, after: 10 };
    return withCashOut(stateOf.get(deskWith().book)!, holds, sale, HOLD)[0]!;
  }

  test.each<[string, Hold["games"], Hold["games"], Hold["games"]]>([
    ["for the results of 64 games", upTo(63), [63, 64], upTo(64)],
    ["for its time with 65 games", upTo(64), [65], null],
    ["for its time if the older part did", null, [1], null],
    ["for its time if the newer part did", [1], null, null],
  ])("waits %s", (_, older, newer, games) => {
    expect(joined({ games: older }, { games: newer }).games).toEqual(games);
  });

  test("holds every win only if one of its parts did", () => {
    const over = { hasOverflowed: true } as const;
    const holds = [joined(over, {}), joined({}, over), joined({}, {})];
    expect(holds.map(({ hasOverflowed }) => hasOverflowed)).toEqual([true, true, undefined]);
  });

  test("names only the bets that pending money has paid for", () => {
    const stakes = [ONE, { multiple: 3 }].map((of) => ({ of, part: 1, stake: 1 }));
    expect(joined({ sold: [], stakes }, {}).sold).toEqual([{ of: ONE, price: 5 }]);
  });

  test("names a bet as long as some of its price is left", () => {
    expect(withoutPrice([HOLD], OTHER, 4)).toMatchObject([
      { price: 6, waiting: 0, sold: [sold[0], { of: OTHER, price: 1 }] },
    ]);
    expect(withoutPrice([HOLD], OTHER, 5)).toMatchObject([{ price: 5, sold: [sold[0]] }]);
  });
});
