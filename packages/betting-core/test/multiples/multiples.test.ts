import { expect, test } from "vitest";
import { checkBook, gameId, restoreBook, userId } from "../../src/index.ts";
import {
  command,
  deskWith,
  KICK_OFF,
  market,
  match,
  NO_LIMITS,
  prices,
  race,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { ALICE, collect, DAY, HOUR } from "../fixtures.ts";
import {
  finish,
  FUND,
  fundedDesk,
  legOf,
  multiple,
  numberedMatch,
  type Order,
  orderOf,
  payAll,
  place,
  preview,
} from "./multiples-desk.ts";

const DOUBLE = [
  [1, 1],
  [4, 1],
] as const;
const double = () => [...DOUBLE];

test("a double pays the product of its odds out of the fund, and leaves its games alone", () => {
  const desk = fundedDesk();
  const before = desk.game(1);
  const { events } = desk.apply(command("placeMultiple", orderOf(desk, 1_000, double())));
  expect(events.map(({ type }) => type)).toEqual(["multiplePlaced", "balanceChanged", "bookChanged"]);
  expect(desk.game(1)).toEqual(before);
  expect(desk.book.account(ALICE)?.openStake).toBe(1_000);
  finish(desk, 1, 2, 0);
  expect(multiple(desk, 1)).toMatchObject({ status: "open", payout: null, settledAt: null });
  expect(multiple(desk, 1).legs[0]?.picks).toEqual([
    { gameId: 1, outcome: "opt1", question: "Home 1 – Away 1: Result", label: "Home 1", grade: "won" },
  ]);
  finish(desk, 2, 1, 0);
  expect(multiple(desk, 1)).toMatchObject({ status: "won", payout: 4_000, settledAt: KICK_OFF });
  expect(desk.statement()).toEqual(["stake -1000", "payout 4000"]);
  expect(desk.book.transactions(ALICE).items[0]).toMatchObject({ multipleId: 1 });
  expect(desk.book.transactions(ALICE).items[0]).not.toHaveProperty("betId");
  expect(desk.book.multiples.totals()).toEqual({
    fund: FUND - 3_000,
    reserved: 0,
    free: FUND - 3_000,
    open: 0,
    staked: 1_000,
    paid: 4_000,
    pending: 0,
  });
  expect(desk.book.houseStatement().items).toContainEqual(
    expect.objectContaining({ cause: "multiples", amount: -FUND }),
  );
});

test("a loss has no posting, a correction opens it again, and after 30 days it is final", () => {
  const desk = fundedDesk();
  place(desk, 1_000, double());
  finish(desk, 1, 0, 1);
  expect(desk.statement()).toEqual(["stake -1000"]);
  finish(desk, 1, 1, 0);
  expect(desk.book.multiples.totals()).toMatchObject({ open: 1, reserved: 4_000 });
  finish(desk, 2, 1, 0);
  expect(desk.statement()).toEqual(["stake -1000", "adjustment 4000"]);
  desk.now += 30 * DAY;
  finish(desk, 2, 0, 0);
  expect(multiple(desk, 1).payout).toBe(4_000);
  expect(desk.answer("voidMultiple", { multipleId: 1, reason })).toBe("bet_closed");
});

test("each refusal is tested for all legs before the next, and names the first leg that fails", () => {
  const desk = fundedDesk(4);
  desk.accept("suspendGame", { gameId: 10 });
  desk.accept("setPrices", { gameId: 7, odds: [0, 35_000, 40_000] });
  const off = { ...legOf(desk, [1, 1]), odds: 20_001 };
  const legs = [off, { ...legOf(desk, [4, 1]), odds: 21_000 }, legOf(desk, [7, 1]), legOf(desk, [10, 1])];
  legs.push(legOf(desk, [2, 1]), legOf(desk, [5, 3]), legOf(desk, [99, 1]));
  const order = { ...orderOf(desk, 100, []), legs };
  const refusals = [7, 6, 5, 4, 3, 2].map((count) =>
    desk.refusal("placeMultiple", { ...order, legs: legs.slice(0, count) }),
  );
  expect(refusals).toMatchObject([
    { code: "game_not_found", leg: 6 },
    { code: "unknown_outcome", leg: 5 },
    { code: "not_combinable", leg: 4 },
    { code: "betting_closed", leg: 3 },
    { code: "outcome_not_offered", leg: 2 },
    { code: "invalid_odds", leg: 0 },
  ]);
  const stale = { ...order, key: "a-stale-one", legs: [legOf(desk, [1, 1]), legs[1]!] };
  const changed = { code: "odds_changed", leg: 1, legs: [{ odds: 20_000 }, { odds: 20_000 }] };
  expect(desk.refusal("placeMultiple", stale)).toMatchObject(changed);
  expect(desk.refusal("placeMultiple", stale)).toMatchObject(changed);
});

test.each<[string, Partial<Order>, number]>([
  ["legs", {}, 1],
  ["folds", { folds: [3] }, 2],
  ["folds", { folds: [2, 1] }, 2],
  ["folds", { folds: [] }, 2],
  ["legs", {}, 21],
  ["legs", { folds: [12] }, 13],
])("a slip of a wrong shape is refused for its %s", (path, more, count) => {
  const desk = fundedDesk();
  const picks = Array.from({ length: count }, () => [1, 1] as const);
  expect(desk.refusal("placeMultiple", orderOf(desk, 100, picks, more))).toMatchObject({
    code: "invalid_request",
    path,
  });
});

test("legs that depend on each other are not combinable", () => {
  const desk = fundedDesk(1);
  const idOf = (fixture: Parameters<typeof deskWith>[0]): number =>
    desk.accept("putFixture", fixture!).gameIds[0]!;
  const again = (ref: string, hours: number) =>
    idOf(match([RESULT], { ref, participants: ["away 1", "Home 1"], startsAt: KICK_OFF + hours * HOUR }));
  const title = idOf({ ...race(3, [market("outright", [2, 3, 4])]), participants: ["Home 1", "B", "C"] });
  const plain = desk.accept("createGame", {
    question: "?",
    category: "real",
    outcomes: ["a", "b"],
    pricing: {},
  }).gameId;
  const codeWith = (game: number) =>
    preview(
      desk,
      orderOf(desk, 100, [
        [1, 1],
        [game, 1],
      ]),
    ).code;
  expect([again("twice", 24), title, plain].map(codeWith)).toEqual(Array(3).fill("not_combinable"));
  expect(codeWith(again("return", 25))).toBeUndefined();
});

test.each([
  ["Bayern München", "BAYERN MÜNCHEN", "not_combinable"],
  ["Atlético", "Atletico", "not_combinable"],
  ["Bodø–Glimt", "Bodo-Glimt", "not_combinable"],
  ["Málaga", "Ma\u0301laga", "not_combinable"],
  ["Шахтар", "ШАХТАР", "not_combinable"],
  ["Шахтар", "Динамо", undefined],
])("a match of %s and one of %s against the same side are %s", (one, other, code) => {
  const desk = fundedDesk(0);
  for (const [at, home] of [one, other].entries())
    desk.accept(
      "putFixture",
      numberedMatch(at + 1, undefined, { participants: [home, "Away"], startsAt: KICK_OFF + at * HOUR }),
    );
  expect(preview(desk, orderOf(desk, 100, double())).code).toBe(code);
});

test("a builder follows the prices of its match, and a price from other prices is refused", () => {
  const desk = fundedDesk(0);
  const markets = [
    market("1x2", [1.95, 3.6, 4.1]),
    market("total", [1.9, 1.95], 2.5),
    market("total", [1.5, 2.6], 2),
  ];
  desk.accept("putFixture", numberedMatch(1, markets));
  const legs = [{ ...legOf(desk, [1, 1], [2, 1]), odds: 29_200 }];
  expect(preview(desk, { legs }).legs[0]?.odds).toBe(29_200);
  expect(preview(desk, { legs: [legOf(desk, [1, 1], [3, 1])] }).code).toBe("not_combinable");
  const order = { ...orderOf(desk, 100, []), legs, key: "one-builder", accept: "any" };
  const builders = desk.book.multiples.priceBuilders({ legs } as never);
  const first = desk.accept("placeMultiple", { ...order, builders });
  desk.accept("setPrices", { gameId: 2, odds: prices(1.8, 2.05) });
  expect(
    desk.accept("placeMultiple", {
      ...order,
      builders: desk.book.multiples.priceBuilders({ legs } as never),
    }),
  ).toEqual(first);
  const stale = desk.refusal("placeMultiple", { ...order, key: "another-builder", builders });
  expect(stale).toMatchObject({ code: "odds_changed", legs: [{ odds: null }] });
  desk.accept("suspendGame", { gameId: 1 });
  expect(preview(desk, { legs: [legOf(desk, [2, 1], [1, 1])] }).code).toBe("betting_closed");
});

// In version 8, the search for winners takes a quarter of a visit for each, and a ledger row counts as a second visit.
test.each([
  [7, 1_024, 2],
  [8, 250, 4],
])(
  "in version %i a tick ends %i multiples, and a restored book goes on from there",
  async (version, ended, ticks) => {
    const desk = fundedDesk(3, deskWith(undefined, { version }));
    for (let count = 0; count < 2_100; count++) place(desk, 10, double());
    desk.record({ state: "final", score: [0, 1] });
    expect(desk.tick(desk.now).filter(({ type }) => type === "multipleSettled")).toHaveLength(ended);
    const restored = await restoreBook(await collect(desk.book.snapshot().encode()));
    checkBook(restored);
    expect(payAll(desk)).toBe(ticks);
    while (restored.tickDue(restored.at)) {
      restored.apply(command("expire", { actor: "system" }), {
        index: restored.index + 1,
        at: restored.at,
      } as never);
    }
    expect(restored.digest()).toBe(desk.book.digest());
  },
);

test("the cost counts for limits, until a tick voids the multiple", () => {
  const desk = fundedDesk();
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 1_000 } } });
  const system = orderOf(desk, 200, double(), { folds: [1, 2] });
  desk.accept("placeMultiple", system);
  expect(desk.refusal("placeMultiple", system)).toMatchObject({ code: "limit_reached", remaining: 400 });
  for (const id of [1, 4]) desk.accept("voidGame", { gameId: id, reason });
  expect(desk.answer("placeBet", desk.slip(7, 1, 1_000))).toBe("limit_reached");
  payAll(desk);
  expect(desk.statement()).toEqual(["stake -600", "refund 600"]);
  expect(desk.answer("placeBet", desk.slip(7, 1, 1_000))).toBe("accepted");
});

test("a customer's terms cut the cap", () => {
  const desk = fundedDesk();
  place(desk, 100, double(), { actor: "bob" });
  const capOf = () =>
    preview(
      desk,
      orderOf(
        desk,
        1,
        [
          [2, 1],
          [5, 1],
        ],
        { actor: "bob", folds: [1, 2] },
      ),
    ).cap;
  const whole = capOf();
  desk.accept("setTerms", { userId: "bob", shareBp: 5_000, reason });
  expect(capOf()).toBe(Math.floor(whole / 2));
  desk.accept("setTerms", { userId: "bob", stakeMax: 1_000, reason });
  expect(capOf()).toBe(333);
});

test("a correction can take the fund below 0; the book pays, and the house's free money counts the lack", () => {
  const desk = fundedDesk(2, deskWith(undefined, { openingBankroll: 10_000_000 }), 3_000);
  place(desk, 1_000, double());
  finish(desk, 1, 0, 1);
  finish(desk, 2, 1, 0);
  desk.accept("fundMultiples", { amount: -4_000, reason });
  finish(desk, 1, 1, 0);
  expect(desk.gain()).toBe(3_000);
  expect(desk.book.multiples.totals()).toMatchObject({ fund: -4_000, free: -4_000 });
  const { house } = desk.book.totals();
  const game = { question: "?", category: "real", outcomes: ["a", "b"], pricing: { margin: house - 3_999 } };
  expect(desk.refusal("createGame", game)).toMatchObject({ code: "house_underfunded", house: house - 4_000 });
});

test("lists show a customer only their own multiples, newest first", () => {
  const desk = fundedDesk();
  for (const actor of ["alice", "bob", "alice", "alice"]) place(desk, 100, double(), { actor });
  place(desk, 100, [
    [2, 1],
    [7, 1],
  ]);
  desk.accept("voidMultiple", { multipleId: 3, reason, publicReason: "A wrong price" });
  const ids = (query: object) => desk.book.multiples.list(query).items.map(({ id }) => id);
  expect(ids({ userId: ALICE })).toEqual([5, 4, 3, 1]);
  expect(ids({ userId: ALICE, status: "open", cursor: 4 })).toEqual([1]);
  expect(ids({ userId: ALICE, cursor: 2 })).toEqual([]);
  expect(ids({ gameId: gameId(4), status: "open" })).toEqual([4, 2, 1]);
  expect(multiple(desk, 3).corrections).toEqual([{ at: desk.now, amount: 100, reason: "A wrong price" }]);
  expect(desk.book.multiples.cashOutPrice(1, userId("bob"))).toMatchObject({ code: "bet_not_found" });
});

test("the balance after a game's settlement has the open stake of that time, also after later multiples", () => {
  const desk = fundedDesk();
  desk.place(7, 1, 500);
  place(desk, 100, double());
  desk.accept("closeGame", { gameId: 7 });
  const { events } = desk.apply(command("voidGame", { gameId: 7, reason }));
  place(desk, 300, double());
  desk.accept("voidMultiple", { multipleId: 1, reason });
  const [told] = desk.book.settledFor(
    ALICE,
    events.filter((event) => event.type === "betsSettled"),
  );
  expect(told?.at(-1)).toMatchObject({ type: "balanceChanged", openStake: 100 });
});

test("won and lost multiples free the gift and count by day; sold and void ones free nothing", () => {
  const desk = fundedDesk(
    3,
    deskWith(undefined, { rules: { welcome: { amount: 10_000, stakeFirst: true } } }),
  );
  for (const stake of [1_000, 200, 30]) place(desk, stake, double());
  desk.accept("cashOutMultiple", { actor: "alice", multipleId: 2, price: 1, accept: "any" });
  desk.accept("voidMultiple", { multipleId: 3, reason });
  const locked = (): number => desk.book.account(ALICE)!.balance - desk.book.account(ALICE)!.withdrawable;
  desk.accept("deposit", { actor: "alice", amount: 50_000 });
  finish(desk, 1, 0, 1);
  // What the sale has lost was the gift's money.
  const lost = 200 - multiple(desk, 2).payout!;
  expect(locked()).toBe(9_000 - lost);
  finish(desk, 1, 1, 0);
  expect(locked()).toBe(9_000 - lost);
});

test("a corrected result gives its public reason to the multiple", () => {
  const desk = fundedDesk();
  place(desk, 1_000, double());
  for (const fixture of [1, 2]) finish(desk, fixture, 1, 0);
  desk.accept("resettleGame", { gameId: 4, winner: "opt2", reason, publicReason: "The goal was offside" });
  payAll(desk);
  expect(multiple(desk, 1).corrections).toEqual([
    { at: desk.now, amount: -4_000, reason: "The goal was offside" },
  ]);
});
