// @module-tag feature
// What corrections tell a customer, what frees a gift, and the sums by day.

import { expect, it } from "vitest";
import { gameId, restoreBook, unixMillis, userId } from "../../src/index.ts";
import {
  type Desk,
  deskWith,
  KICK_OFF,
  market,
  match,
  NO_LIMITS,
  race,
  reason,
  RESULT,
  TOTAL,
} from "./desk.ts";
import { firstHalf } from "./live-desk.ts";

const DAY_MS = 86_400_000;
const ALICE = userId("alice");
const today = (desk: Desk) => Math.floor(desk.now / DAY_MS);
const final = (...score: [number, number]) => ({ state: "final", score }) as const;

it("a bet lists each correction with the change of the balance, and only the public reason", () => {
  const desk = deskWith(match([RESULT]));
  const [home, draw, away] = [1, 2, 3].map((outcome) => desk.place(1, outcome, 1_000)) as [
    number,
    number,
    number,
  ];
  desk.record(final(1, 0));
  expect(desk.bet(home).corrections).toBeUndefined();
  expect(desk.book.previewFacts(1, final(1, 1))).toMatchObject({ takenBack: 2_000, takenFrom: 1 });
  desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason: "Secret", publicReason: "Own goal" });
  desk.now += 1;
  desk.accept("voidBet", { betId: draw, reason: "Secret" });
  expect(desk.bet(home).corrections).toEqual([{ at: KICK_OFF, amount: -2_000, reason: "Own goal" }]);
  expect(desk.bet(draw).corrections).toEqual([
    { at: KICK_OFF, amount: 3_500, reason: "Own goal" },
    { at: KICK_OFF + 1, amount: -2_500, reason: null },
  ]);
  expect(desk.bet(away).corrections).toBeUndefined();
});

it("a fixture keeps the score that a correction replaced, with the time of the bet's correction", () => {
  const desk = deskWith(match([RESULT]));
  const bet = desk.place(1, 1, 1_000);
  desk.record(final(1, 0));
  expect(desk.book.fixture(1)?.replacedFacts).toBeUndefined();
  desk.now += 5;
  desk.record(final(1, 1), { reason });
  const at = desk.bet(bet).corrections?.[0]?.at;
  expect(desk.book.fixture(1)?.replacedFacts).toEqual([{ at, facts: final(1, 0) }]);
});

it("the exposure of a live match says what the house wins if the score stays", () => {
  const desk = deskWith(match([RESULT], { inPlay: true }));
  desk.place(1, 1, 1_000);
  desk.place(1, 2, 400);
  desk.tick(KICK_OFF);
  const ifItStays = () => desk.book.fixtureExposure(1)?.ifScoreStays;
  expect(ifItStays()).toBeUndefined();
  // The home side pays 2.00, and the draw 3.50.
  for (const [score, result] of [
    [[0, 0], 0],
    [[1, 0], -600],
    [[1, 2], 1_400],
  ] as const) {
    desk.accept("setLive", firstHalf(score));
    expect(ifItStays()).toBe(result);
  }
  // The worst case is a score that can still come.
  expect(desk.book.fixtureExposure(1)?.worst).toEqual({ score: [3, 2], result: -600 });
});

it("a result that is corrected without end keeps few corrections, which still add up", () => {
  const desk = deskWith(match([RESULT]));
  desk.place(1, 1, 1_000);
  for (let round = 0; round <= 41; round++)
    desk.record(round % 2 === 0 ? final(1, 0) : final(0, 0), { reason });
  const { corrections = [] } = desk.bet(1);
  expect(corrections.length).toBeLessThanOrEqual(16);
  expect(desk.book.fixture(1)?.replacedFacts).toHaveLength(8);
  expect(corrections.reduce((sum, { amount }) => sum + amount, 0)).toBe(-2_000);
});

it("a corrected bet counts at the time when its owner made it", () => {
  const desk = deskWith(match([RESULT], { inPlay: true, startsAt: KICK_OFF + 3 * DAY_MS }));
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 5_000, week: 6_000 } } });
  const madeAt = desk.now;
  const first = desk.place(1, 1, 5_000);
  desk.now += 2 * DAY_MS;
  const second = desk.accept("voidBet", { betId: first, odds: 19_000, reason }).replacedBy!;
  const third = desk.accept("voidBet", { betId: second, odds: 18_000, reason }).replacedBy!;
  expect(desk.book.tightestBetLimit(ALICE, desk.now)).toMatchObject({ window: "week", remaining: 1_000 });
  expect(desk.accept("voidBets", { gameId: 1, from: desk.now, reason }).voided).toBe(0);
  const span = { gameId: gameId(1), from: unixMillis(madeAt), until: unixMillis(madeAt + 1) };
  expect(desk.book.previewVoidBets(span)).toMatchObject({
    betIds: [third],
    refunded: 5_000,
    positions: [{ at: madeAt }],
  });
  desk.accept("voidBets", { ...span, reason });
  expect(desk.book.tightestBetLimit(ALICE, desk.now)).toMatchObject({ window: "day", remaining: 5_000 });
});

it("a stake that is voided after it has left every window frees nothing, however long nobody asked", () => {
  const desk = deskWith(match([RESULT], { startsAt: KICK_OFF + 90 * DAY_MS }));
  const remaining = () => desk.book.tightestBetLimit(ALICE, desk.now)?.remaining;
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 5_000 } } });
  desk.place(1, 1, 100);
  const unseen = desk.place(1, 1, 700);
  desk.now += 20 * DAY_MS;
  desk.accept("voidBet", { betId: unseen, reason });
  desk.now += 15 * DAY_MS;
  desk.place(1, 1, 1_000);
  expect(remaining()).toBe(4_000);
});

it("only bets that are won or lost free the gift", () => {
  const desk = deskWith(match([TOTAL, RESULT]), { rules: {} });
  const free = () => desk.book.account(ALICE)?.withdrawable;
  desk.accept("cashOut", { actor: "alice", betId: desk.place(1, 1, 3_000), price: 1, accept: "any" });
  desk.place(2, 1, 3_000);
  desk.accept("voidGame", { gameId: 2 });
  const won = desk.place(1, 1, 4_000);
  expect(free()).toBe(0);
  desk.record(final(3, 0));
  expect(free()).toBe(7_600);
  desk.accept("voidBet", { betId: won, reason });
  expect(free()).toBe(0);
});

it("a correction counts on the day of the first result, and equal results share a rank", () => {
  const desk = deskWith(match([RESULT]));
  for (const user of ["alice", "bob"]) desk.place(1, 2, 1_000, user);
  desk.place(1, 1, 500, "carol");
  desk.record(final(1, 0));
  const day = today(desk);
  desk.now += 2 * DAY_MS;
  desk.record(final(0, 0), { reason });
  expect(
    desk.book.results.table(day, day + 1).map(({ rank, userId: id, result }) => [rank, id, result]),
  ).toEqual([
    [1, "alice", 2_500],
    [1, "bob", 2_500],
    [3, "carol", -500],
  ]);
  expect(desk.book.results.table(day + 1)).toEqual([]);
  const sums = { result: -4_500, staked: 2_500, bets: 3 };
  expect(desk.book.results.ofHouse(day, day + 9)).toMatchObject([
    { day, ...sums, matches: [{ fixtureId: 1, ...sums }] },
  ]);
});

it.each([false, true])(
  "old days stay apart only in a book with a table (%s), and all time stays whole",
  async (table) => {
    const desk = deskWith(undefined, { rules: { table } });
    const first = today(desk);
    for (let id = 1; id <= 8; id++) {
      desk.accept("putFixture", match([RESULT], { ref: `match-${id}`, startsAt: desk.now + 1 }));
      desk.place(id, 1, 100);
      desk.now += 1;
      desk.accept("recordFacts", { fixtureId: id, facts: final(1, 0) });
      desk.now += 30 * DAY_MS;
    }
    const snapshot = desk.book.snapshot();
    const before = desk.book.results.table();
    desk.accept("recordFacts", { fixtureId: 1, facts: final(0, 0), reason });
    expect((await restoreBook(snapshot.encode())).results.table()).toEqual(before);
    expect(desk.book.results.table()).toMatchObject([{ result: 600, bets: 8 }]);
    expect(desk.book.results.ofUser(ALICE, first, first + 7, 7)[0]?.bets).toBe(table ? 1 : 0);
  },
);

it.each([
  [4, "Lame", "Lame"],
  [4, undefined, undefined],
  [3, "Lame", "Secret"],
])(
  "in version %i, a withdrawal with the public reason %s suspends with %s",
  (version, publicReason, shown) => {
    const desk = deskWith(race(3, [market("outright", [2, 3, 5])]), { version });
    const asked = { gameId: 1, outcome: "opt1", reason: "Secret" };
    desk.accept("withdrawOutcome", publicReason === undefined ? asked : { ...asked, publicReason });
    expect([desk.game(1).status, desk.game(1).reason]).toEqual(["suspended", shown]);
  },
);
