// @module-tag feature
// The rule `reviewGains`: an unusual gain waits for an admin, and an ordinary one for nobody.

import { describe, expect, test } from "vitest";
import { REVIEWED_AT_ONCE } from "../../src/features/purses/older-gain-rules/review-wins.ts";
import { GAINS_MAX } from "../../src/features/purses/older-gain-rules/unapproved-gains.ts";
import { BOOK_VERSION, gameId, unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, KICK_OFF, market, prices, reason } from "../contract/desk.ts";
import { ALICE, DAY } from "../fixtures.ts";
import { finish, fundedDesk, legOf, MARKETS, numberedMatch, place } from "../multiples/multiples-desk.ts";
import { alice, refused, restored } from "../rules/edges.ts";
import { PENDING, Purse } from "./purse-desk.ts";

const DEPOSIT = 100_000;
/** What 100.00 wins at odds of 6. */
const WIN = 50_000;

function reviewed(rules: object = {}): Purse {
  const purse = new Purse({ ...PENDING, reviewGains: true, ...rules }, BOOK_VERSION);
  purse.deposit(DEPOSIT);
  return purse;
}

/** The odds go up for one bet, and come back. */
function rig(purse: Purse, { game = 1, stake = 10_000, odds = 6, actor = "alice" } = {}): number {
  purse.move(game, odds);
  const bet = purse.desk.place(game, 1, stake, actor);
  purse.move(game, 1.9);
  return bet;
}

const gainsOf = ({ desk }: Pick<Purse, "desk">) =>
  desk.book.gains.unapproved().customers.flatMap(({ gains }) => gains);
const waitingIn = ({ account }: Purse): number =>
  account.pending?.parts.find((part) => part.reason === "approval")?.amount ?? 0;
const approve = ({ desk }: Purse) =>
  desk.accept("approveGains", { userIds: ["alice"], upTo: desk.book.index });
function writeAll({ desk }: Pick<Purse, "desk">): void {
  while (desk.book.tickDue(unixMillis(desk.now))) desk.tick(desk.now);
}
function correct({ desk }: Purse, winner: string): void {
  desk.accept("resettleGame", { gameId: 1, winner, reason });
  writeAll({ desk });
}
const DOUBLE: [number, number][] = [
  [1, 1],
  [4, 1],
];

test.each([true, false])(
  "a win at moved odds waits for an admin (pendingMoney: %s)",
  async (pendingMoney) => {
    const purse = reviewed({ pendingMoney });
    const { desk } = purse;
    rig(purse);
    purse.settle(1);
    desk.now += 100 * DAY;
    const movedOdds = { gameId: 1, odds: 60_000, usual: 19_000 };
    expect(gainsOf(purse)).toMatchObject([{ betId: 1, wins: 1, gain: WIN, pricedBy: ["admin"], movedOdds }]);
    expect([purse.free, waitingIn(purse)]).toEqual([DEPOSIT, WIN]);
    expect(refused(desk, "placeBet", desk.slip(2, 1, DEPOSIT + 1))).toMatchObject({ unapproved: WIN });
    expect(purse.withdraw(DEPOSIT + 1)).toBe("insufficient_balance");
    expect((await restored(desk)).gains.unapproved()).toEqual(desk.book.gains.unapproved());
    approve(purse);
    expect(purse.withdraw(DEPOSIT + WIN)).toBe("accepted");
  },
);

test.each([undefined, false])("nothing waits without the rule (%s)", (reviewGains) => {
  const purse = reviewed({ reviewGains });
  rig(purse);
  purse.settle(1);
  expect(purse.free).toBe(DEPOSIT + WIN);
});

describe("odds count as moved", () => {
  /** Game 5 opens at these odds. */
  function opened(odds: number, more: object = { startsAt: KICK_OFF + 100 * DAY }): Purse {
    const purse = reviewed();
    purse.desk.accept(
      "putFixture",
      numberedMatch(5, [market("bothScore", [odds, 1.01], undefined, 10_000_000)], more),
    );
    return purse;
  }
  function isListed(purse: Purse): boolean {
    purse.settle(5);
    expect(purse.desk.bet(1).status).toBe("won");
    return gainsOf(purse).length > 0;
  }

  test.each([
    [2, 2.49, false],
    [2, 2.5, true],
    [30, 59.99, false],
    [30, 60, true],
  ])("from %f to %f: %s", (usual, odds, isMoved) => {
    const purse = opened(usual);
    purse.move(5, odds);
    purse.bet(5, 10_000);
    expect(isListed(purse)).toBe(isMoved);
  });

  test.each([0, 1])("if they fall within a day after the bet (%i ms late)", (late) => {
    const purse = opened(6);
    purse.bet(5, 100);
    purse.desk.now += DAY + late;
    purse.move(5, 2);
    expect(isListed(purse)).toBe(late === 0);
  });

  test.each([0, 1])("if they rose within a week before it (%i ms early)", (early) => {
    const purse = opened(2);
    purse.move(5, 6);
    purse.desk.now += 7 * DAY + early;
    purse.bet(5, 100);
    expect(isListed(purse)).toBe(early === 0);
  });

  test("although the history has left out that price", () => {
    const purse = opened(2);
    for (let count = 0; count < 402; count++) purse.move(5, count % 2 ? 2 : 2.01);
    rig(purse, { game: 5 });
    expect(isListed(purse)).toBe(true);
  });

  test.each([0, 1])(
    "in a match without a live score only if they come back within five minutes (%i ms late)",
    (late) => {
      const purse = opened(2, { inPlay: true, delayMs: 0 });
      purse.desk.kickOff(KICK_OFF, 5);
      purse.move(5, 6);
      purse.bet(5, 100);
      purse.desk.now += 300_000 + late;
      purse.move(5, 2);
      expect(isListed(purse)).toBe(late === 0);
    },
  );

  test.each([
    [4, {}, true],
    [3.99, {}, false],
    [6, { score: [1, 0] }, false],
    [6, { redCards: [1, 0] }, false],
  ])("in play from 2 to %f for good, after %o: %s", (odds, news, isMoved) => {
    const purse = opened(2, { inPlay: true, delayMs: 0 });
    const report = (more: object, price: number): void => {
      const live = { phase: "firstHalf", minute: 5, score: [0, 0], ...more } as const;
      purse.desk.accept("setLive", { fixtureId: 5, live });
      purse.desk.now += 1_000;
      purse.move(5, price);
      purse.desk.kickOff(purse.desk.now + 1_000, 5);
    };
    purse.desk.kickOff(KICK_OFF, 5);
    report({}, 2);
    report(news, odds);
    purse.desk.apply(command("placeBet", purse.desk.slip(5, 1, 10_000)));
    purse.desk.tick(purse.desk.now + 5_000);
    expect(isListed(purse)).toBe(isMoved);
  });

  test("not when an outsider's odds fall in play", () => {
    const purse = opened(20, { inPlay: true, delayMs: 0 });
    purse.bet(5, 10_000);
    purse.desk.kickOff(KICK_OFF, 5);
    purse.move(5, 1.2);
    expect(isListed(purse)).toBe(false);
  });

  test("not when they fall in a match that began before its listed start", () => {
    const purse = opened(20, { inPlay: true });
    purse.bet(5, 10_000);
    purse.desk.accept("setLive", {
      fixtureId: 5,
      live: { phase: "firstHalf", minute: 5, score: [1, 0] },
    });
    purse.desk.now += 1_000;
    purse.move(5, 2);
    expect(isListed(purse)).toBe(false);
  });

  test.each([true, false])("although the start is then moved before the bet (in play: %s)", (inPlay) => {
    const purse = opened(2, { inPlay });
    purse.move(5, 6);
    purse.desk.now += 1_000;
    purse.bet(5, 10_000);
    const markets = [market("bothScore", [6, 1.13], undefined, 10_000_000)];
    purse.desk.accept("putFixture", numberedMatch(5, markets, { inPlay, startsAt: purse.desk.now - 1 }));
    expect(isListed(purse)).toBe(true);
  });

  test("not when the server's own feed has moved them", () => {
    const feed = { actor: "feeds", byKey: true };
    const purse = opened(6, feed);
    purse.desk.accept("watchGains", { needsApproval: false, feedAccounts: ["feeds"] });
    purse.bet(5, 10_000);
    purse.desk.accept("setPrices", { ...feed, gameId: 5, odds: prices(1.9, 1.9) });
    expect(isListed(purse)).toBe(false);
  });
});

test.each([
  [4_000, 0],
  [4_001, 20_005],
])("a tenth of the default limit waits for nobody (a stake of %i)", (stake, waiting) => {
  const purse = reviewed();
  rig(purse, { stake });
  purse.settle(1);
  expect(waitingIn(purse)).toBe(waiting);
});

test("small bets from many accounts free at most the default limit", () => {
  const purse = reviewed();
  for (const actor of "abcdefghijkl") {
    purse.desk.accept("deposit", { actor, amount: 6_000 });
    for (let count = 0; count < 3; count++) rig(purse, { stake: 2_000, actor });
  }
  purse.settle(1);
  writeAll(purse);
  const { gains } = purse.desk.book;
  expect([gains.unapproved().allowed, gains.customersWaiting()]).toEqual([200_000, 12]);
});

test.each([
  [1_111_112, 6, []],
  [1_111_113, 6, [{ betId: 2, streak: 1_000_001, waits: true }]],
  [1_111_113, 7, []],
])(
  "a big win is free, and the next waits only in a streak (a stake of %i, %i days before)",
  (stake, days, gains) => {
    const purse = reviewed();
    purse.deposit(stake);
    purse.bet(1, stake);
    purse.settle(1);
    purse.desk.now += days * DAY;
    purse.bet(2, 30_000);
    purse.settle(2);
    expect(gainsOf(purse)).toMatchObject(gains);
  },
);

test.each([false, true])(
  "a win waits before its row is written, and counts once (credited early: %s)",
  async (isCredited) => {
    const purse = reviewed();
    const { desk } = purse;
    const { settlements } = stateOf.get(desk.book)!;
    purse.bet(1, 1_000);
    rig(purse);
    settlements.pace = () => 0;
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    expect(gainsOf(purse)).toEqual([]);
    if (isCredited) purse.withdraw(900);
    const free = DEPOSIT + (isCredited ? 0 : 900);
    expect(refused(desk, "placeBet", desk.slip(2, 1, free + 1))).toMatchObject({ unapproved: WIN });
    expect((await restored(desk)).account(ALICE, unixMillis(desk.now))?.withdrawable).toBe(free);
    settlements.pace = () => 10;
    desk.accept("expire", { actor: "system" });
    expect([settlements.isEmpty, purse.free, gainsOf(purse).length]).toEqual([true, free, 1]);
  },
);

test.each([6, 1.9])("more bets than a reader reviews count as one win (the first at %f)", (odds) => {
  const purse = reviewed();
  const { desk } = purse;
  rig(purse, { odds });
  for (let count = 0; count <= REVIEWED_AT_ONCE; count++) purse.bet(1, 10);
  stateOf.get(desk.book)!.settlements.pace = () => 0;
  desk.accept("closeGame", { gameId: 1 });
  desk.accept("settleGame", { gameId: 1, winner: "opt1" });
  purse.deposit(1);
  expect(purse.free).toBe(odds === 6 ? DEPOSIT + 1 : purse.account.balance);
});

test("a correction takes back more wins than a reader reviews", () => {
  const purse = reviewed();
  purse.move(1, 6);
  for (let count = 0; count < REVIEWED_AT_ONCE + 20; count++) purse.bet(1, 100);
  purse.settle(1);
  writeAll(purse);
  expect(waitingIn(purse)).toBeGreaterThan(0);
  purse.desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason });
  purse.deposit(1);
  expect(waitingIn(purse)).toBe(0);
});

describe("a correction", () => {
  test("of the result brings the gain and takes it away, also from a full list", () => {
    const purse = reviewed();
    const count = GAINS_MAX + 3;
    for (let made = 0; made < count; made++) rig(purse, { stake: 5_000 });
    purse.settle(1, "opt2");
    correct(purse, "opt1");
    expect([purse.free, gainsOf(purse).length]).toEqual([DEPOSIT, GAINS_MAX]);
    purse.desk.accept("setRules", { reviewGains: false, reason });
    correct(purse, "opt2");
    expect([purse.free, gainsOf(purse)]).toEqual([DEPOSIT - count * 5_000, []]);
  });

  test("of an ordinary win frees nothing from a full list", () => {
    const purse = reviewed();
    rig(purse, { stake: 5_000 });
    const betId = purse.bet(1, 1_000);
    for (let made = 0; made < GAINS_MAX; made++) rig(purse, { stake: 5_000 });
    purse.settle(1);
    purse.void(betId);
    expect(purse.free).toBe(DEPOSIT);
  });

  test.each([
    [{}, 0],
    [{ odds: 19_000 }, 9_000],
  ])("of the bet ends the wait (%o)", (more, won) => {
    const purse = reviewed();
    const betId = rig(purse);
    purse.settle(1);
    purse.desk.accept("voidBet", { betId, reason, ...more });
    expect([purse.free, gainsOf(purse)]).toEqual([DEPOSIT + won, []]);
  });

  test("that undoes a cash-out holds the win in its place", () => {
    const purse = reviewed();
    const betId = rig(purse);
    const price = purse.sell(betId, 1.2);
    purse.settle(1);
    expect(waitingIn(purse)).toBe(price - 10_000);
    purse.desk.accept("voidSale", { betId, reason });
    expect([purse.free, waitingIn(purse)]).toEqual([DEPOSIT, WIN]);
  });
});

test("cash-outs after small moves count towards the default limit without a second admin", () => {
  const purse = reviewed();
  const price = purse.sell(purse.bet(1, 10_000), 1.65);
  expect(purse.desk.book.gains.unapproved().allowed).toBe(price - 10_000);
  expect(gainsOf(purse)[0]).not.toHaveProperty("movedOdds");
});

test("a win that waits does not hide a pending cash-out", () => {
  const purse = reviewed();
  rig(purse);
  const price = purse.sell(purse.bet(2, 10_000), 1.9);
  purse.settle(1);
  purse.deposit(500);
  expect([purse.free, purse.account.pending?.amount]).toEqual([DEPOSIT - 9_500, WIN + price]);
});

test("a win of pending money is held once", () => {
  const purse = reviewed();
  purse.bet(3, 10_000);
  const price = purse.sell(purse.bet(2, 20_000), 1.9);
  rig(purse);
  for (const game of [1, 3]) purse.settle(game);
  expect(purse.account.pending?.amount).toBe(WIN + price);
});

describe("a multiple with a moved leg", () => {
  test("waits with its partial cash-out and its win, until the leg is corrected", () => {
    const purse = reviewed();
    const { desk } = purse;
    purse.move(1, 6);
    const multipleId = place(desk, 20_000, DOUBLE);
    purse.settle(1);
    desk.accept("cashOutMultiple", { ...alice, multipleId, stake: 10_000, price: 1, accept: "any" });
    purse.settle(4);
    const held = { multipleId, waits: true, movedOdds: { gameId: 1 } };
    expect(gainsOf(purse)).toMatchObject([
      { ...held, cashOuts: 1 },
      { ...held, wins: 1, gain: 104_000 },
    ]);
    correct(purse, "opt2");
    expect(gainsOf(purse)).toEqual([]);
  });

  test.each([6, 2])(
    "waits although that market is archived, and an ordinary one does not (odds of %i)",
    (odds) => {
      const desk = new ArchivingDesk();
      desk.policy = { rows: 2 };
      desk.accept("setRules", { reviewGains: true, reason });
      fundedDesk(1, desk).accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + 365 * DAY }));
      desk.accept("setPrices", { gameId: 1, odds: prices(odds, 2, 2) });
      place(desk, 4_000, DOUBLE);
      finish(desk, 1, 1, 0);
      desk.age(366);
      expect(stateOf.get(desk.book)!.games.isArchived(gameId(1))).toBe(true);
      finish(desk, 2, 1, 0);
      desk.age(100);
      expect(desk.book.account(ALICE)?.pending?.amount).toBe(odds === 6 ? 44_000 : undefined);
    },
  );
});

test.each([3, 1.9])("a builder counts with the odds of its picks' markets (%f)", (odds) => {
  const desk = fundedDesk(1);
  desk.accept("setRules", { reviewGains: true, reason });
  desk.accept("setPrices", { gameId: 2, odds: prices(odds, 1.4) });
  const legs = [legOf(desk, [1, 1], [2, 1])];
  const builders = desk.book.multiples.priceBuilders({ legs } as never, unixMillis(desk.now));
  place(desk, 1_000, [], { legs, builders, accept: "any" });
  finish(desk, 1, 3, 0);
  expect(gainsOf({ desk })).toMatchObject(odds === 3 ? [{ movedOdds: { gameId: 2, odds: 30_000 } }] : []);
});
