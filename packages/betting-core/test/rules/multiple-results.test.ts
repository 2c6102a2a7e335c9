// @module-tag feature
import { describe, expect, test } from "vitest";
import { CAUSE } from "../../src/kernel/base/codes.ts";
import { changeMultiple } from "../../src/features/multiples/change-multiple.ts";
import { type Leg, standingOf } from "../../src/features/due/lines.ts";
import { checkBook, type Grade, unixMillis } from "../../src/index.ts";
import type { BookState } from "../../src/all-features/book-state.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { Desk, deskWith, KICK_OFF, market, prices, race, reason, RESULT } from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  legOf,
  MARKETS,
  multiple,
  numberedMatch,
  orderOf,
  payAll,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { alice, bob, idsOf, refused, restored, told } from "./edges.ts";

const DOUBLE: Choice[] = [
  [1, 1],
  [4, 1],
];

function leg(odds: number, grades: (Grade | undefined)[], deduction = 0): Leg {
  return { odds: odds * 10_000, picks: grades.map((grade) => ({ game: 1, position: 0, grade, deduction })) };
}

/** The multiples' side of the newest day. */
function tally(desk: Desk): object {
  const { result = 0, staked = 0, bets = 0 } = desk.book.results.ofHouse(0, 99_999)[0]?.multiples ?? {};
  return { result, staked, bets };
}

test.each<[string, Leg, string, number]>([
  ["won", leg(3, ["won"]), "won", 6_006],
  ["lost", leg(3, ["lost"]), "lost", 0],
  ["void", leg(3, ["void"]), "won", 2_002],
  ["open", leg(3, [undefined]), "open", 0],
  ["half won", leg(3, ["halfWon"]), "won", 4_004],
  ["half lost", leg(3, ["halfLost"]), "won", 1_001],
  ["a dead heat of 2 in 7", leg(3, ["2/7"]), "won", 1_716],
  ["won with a deduction of 15 %", leg(3, ["won"], 15), "won", 5_405],
  ["a builder that won", leg(3, ["won", "won"]), "won", 6_006],
  ["a builder with a lost pick", leg(3, ["won", "lost"]), "lost", 0],
  ["a builder with a void and a lost pick", leg(3, ["lost", "void"]), "won", 2_002],
  ["a builder with an open pick", leg(3, ["lost", undefined]), "open", 0],
])(
  "a double of 1 001 with a winner at 2, and a leg at 3 that is %s, is rounded down once",
  (_, other, status, payout) => {
    expect(standingOf({ stake: 1_001, folds: [2], parts: [[leg(2, ["won"]), other]] })).toEqual({
      status,
      payout,
    });
  },
);

test("a system pays each line that won, and what rounds down to nothing is lost", () => {
  const legs = [leg(2, ["won"]), leg(3, ["won"]), leg(5, ["lost"]), leg(7, ["void"])];
  expect(standingOf({ stake: 10, folds: [1, 2, 3], parts: [legs] })).toEqual({ status: "won", payout: 230 });
  const halves = [leg(2, ["halfLost"]), leg(2, ["halfLost"])];
  expect(standingOf({ stake: 3, folds: [2], parts: [halves] })).toEqual({ status: "lost", payout: 0 });
});

test("a placed multiple is told, is a leaf, and is shown with its lines", () => {
  const desk = fundedDesk();
  const leaves = desk.book.history.size;
  const order = orderOf(desk, 100, [...DOUBLE, [7, 1]], { folds: [2] });
  expect(told(desk, "placeMultiple", order)).toEqual(["balance stake", "bookChanged", "multiplePlaced"]);
  expect([desk.book.history.size, desk.book.multiples.totals().open]).toEqual([leaves + 1, 1]);
  const placed = multiple(desk, 1);
  expect(placed).toMatchObject({ lines: 3, cost: 300, potentialPayout: 1_200 });
  const { seq, index, at, balance } = desk.book.transactions(ALICE).items[0]!;
  expect(desk.book.transactions(ALICE).items[0]).toEqual({
    seq,
    index,
    at,
    balance,
    cause: "stake",
    amount: -300,
    multipleId: 1,
  });
  desk.tick(KICK_OFF);
  desk.record({ state: "final", score: [0, 1] });
  expect(desk.tick(desk.now).map(({ type }) => type)).toContain("bookChanged");
  expect(multiple(desk, 1).legs[0]!.picks[0]!.grade).toBe("lost");
  expect([desk.book.multiples.asPlaced(1), desk.statement()]).toEqual([placed, ["stake -300"]]);
});

test("each correction moves the difference, the open stake and the sums of the day", () => {
  const desk = fundedDesk();
  place(desk, 100, DOUBLE);
  const now = () => [multiple(desk, 1).status, desk.gain(), desk.book.account(ALICE)!.openStake, tally(desk)];
  const seen = [
    [1, 0, 1],
    [1, 1, 0],
    [2, 1, 0],
    [2, 0, 0],
  ].map(([match, home, away]) => (finish(desk, match!, home!, away!), now()));
  const lost = ["lost", -100, 0, { result: 100, staked: 100, bets: 1 }];
  expect(seen).toEqual([
    lost,
    ["open", -100, 100, { result: 0, staked: 0, bets: 0 }],
    ["won", 300, 0, { result: -300, staked: 100, bets: 1 }],
    lost,
  ]);
  expect(multiple(desk, 1).corrections!.map(({ amount }) => amount)).toEqual([0, 400, -400]);
  desk.accept("voidMultiple", { multipleId: 1, reason });
  expect(now()).toEqual(["void", 0, 0, { result: 0, staked: 0, bets: 0 }]);
});

test("a correction that changes only the payout is paid, until exactly 30 days after the last change", () => {
  const desk = fundedDesk();
  place(desk, 100, [
    [3, 1],
    [4, 1],
  ]);
  finish(desk, 2, 1, 0);
  finish(desk, 1, 1, 0);
  expect(multiple(desk, 1)).not.toHaveProperty("corrections");
  desk.now += 30 * DAY - 1;
  finish(desk, 1, 0, 0);
  desk.now += 30 * DAY;
  finish(desk, 1, 1, 0);
  expect(desk.statement()).toEqual(["stake -100", "payout 380", "adjustment -280"]);
});

test("a multiple that voided games make void names their reason, and one that pushes names none", () => {
  const desk = fundedDesk(2);
  for (const number of [3, 4])
    desk.accept("putFixture", numberedMatch(number, [market("total", [1.9, 1.9], 2)]));
  place(desk, 100, DOUBLE);
  place(desk, 100, [
    [7, 1],
    [8, 1],
  ]);
  place(desk, 100, [
    [1, 1],
    [5, 1],
  ]);
  desk.accept("voidGame", { gameId: 1, reason, publicReason: "Fog" });
  finish(desk, 3, 1, 1);
  desk.accept("voidGame", { gameId: 4, reason, publicReason: "Snow" });
  for (const number of [2, 4]) finish(desk, number, 2, 0);
  expect([1, 2, 3].map((id) => [multiple(desk, id).status, multiple(desk, id).corrections])).toEqual([
    ["void", [{ at: KICK_OFF, amount: 100, reason: "Snow" }]],
    ["void", undefined],
    ["lost", undefined],
  ]);
});

describe("in a race", () => {
  /** Game 1 is a race of six, and game 2 a match. */
  function raceDesk(): Desk {
    const desk = fundedDesk(0);
    desk.accept("putFixture", race(6, [market("outright", [3, 5, 6, 8, 11, 21])]));
    desk.accept("putFixture", numberedMatch(2, [RESULT]));
    return desk;
  }
  const withdraw = (desk: Desk, participant: number, deduction: number) => {
    desk.accept("withdrawRunner", { fixtureId: 1, participant, deduction, reason });
    payAll(desk);
  };

  test("each later withdrawal deducts, up to 90 %, and a non-runner's leg is void", () => {
    const desk = raceDesk();
    place(desk, 1_000, [
      [1, 1],
      [2, 1],
    ]);
    place(desk, 1_000, [
      [1, 5],
      [2, 1],
    ]);
    withdraw(desk, 6, 50);
    desk.accept("setPrices", { gameId: 1, odds: prices(3, 5, 6, 8, 11, 0) });
    desk.answer("resumeGame", { gameId: 1 });
    place(desk, 1_000, [
      [1, 1],
      [2, 1],
    ]);
    withdraw(desk, 5, 20);
    const deductions = () => [1, 2, 3].map((id) => multiple(desk, id).legs[0]!.picks[0]!.deduction);
    expect(deductions()).toEqual([70, undefined, 20]);
    withdraw(desk, 4, 25);
    desk.record({ state: "final", order: [[1], [2]] });
    finish(desk, 2, 1, 0);
    expect([1, 2, 3].map((id) => multiple(desk, id).payout)).toEqual([2_400, 2_000, 4_200]);
  });

  test("a non-runner that makes a multiple void is a correction", () => {
    const desk = raceDesk();
    place(desk, 100, [
      [1, 6],
      [2, 1],
    ]);
    desk.accept("voidGame", { gameId: 2, reason });
    payAll(desk);
    withdraw(desk, 6, 0);
    expect(multiple(desk, 1)).toMatchObject({ status: "void", corrections: [{ amount: 100 }] });
  });

  test("a dead heat pays its share, and no leg of a race anchors a multiple", () => {
    const desk = raceDesk();
    for (const runner of [1, 2])
      place(desk, 100, [
        [1, runner],
        [2, runner],
      ]);
    expect(desk.book.multiples.exposure().results.map(({ gameId }) => gameId)).toEqual([2]);
    desk.record({ state: "final", order: [[1, 2, 3]] });
    finish(desk, 2, 1, 0);
    expect(multiple(desk, 1)).toMatchObject({ payout: 200, legs: [{ picks: [{ grade: "1/3" }] }, {}] });
  });
});

test("the anchor is the leg that raises the reserve least, then the one with the longest odds, and a system has none", () => {
  const desk = fundedDesk();
  const reservedAfter = (stake: number, picks: Choice[], more = {}) => {
    place(desk, stake, picks, more);
    return desk.book.multiples.exposure().results.map((each) => [each.gameId, each.reserved]);
  };
  expect(
    reservedAfter(100, [
      [1, 1],
      [4, 3],
    ]),
  ).toEqual([[4, 800]]);
  expect(
    reservedAfter(50, [
      [7, 3],
      [4, 1],
    ]),
  ).toEqual([[4, 800]]);
  expect(
    reservedAfter(1, [
      [4, 2],
      [7, 3],
    ]),
  ).toEqual([[4, 800]]);
  expect(
    reservedAfter(100, [
      [1, 3],
      [7, 1],
    ]),
  ).toEqual([
    [1, 800],
    [4, 800],
  ]);
  // Both legs fit. The longer odds decide, although the other leg has more room.
  expect(
    reservedAfter(10, [
      [1, 1],
      [4, 2],
    ]),
  ).toEqual([
    [1, 800],
    [4, 800],
  ]);
  expect(stateOf.get(desk.book)!.multiples.held(5)!.anchor!.leg).toBe(1);
  expect(
    reservedAfter(
      10,
      [
        [1, 1],
        [7, 2],
      ],
      { folds: [1] },
    ),
  ).toHaveLength(2);
  expect(desk.book.multiples.totals().reserved).toBe(1_655);
});

test.each([
  [7, 1],
  [8, 49],
])(
  "in version %i a tick visits at most 5 120 picks, games keep their turn through a restore, and a new result starts a game again",
  async (version, open) => {
    const desk = fundedDesk(20, deskWith(undefined, { version }));
    const picks = Array.from({ length: 20 }, (_, at): Choice => [3 * at + 2, 1]);
    for (const [game] of picks) desk.accept("setPrices", { gameId: game, odds: prices(1.05, 9) });
    const order = orderOf(desk, 10, picks);
    for (let count = 0; count < 257; count++) desk.accept("placeMultiple", order);
    for (const fixtureId of [3, 1, 2]) desk.record({ state: "final", score: [0, 0] }, { fixtureId });
    desk.tick(desk.now);
    expect(desk.book.multiples.totals()).toMatchObject({ open, pending: 3 });
    checkBook(desk.book);
    expect(stateOf.get(await restored(desk))!.multiplesIndex.queue).toEqual([8, 2, 5]);
    desk.record({ state: "final", score: [0, 1] }, { fixtureId: 3, reason });
    desk.accept("voidGame", { gameId: 11, reason });
    expect(desk.book.multiples.totals().pending).toBe(4);
    payAll(desk);
    expect(
      multiple(desk, 1)
        .legs.slice(0, 5)
        .map((each) => each.picks[0]!.grade),
    ).toEqual(["lost", "lost", "lost", "void", undefined]);
  },
);

describe("in a book of version 3, a sold multiple", () => {
  const version = 3;
  const funded = (fund?: number) => fundedDesk(3, new Desk({ version }), fund);
  const sale = { ...alice, multipleId: 1, price: 1, accept: "any" };

  test("has a price that is rounded for the house, with a won leg at its full odds", () => {
    const desk = funded();
    place(desk, 100_000, [
      [1, 1],
      [4, 1],
    ]);
    expect(desk.book.multiples.cashOutPrice(1, ALICE)).toEqual({ price: 86_211 });
    desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + DAY }));
    finish(desk, 1, 1, 0);
    desk.accept("cashOutMultiple", sale);
    expect([desk.gain(), tally(desk)]).toEqual([85_700, { result: -85_700, staked: 100_000, bets: 1 }]);
    checkBook(desk.book);
  });

  test("loses the part of a leg's gain that a push would take", () => {
    const desk = funded();
    const pushing = market("total", [3, 1.4], 2);
    desk.accept(
      "putFixture",
      numberedMatch(4, [{ ...pushing, pricing: { ...pushing.pricing, pushBp: 2_501 } }]),
    );
    place(desk, 10_000, [
      [2, 1],
      [10, 1],
    ]);
    const priceNow = () => desk.book.multiples.cashOutPrice(1, ALICE);
    expect(priceNow()).toEqual({ price: 7_713 });
    desk.accept("setPrices", { gameId: 10, odds: prices(1.4, 3) });
    expect(priceNow()).toEqual({ price: 15_749 });
  });

  test("is paid only from what the other multiples leave of the fund", () => {
    const desk = funded(1_000);
    place(desk, 100, [
      [2, 1],
      [5, 1],
    ]);
    place(desk, 100, [
      [2, 2],
      [8, 1],
    ]);
    const { free } = desk.book.multiples.totals();
    desk.accept("fundMultiples", { amount: 59 - free, reason });
    expect(refused(desk, "cashOutMultiple", sale)).toEqual({ code: "no_cash_out" });
    desk.accept("fundMultiples", { amount: 1, reason });
    desk.accept("cashOutMultiple", sale);
    expect(desk.book.multiples.totals().free).toBe(0);
  });
});

test("the refusal of a sale or void keeps its code when it is repeated after things have changed", () => {
  const desk = fundedDesk();
  const unknown = { code: "bet_not_found", betId: 1 };
  const early = { multipleId: 1, key: "too-early" };
  const [voiding, sale] = [
    { ...early, reason },
    { ...early, ...alice, price: 1, accept: "any" },
  ];
  const send = () => [desk.refusal("voidMultiple", voiding), desk.refusal("cashOutMultiple", sale)];
  expect(send()).toEqual([unknown, unknown]);
  place(desk, 100, DOUBLE);
  expect(send()).toEqual([unknown, unknown]);
  desk.accept("setPrices", { gameId: 1, odds: prices(2, 0, 4) });
  const unsold = { ...sale, key: "no-price" };
  expect(desk.answer("cashOutMultiple", unsold)).toBe("no_cash_out");
  desk.accept("suspendGame", { gameId: 1 });
  expect(desk.answer("cashOutMultiple", unsold)).toBe("no_cash_out");
});

test("the void of an ended multiple counts its payout as coming back, and its reserve as gone", () => {
  const desk = fundedDesk(4, undefined, 1_000);
  place(desk, 100, DOUBLE);
  place(desk, 100, [
    [1, 2],
    [4, 1],
  ]);
  place(desk, 100, [
    [7, 1],
    [10, 1],
  ]);
  for (const number of [1, 2]) finish(desk, number, 1, 0);
  desk.accept("fundMultiples", { amount: 0 - desk.book.multiples.totals().free, reason });
  const lost = { multipleId: 2, reason, key: "the-lost-one" };
  expect(refused(desk, "voidMultiple", lost)).toEqual({ code: "margin_exceeded", excess: 100 });
  desk.accept("voidMultiple", { multipleId: 1, reason });
  expect(desk.refusal("voidMultiple", lost)).toEqual({ code: "margin_exceeded", excess: 0 });
});

test("a query about an earlier time is answered for the book's own, and one about a later time for that", () => {
  const desk = fundedDesk();
  place(desk, 100, DOUBLE);
  const slip = { legs: [legOf(desk, [1, 1], [2, 1])] } as never;
  const { multiples } = desk.book;
  const answers = (at: number) =>
    [multiples.preview(ALICE, slip, at), multiples.cashOutPrice(1, ALICE, at)]
      .map((each) => "code" in each)
      .concat(multiples.priceBuilders(slip, at).length === 0);
  expect([answers(START), answers(KICK_OFF)]).toEqual([Array(3).fill(false), Array(3).fill(true)]);
  desk.now = KICK_OFF;
  desk.accept("deposit", { ...bob, amount: 1 });
  expect(answers(START)).toEqual(Array(3).fill(true));
  const bet = { type: "placeBet", ...desk.slip(1, 1, 100) } as never;
  expect(desk.book.preview(bet, unixMillis(START)).outcome.status).toBe("rejected");
});

test("an archived game closes a slip, and its multiples are listed without a file or after it is forgotten", () => {
  const desk = fundedDesk(2, new ArchivingDesk());
  desk.policy = { rows: 1 };
  desk.accept("putFixture", numberedMatch(3, MARKETS, { startsAt: START + 900 * DAY }));
  place(desk, 100, [
    [1, 1],
    [7, 1],
  ]);
  place(desk, 100, DOUBLE);
  for (const number of [1, 2]) finish(desk, number, 1, 0);
  desk.age(100);
  const order = orderOf(desk, 100, [
    [1, 1],
    [7, 1],
  ]);
  expect(refused(desk, "placeMultiple", order)).toEqual({
    code: "betting_closed",
    gameStatus: "closed",
    leg: 0,
  });
  expect(preview(desk, order).code).toBe("betting_closed");
  desk.now += 400 * DAY;
  desk.accept("forgetArchive", { before: START + 101 * DAY, reason });
  expect(idsOf(desk.book.multiples.list({ status: "open" }))).toEqual([1]);
  expect(idsOf(desk.book.multiples.list({ userId: ALICE, status: "open" }))).toEqual([1]);
});

test.each<[string, (state: BookState) => unknown]>([
  ["sums of multiples", ({ multiplesIndex }) => multiplesIndex.count++],
  [
    "ledger rows of multiple 1",
    (state) => [1, -1].map((gain) => state.post(1, CAUSE.multipleAdjustment, gain > 0 ? 1 : 2, gain, 0)),
  ],
  ["stakes and payouts of the fund", ({ multiplesFund }) => multiplesFund.add({ staked: 1, paid: 1 })],
  [
    "loads of game 1",
    ({ multipleGames }) => multipleGames.put(1, { ...multipleGames.get(1)!, loads: [1, 0, 0] }),
  ],
])("the check of a book finds wrong %s", (message, spoil) => {
  const desk = fundedDesk(2, new Desk());
  place(desk, 100, DOUBLE);
  for (const number of [1, 2]) finish(desk, number, 1, 0);
  spoil(stateOf.get(desk.book)!);
  expect(() => checkBook(desk.book)).toThrow(message);
});

test("the check of a book finds a payout that the grades do not give", () => {
  const desk = fundedDesk(2, new Desk());
  place(desk, 100, DOUBLE);
  const state = stateOf.get(desk.book)!;
  const held = state.multiples.held(1)!;
  state.multiplesFund.add({
    paid: changeMultiple(state, 1, held, { ...held, status: "won", payout: 400 }),
  });
  expect(() => checkBook(desk.book)).toThrow("status and payout of multiple 1");
});

test("the check of a book finds a multiple that a result has not reached", () => {
  const desk = fundedDesk(2, new Desk());
  place(desk, 100, DOUBLE);
  desk.record({ state: "final", score: [1, 0] });
  checkBook(desk.book);
  const { multipleGames, multiplesIndex } = stateOf.get(desk.book)!;
  multipleGames.put(1, { ...multipleGames.get(1)!, queued: null });
  multiplesIndex.queue.length = 0;
  expect(() => checkBook(desk.book)).toThrow("grades of multiple 1");
});
