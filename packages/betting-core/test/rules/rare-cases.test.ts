// @module-tag feature
// Rules that only an old book, an archive or an unusual order of commands can show.

import { describe, expect, test } from "vitest";
import { DEFAULT_PRICING, gameId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  Desk,
  deskWith,
  GIFT,
  KICK_OFF,
  type Market,
  market,
  match,
  NO_LIMITS,
  prices,
  race,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { ALICE, BOB, DAY, START } from "../fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  legOf,
  multiple,
  numberedMatch,
  orderOf,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { alice, atVersion, bob, idsOf, pretend, refused, restored } from "./edges.ts";

const DOUBLE: Choice[] = [
  [1, 1],
  [4, 1],
];
const PLAIN = { question: "?", category: "real", outcomes: ["a", "b"], pricing: DEFAULT_PRICING };
const sale = (betId: number) => ({ ...alice, betId, price: 1, accept: "any" });

function archiving(): ArchivingDesk {
  return Object.assign(new ArchivingDesk(), { policy: { rows: 1 } });
}

describe("a list of bets", () => {
  test("goes on at a customer's newest row, and never at another customer's", () => {
    const desk = deskWith(match([RESULT]));
    for (const actor of ["bob", "bob", "alice", "alice"]) desk.place(1, 1, 100, actor);
    const list = (cursor: number, more = {}) => idsOf(desk.book.bets({ userId: ALICE, cursor, ...more }));
    expect([list(6), list(3), list(3, { gameId: 1 })]).toEqual([[3], [], []]);
  });

  test("finds a customer's open bets, and those on an open game, without a file", () => {
    const desk = archiving();
    desk.accept("putFixture", match([RESULT, TOTAL], { startsAt: START + 100 * DAY }));
    for (const game of [1, 2, 1]) desk.place(game, 1, 100);
    desk.age(40);
    desk.place(1, 1, 100);
    desk.files.isReadable = false;
    const list = (query: object) => idsOf(desk.book.bets({ userId: ALICE, ...query }));
    expect([list({ status: "open" }), list({ gameId: 1 })]).toEqual([
      [4, 3, 2, 1],
      [4, 3, 1],
    ]);
    expect([5, 4, 3].map((cursor) => list({ gameId: 1, cursor }))).toEqual([[3, 1], [1], [1]]);
  });

  test("of an archived game has only that game's bets", () => {
    const desk = archiving();
    for (const number of [1, 2]) desk.accept("putFixture", numberedMatch(number, [RESULT]));
    for (const game of [1, 2, 1]) desk.place(game, 1, 100);
    for (const fixtureId of [1, 2]) desk.record({ state: "final", score: [1, 0] }, { fixtureId });
    desk.age(100);
    expect(idsOf(desk.book.bets({ userId: ALICE, gameId: gameId(1) }))).toEqual([3, 1]);
    expect(idsOf(desk.book.bets({ userId: BOB }))).toEqual([]);
  });
});

test("a cursor before the oldest waiting payment skips none, and a waiting payment is never archived", () => {
  const desk = archiving();
  desk.accept("setRules", { payments: "cashier", reason });
  for (let count = 0; count < 2; count++)
    desk.accept("requestPayment", { ...alice, kind: "withdrawal", amount: 1 });
  desk.accept("confirmPayment", { paymentId: 1, reference: "a" });
  expect(idsOf(desk.book.payments({ state: "requested", cursor: 1 }))).toEqual([2]);
  desk.age(40);
  desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, excludedUntil: desk.now + DAY } });
  expect(desk.accept("confirmPayment", { paymentId: 2, reference: "b" }).payment).not.toHaveProperty(
    "breach",
  );
  expect(
    refused(desk, "enterPayment", { userId: "alice", kind: "deposit", amount: 1, reference: "c" }),
  ).toEqual({ code: "excluded", excludedUntil: desk.now + DAY });
});

test("a reference stays used when exactly its segment is forgotten", () => {
  const desk = archiving();
  desk.accept("openAccount", alice);
  const entry = { userId: "alice", kind: "deposit", amount: 1, reference: "a" };
  desk.accept("enterPayment", entry);
  desk.policy = { rows: 1 };
  desk.age(400);
  desk.now += 400 * DAY;
  desk.accept("forgetArchive", { before: desk.now - 365 * DAY, reason });
  expect(desk.answer("enterPayment", entry)).toBe("reference_used");
});

describe("limits", () => {
  const limit = (desk: Desk, limits: object) =>
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, ...limits } });

  test("that change nothing write no audit row, and tighter ones leave nothing pending", () => {
    const desk = deskWith();
    expect(limit(desk, { loss: { day: 5 } }).limits).not.toHaveProperty("pending");
    const digest = desk.book.digestParts().audit;
    limit(desk, { loss: { day: 5 } });
    expect(desk.book.digestParts().audit).toBe(digest);
  });

  test("keep an exclusion when a later request names none, and when that request takes effect", () => {
    const desk = deskWith();
    const excludedUntil = START + 3 * DAY;
    limit(desk, { loss: { day: 5 }, excludedUntil });
    expect(limit(desk, {}).limits.excludedUntil).toBe(excludedUntil);
    desk.now += 2 * DAY;
    expect(desk.refusal("deposit", { ...alice, amount: 1 })).toEqual({ code: "excluded", excludedUntil });
  });

  test.each([
    [1, "limit_reached"],
    [2, "accepted"],
  ] as const)("in a book of version %i answer a stake after a void one with %s", (version, answer) => {
    const desk = deskWith(undefined, atVersion(version));
    desk.accept("createGame", PLAIN);
    limit(desk, { stake: { day: 100 } });
    desk.accept("voidBet", { betId: desk.place(1, 1, 100), reason });
    expect(desk.answer("placeBet", desk.slip(1, 1, 100, { accept: "any" }))).toBe(answer);
  });

  test("on the loss do not count a void stake twice", () => {
    const desk = deskWith(match([RESULT]));
    limit(desk, { loss: { day: 100 } });
    desk.accept("voidBet", { betId: desk.place(1, 1, 100), reason });
    expect(desk.refusal("placeBet", desk.slip(1, 1, 101))).toMatchObject({ remaining: 100 });
  });

  test("count a void stake as returned in each window until it leaves, and never an older one", () => {
    const desk = deskWith(match([RESULT], { startsAt: START + 100 * DAY }));
    const left = () => desk.book.tightestBetLimit(ALICE, desk.now)!.remaining;
    const old = desk.place(1, 1, 700);
    desk.now += 31 * DAY;
    limit(desk, { stake: { month: 1_000 } });
    desk.accept("voidBet", { betId: desk.place(1, 1, 300), reason });
    desk.accept("voidBet", { betId: old, reason });
    desk.place(1, 1, 100);
    const seen = [0, 2, 10, 18].map((days) => {
      desk.now += days * DAY;
      desk.accept("deposit", { ...bob, amount: 1 });
      return left();
    });
    expect(seen).toEqual([900, 900, 900, 1_000]);
  });

  test("on deposits of a nearly full book leave out older rows of a quiet account", () => {
    const desk = new Desk();
    desk.accept("deposit", { ...alice, amount: 500 });
    desk.now += DAY;
    pretend(desk, { deposits: 4e15 - 10_009_999 });
    desk.accept("deposit", { ...alice, amount: 1_000 });
  });
});

test("a statement's row names its bet, and a row of no multiple names none", () => {
  const desk = deskWith(match([RESULT]));
  desk.place(1, 1, 100);
  const [row] = desk.book.transactions(ALICE).items;
  expect(row).toMatchObject({ gameId: 1, betId: 1 });
  expect(row).not.toHaveProperty("multipleId");
  expect(desk.book.account(BOB)).toBeUndefined();
});

test("a stake that is too large to have odds is refused by its policy, or else by its cap", () => {
  const desk = deskWith();
  desk.accept("createGame", { ...PLAIN, pricing: { strategy: "cpmm", margin: 1_000 } });
  const huge = desk.slip(1, 1, 1_000 * GIFT);
  expect(refused(desk, "placeBet", huge)).toMatchObject({ code: "odds_changed", currentOdds: null });
  expect(desk.answer("placeBet", { ...huge, accept: "any" })).toBe("stake_above_cap");
});

test("a bet that waits with a key is one bet, however often it is sent", () => {
  const desk = deskWith(match([RESULT], { inPlay: true, startsAt: START, delayMs: 5_000 }));
  for (let count = 0; count < 2; count++) desk.answer("placeBet", desk.slip(1, 1, 100, { key: "once" }));
  expect(desk.book.waitingBets(ALICE)).toHaveLength(1);
});

test("a waiting bet of a book of version 2 holds nothing, so a later exclusion refuses it", () => {
  const desk = deskWith(match([RESULT], { inPlay: true, startsAt: START, delayMs: 5_000 }), atVersion(2));
  desk.answer("placeBet", desk.slip(1, 1, 100));
  desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, excludedUntil: START + DAY } });
  expect(desk.tick(START + 5_000)).toContainEqual(
    expect.objectContaining({ rejection: { code: "excluded", excludedUntil: START + DAY } }),
  );
});

test("a sale that waits is refused by a stop of its game, and counts among the twenty", () => {
  const desk = deskWith(match([TOTAL], { inPlay: true, delayMs: 5_000 }));
  desk.place(1, 1, 1_000);
  desk.kickOff();
  for (let count = 0; count < 20; count++) expect(desk.answer("requestCashOut", sale(1))).toBe("waiting");
  expect(refused(desk, "requestCashOut", sale(1))).toEqual({ code: "too_many_waiting" });
  desk.accept("suspendGame", { gameId: 1 });
  expect(refused(desk, "requestCashOut", sale(1))).toEqual({
    code: "betting_closed",
    gameStatus: "suspended",
  });
  desk.accept("resumeGame", { gameId: 1, keepPrices: true });
  desk.tick(KICK_OFF + 5_000);
  expect(desk.bet(1).status).toBe("open");
});

test("a book of version 3 adds the cut of a sale to the hedge on another outcome", () => {
  const pushing = market("winner", [1.9, 1.9]);
  const desk = deskWith(
    match([{ ...pushing, type: "drawNoBet", pricing: { ...pushing.pricing, pushBp: 2_500 } }]),
    { version: 3 },
  );
  desk.place(1, 2, 1_000);
  desk.accept("setPrices", { gameId: 1, odds: prices(5, 1.2) });
  expect(desk.accept("cashOut", sale(1)).price).toBe(1_390);
  expect(desk.book.exposure(gameId(1))!.outcomes.map(({ staked }) => staked)).toEqual([510, 1_000]);
});

describe("a void", () => {
  test("names a bet that does not exist, and says whether it changed anything", () => {
    const desk = deskWith(match([RESULT]));
    const voiding = { betId: 1, reason };
    expect(refused(desk, "voidBet", voiding)).toEqual({ code: "bet_not_found", betId: 1 });
    desk.place(1, 1, 100);
    expect([1, 2].map(() => desk.accept("voidBet", voiding).changed)).toEqual([true, false]);
    expect(desk.gain()).toBe(0);
  });

  test("of a half lost bet takes it out of the sums of its day", () => {
    const desk = deskWith(match([market("total", [1.9, 1.9], 2.25)]));
    desk.place(1, 1, 100);
    desk.record({ state: "final", score: [1, 1] });
    desk.accept("voidBet", { betId: 1, reason });
    expect([desk.gain(), desk.book.results.table()]).toEqual([0, []]);
  });

  test("cannot give odds that promise more than a game can hold", () => {
    const desk = deskWith(undefined, { openingBankroll: 1e12 });
    desk.accept("putFixture", match([market("total", [1.01, 1.01], 2.5, 1e9)]));
    desk.accept("deposit", { ...alice, amount: 1e10 });
    desk.place(1, 1, 1_800_000_000);
    expect(desk.answer("voidBet", { betId: 1, odds: 9_990_000, reason, force: true })).toBe(
      "invalid_request",
    );
    expect(desk.answer("voidBet", { betId: 1, odds: 9_989_900, reason })).toBe("margin_exceeded");
  });
});

describe("a multiple", () => {
  test("shows a place only if it has one, and its end only once it has ended", async () => {
    const desk = fundedDesk(0);
    desk.accept("putFixture", race(3, [market("outright", [2, 3, 6]), market("outright", [1.2, 1.5, 2], 2)]));
    const legs = [{ ...legOf(desk, [1, 1]), place: { gameId: 2, odds: 12_000 } }];
    place(desk, 100, [], { legs });
    expect(multiple(desk, 1)).toMatchObject({
      payout: null,
      settledAt: null,
      legs: [{ place: { gameId: 2, odds: 12_000 } }],
    });
    expect((await restored(desk)).multiples.get(1)).toEqual(multiple(desk, 1));
  });

  test("of a builder is priced without a fixture's other markets, and a single pick gets no builder's price", () => {
    const desk = fundedDesk(0);
    const odds = (markets: Market[], number: number) => {
      const ids = desk.accept("putFixture", numberedMatch(number, markets)).gameIds;
      const legs = [legOf(desk, [ids.at(-2)!, 1], [ids.at(-1)!, 1]), legOf(desk, [ids.at(-1)!, 1])];
      return desk.book.multiples.priceBuilders({ legs } as never).map((price) => price.odds);
    };
    const byStakes = { type: "total", line: 6, pricing: { prior: [5_000, 5_000], margin: 1_000 } };
    const plain = odds([RESULT, market("total", [1.8, 2], 2.5)], 1);
    expect(plain).toHaveLength(1);
    expect(
      odds([market("bothScore", [1.9, 1.9]), byStakes, RESULT, market("total", [1.8, 2], 2.5)], 2),
    ).toEqual(plain);
  });

  test("cannot have a builder with a market that the model does not know, or that can be void", () => {
    const desk = fundedDesk(0);
    desk.accept(
      "putFixture",
      numberedMatch(1, [RESULT, market("drawNoBet", [1.9, 1.9]), market("winner", [1.9, 1.9])]),
    );
    for (const game of [2, 3])
      expect(preview(desk, { legs: [legOf(desk, [1, 1], [game, 1])] }).code).toBe("not_combinable");
  });

  test("with a builder whose first pick has no price is not offered", () => {
    const desk = fundedDesk(1);
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 0, 4) });
    expect(
      desk.answer("placeMultiple", orderOf(desk, 100, [], { legs: [legOf(desk, [1, 2], [2, 1])] })),
    ).toBe("outcome_not_offered");
  });

  test("whose limit is gone by its repeat names the tightest one that is left", () => {
    const desk = fundedDesk();
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, loss: { week: 150 } } });
    place(desk, 100, DOUBLE);
    const order = orderOf(desk, 100, DOUBLE, { key: "second" });
    desk.refusal("placeMultiple", order);
    desk.accept("voidMultiple", { multipleId: 1, reason });
    expect(desk.refusal("placeMultiple", order)).toEqual({
      code: "limit_reached",
      limit: "loss",
      window: "week",
      remaining: 150,
    });
  });

  test("that is open stays in memory, however old it is", () => {
    const desk = fundedDesk(2, archiving());
    place(desk, 100, DOUBLE);
    desk.age(100);
    for (const number of [1, 2]) finish(desk, number, 1, 0);
    expect(desk.gain()).toBe(300);
  });
});
