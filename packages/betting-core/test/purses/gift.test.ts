// @module-tag feature
// The welcome gift has a purse of its own.

import { describe, expect, it, onTestFinished } from "vitest";
import { ROWS_READ_MAX } from "../../src/features/purses/earlier-sales.ts";
import { OWN_STAKES_MAX } from "../../src/features/purses/gift-purse.ts";
import { checkBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { NO_LIMITS, reason } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { multiple, place } from "../multiples/multiples-desk.ts";
import { Purse, WELCOME } from "./purse-desk.ts";

type Stake = (purse: Purse, game: number, stake: number) => { void(): void; sell(odds: number): number };

const single: Stake = (purse, game, stake) => {
  const id = purse.bet(game, stake);
  return { void: () => purse.void(id), sell: (odds) => purse.sell(id, odds) };
};

const double: Stake = (purse, game, stake) => {
  const { desk } = purse;
  const multipleId = place(desk, stake, [
    [game, 1],
    [4, 1],
  ]);
  return {
    void: () => void desk.accept("voidMultiple", { multipleId, reason }),
    sell(odds) {
      purse.move(game, odds);
      desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any" });
      return multiple(desk, multipleId).payout!;
    },
  };
};

describe.each([
  ["single", single],
  ["double", double],
])("with the gift on a %s", (_kind, stake) => {
  it("a deposit can be withdrawn, also during an exclusion", () => {
    const purse = new Purse();
    stake(purse, 1, WELCOME);
    purse.deposit(7_000);
    purse.desk.accept("setLimits", {
      actor: "alice",
      limits: { ...NO_LIMITS, excludedUntil: purse.desk.now + 900 * DAY },
    });
    expect([purse.withdraw(7_001), purse.withdraw(7_000)]).toEqual(["insufficient_balance", "accepted"]);
  });

  it("a stake takes the gift first", () => {
    const purse = new Purse();
    purse.deposit(7_000);
    stake(purse, 1, WELCOME + 1_000);
    expect(purse.free).toBe(6_000);
  });

  it.each([
    ["gift", 0],
    ["own", 7_000],
  ] as const)("a void returns the %s stake to its purse", (which, free) => {
    const purse = new Purse();
    const gift = stake(purse, 1, WELCOME);
    purse.deposit(7_000);
    const bets = { gift, own: stake(purse, 2, 7_000) };
    bets[which].void();
    expect(purse.free).toBe(free);
    bets[which === "gift" ? "own" : "gift"].void();
    expect(purse.account).toMatchObject({ balance: WELCOME + 7_000, withdrawable: 7_000 });
  });

  it("a sale at a loss returns its price to both purses, in the shares of the stake", () => {
    const purse = new Purse();
    purse.deposit(35_000);
    const price = stake(purse, 1, 4 * WELCOME).sell(6);
    expect(purse.free).toBe(5_000 + price - Math.floor(price / 4));
  });

  it("a sale frees only what the gift has gained above its own amount", () => {
    const purse = new Purse();
    const price = stake(purse, 1, WELCOME).sell(1.1);
    expect([price > WELCOME, purse.free]).toEqual([true, price - WELCOME]);
    purse.withdraw(purse.free);
    purse.deposit(500);
    stake(purse, 2, WELCOME);
    expect(purse.free).toBe(500);
  });

  it("selling one half at a gain and the other at a loss frees nothing", () => {
    const purse = new Purse();
    const [up, down] = [stake(purse, 1, WELCOME / 2), stake(purse, 2, WELCOME / 2)];
    up.sell(1.1);
    expect(purse.free).toBe(0);
    down.sell(30);
    expect(purse.free).toBe(0);
  });

  it.each([3, 2])("a book of version %i frees the deposit when it is raised", (version) => {
    const purse = new Purse({}, version);
    if (version === 2) {
      purse.raise(3);
      purse.desk.accept("fundMultiples", { amount: 1_000_000, reason });
    }
    stake(purse, 1, WELCOME / 2).sell(30);
    stake(purse, 2, WELCOME / 2);
    purse.deposit(7_000);
    const before = purse.free;
    purse.raise();
    expect(purse.free).toBeGreaterThanOrEqual(7_000);
    if (version === 3) expect([before, purse.free]).toEqual([0, 7_000]);
  });
});

describe.each([
  ["single", single],
  ["double", double],
])(
  "a customer of version 3 won, withdrew that, sold a %s from their gift at a loss, and deposited",
  (_, stake) => {
    const life = (rowsSince = 0) => {
      // This desk archives only when it is told to. A sale in the archive has its own test below.
      const purse = new Purse({}, 3, 5, new ArchivingDesk({ rules: {} }, 3));
      onTestFinished(() => checkBook(purse.desk.book));
      purse.move(1, 10);
      purse.bet(1, 1_000);
      purse.settle(1);
      expect(purse.withdraw(10_000)).toBe("accepted");
      const price = stake(purse, 2, 9_000).sell(30);
      expect(price).toBeGreaterThan(0);
      if (rowsSince === 0) stake(purse, 5, 100).void();
      purse.deposit(7_000 - rowsSince);
      for (let row = 0; row < rowsSince; row++) purse.deposit(1);
      purse.raise();
      return { purse, price };
    };

    it("the raise frees the deposit, and what is left of the gift stays locked", () => {
      const { purse, price } = life();
      expect(purse.account).toMatchObject({ balance: 7_000 + price, withdrawable: 7_000 });
      expect(purse.withdraw(7_001)).not.toBe("accepted");
      expect(purse.withdraw(7_000)).toBe("accepted");
      expect(purse.free).toBe(0);
    });

    it("their next sale counts once", () => {
      const { purse, price } = life();
      const next = stake(purse, 3, price).sell(30);
      expect(purse.account).toMatchObject({ balance: 7_000 + next, withdrawable: 7_000 });
    });

    it("the undoing of the sale puts the whole stake at risk again", () => {
      const { purse } = life();
      const named = stake === single ? { betId: 2 } : { multipleId: 1 };
      purse.desk.accept(stake === single ? "voidSale" : "voidMultipleSale", {
        ...named,
        reason,
        force: true,
      });
      expect(purse.account).toMatchObject({ balance: 7_000, withdrawable: 7_000 });
      purse.desk.accept(stake === single ? "voidBet" : "voidMultiple", { ...named, reason, force: true });
      expect(purse.account).toMatchObject({ balance: 16_000, withdrawable: 7_000 });
    });

    it("the void of the sold bet locks its whole stake again", () => {
      const { purse } = life();
      const named = stake === single ? { betId: 2 } : { multipleId: 1 };
      purse.desk.accept(stake === single ? "voidBet" : "voidMultiple", { ...named, reason, force: true });
      expect(purse.account).toMatchObject({ balance: 16_000, withdrawable: 7_000 });
    });

    it("a sale that lies too far back counts as a lost bet", () => {
      expect(life(ROWS_READ_MAX - 3).purse.free).toBe(7_000);
      const { purse, price } = life(ROWS_READ_MAX - 2);
      expect(purse.free).toBe(7_000 + price);
    });
  },
);

it("a raised book needs no search for the sales of a customer without results", () => {
  const purse = new Purse({}, 3);
  purse.sell(purse.bet(1, 9_000), 30);
  for (let row = 0; row < ROWS_READ_MAX; row++) purse.deposit(1);
  purse.raise();
  expect(purse.free).toBe(ROWS_READ_MAX);
});

it.each([31, 33, 40, 800])(
  "a raised book reads no file for a sale that is %i days old, and frees the deposit",
  (days) => {
    const desk = new ArchivingDesk({ rules: {} }, 3);
    desk.policy = { rows: 2 };
    const purse = new Purse({}, 3, 4, desk);
    purse.move(1, 10);
    purse.bet(1, 1_000);
    purse.settle(1);
    purse.withdraw(10_000);
    purse.sell(purse.bet(2, 9_000), 30);
    purse.settle(2);
    purse.deposit(7_000);
    desk.age(days);
    purse.raise();
    expect(purse.withdraw(7_000)).toBe("accepted");
  },
);

it("a raise frees no gift that is still in the balance", () => {
  for (const version of [2, 3]) {
    const purse = new Purse({}, version);
    purse.bet(1, 3_000);
    purse.raise();
    expect([purse.free, purse.account.balance]).toEqual([0, 7_000]);
  }
});

it.each([1.1, 30])(
  "a void of a bet that was sold at odds of %f returns the whole gift, and no more",
  (odds) => {
    const purse = new Purse();
    purse.deposit(7_000);
    const bet = purse.bet(1, WELCOME + 2_000);
    purse.sell(bet, odds);
    purse.void(bet);
    expect(purse.account).toMatchObject({ balance: WELCOME + 7_000, withdrawable: 7_000 });
  },
);

it("a deposit does not refill a gift that a correction has taken", () => {
  const purse = new Purse();
  const bet = purse.bet(1, WELCOME);
  purse.settle(1);
  purse.withdraw(19_000);
  purse.void(bet);
  purse.deposit(12_000);
  expect(purse.account).toMatchObject({ balance: 3_000, withdrawable: 3_000 });
});

it("an account lists a bounded number of stakes, and none once its gift is freed", () => {
  const purse = new Purse();
  const listed = () => stateOf.get(purse.desk.book)!.purses.get(1)?.ownStakes.length;
  purse.deposit(50_000);
  const gift = purse.bet(1, WELCOME);
  expect(listed()).toBe(0);
  for (let count = 0; count < 2 * OWN_STAKES_MAX; count++) purse.void(purse.bet(2, 100));
  for (let count = 0; count <= OWN_STAKES_MAX; count++) purse.bet(2, 100);
  purse.void(gift);
  // The last stake found the list full, and counts as the gift's.
  expect([listed(), purse.free]).toEqual([OWN_STAKES_MAX, 50_000 - 100 * OWN_STAKES_MAX]);
  purse.bet(3, WELCOME);
  purse.settle(3);
  purse.deposit(1);
  expect(listed()).toBeUndefined();
});
