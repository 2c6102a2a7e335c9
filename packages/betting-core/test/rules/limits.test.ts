// @module-tag feature
import { describe, expect, test } from "vitest";
import { type Desk, deskWith, type Fields, match, NO_LIMITS, reason, RESULT } from "../contract/desk.ts";
import { ALICE, DAY, HOUR, START } from "../fixtures.ts";
import { fundedDesk, payAll, place } from "../multiples/multiples-desk.ts";
import { alice, refused } from "./edges.ts";

type Limits = Partial<Fields<"setLimits">["limits"]>;

const LATER = match([RESULT], { startsAt: START + 100 * DAY });

function limit(desk: Desk, limits: Limits) {
  return desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, ...limits } });
}

const left = (desk: Desk, at = desk.now) => desk.book.tightestBetLimit(ALICE, at)?.remaining;

describe.each([
  ["day", DAY],
  ["week", 7 * DAY],
  ["month", 30 * DAY],
])("a limit for a %s", (window, spanMs) => {
  test.each([["deposit"], ["stake"], ["loss"]])(
    "on the %s holds to the cent, and to the millisecond",
    (kind) => {
      const desk = deskWith(LATER);
      limit(desk, { [kind]: { [window]: 500 } });
      const type = kind === "deposit" ? "deposit" : "placeBet";
      const request = (amount: number) =>
        kind === "deposit" ? { ...alice, amount } : desk.slip(1, 1, amount);
      desk.accept(type, request(300));
      desk.now += spanMs - 1;
      expect(refused(desk, type, request(201))).toEqual({
        code: "limit_reached",
        limit: kind,
        window,
        remaining: 200,
      });
      desk.accept(type, request(200));
      desk.now++;
      expect(refused(desk, type, request(301))).toMatchObject({ remaining: 300 });
      desk.accept(type, request(300));
    },
  );
});

test("a tighter limit holds at once, and a looser one after exactly 24 hours from its first request", () => {
  const desk = deskWith();
  limit(desk, { deposit: { day: 100, week: 900 } });
  const asked = { deposit: { day: 200, week: 800 } };
  expect(limit(desk, asked)).toMatchObject({
    changed: true,
    limits: { deposit: { day: 100, week: 800 }, pending: { ...asked, at: START + DAY } },
  });
  expect(desk.book.audit().items[0]).toMatchObject({ action: "setLimits", after: { pending: asked } });
  desk.now += DAY - 1;
  expect(limit(desk, asked).changed).toBe(false);
  expect(desk.answer("deposit", { ...alice, amount: 101 })).toBe("limit_reached");
  desk.now++;
  desk.accept("deposit", { ...alice, amount: 200 });
  expect(desk.book.limits(ALICE)).toStrictEqual({ ...NO_LIMITS, ...asked });
});

test("another looser limit starts the 24 hours again", () => {
  const desk = deskWith();
  expect(limit(desk, {}).changed).toBe(true);
  limit(desk, { loss: { day: 100 } });
  limit(desk, { loss: { day: 200 } });
  desk.now += HOUR;
  expect(limit(desk, { loss: { day: 300 } }).limits.pending?.at).toBe(desk.now + DAY);
});

test("an exclusion is never shortened, outlasts a looser limit, allows a withdrawal, and ends at its time", () => {
  const desk = deskWith();
  const excludedUntil = START + 3 * DAY;
  limit(desk, { deposit: { day: 1 }, excludedUntil: START + DAY });
  limit(desk, { deposit: { day: 1 }, excludedUntil });
  limit(desk, { excludedUntil: START + 1 });
  desk.now = excludedUntil - 1;
  expect(refused(desk, "deposit", { ...alice, amount: 5 })).toEqual({ code: "excluded", excludedUntil });
  desk.accept("withdraw", { ...alice, amount: 5 });
  expect(desk.book.limits(ALICE)).toStrictEqual({ ...NO_LIMITS, excludedUntil });
  desk.now++;
  desk.accept("deposit", { ...alice, amount: 5 });
  expect(desk.book.limits(ALICE)).toStrictEqual(NO_LIMITS);
});

test("a limit below what is used leaves nothing, and the tightest of several is named", () => {
  const desk = deskWith(LATER);
  desk.place(1, 1, 300);
  expect(left(desk)).toBeUndefined();
  limit(desk, { stake: { day: 900, week: 800 }, loss: { month: 700 } });
  expect(desk.book.tightestBetLimit(ALICE, desk.now)).toMatchObject({ limit: "loss", remaining: 400 });
  limit(desk, { stake: { day: 100 } });
  expect(left(desk)).toBe(0);
});

test("a question about a later time moves no window of the book, and one within a minute is about now", () => {
  const desk = deskWith(LATER);
  limit(desk, { stake: { day: 500 } });
  desk.place(1, 1, 300);
  desk.now += DAY - 1;
  desk.accept("deposit", { ...alice, amount: 1 });
  expect([60_000, 60_001, 0].map((ms) => left(desk, desk.now + ms))).toEqual([200, 500, 200]);
});

test("a win lowers the loss, but no further than to 0, and a correction raises it again", () => {
  const desk = deskWith(match([RESULT]));
  limit(desk, { loss: { day: 1_000 } });
  desk.place(1, 1, 300);
  desk.place(1, 2, 100);
  desk.record({ state: "final", score: [1, 0] });
  expect(left(desk)).toBe(1_000);
  desk.record({ state: "final", score: [1, 1] }, { reason });
  expect(left(desk)).toBe(950);
});

test("a void stake does not count, and a corrected one counts once", () => {
  const desk = deskWith(LATER);
  limit(desk, { stake: { day: 1_000, month: 1_500 } });
  desk.accept("voidBet", { betId: desk.place(1, 1, 300), reason });
  expect(left(desk)).toBe(1_000);
  desk.accept("voidBet", { betId: desk.place(1, 1, 200), odds: 19_000, reason });
  expect(left(desk)).toBe(800);
  desk.now += DAY;
  desk.place(1, 1, 900);
  desk.accept("voidBet", { betId: 3, reason });
  expect(left(desk)).toBe(100);
  desk.now += 29 * DAY;
  expect(left(desk)).toBe(600);
});

test("the cost of a multiple counts for stake and loss, unless the multiple is void", () => {
  const desk = fundedDesk();
  const double = () =>
    place(desk, 100, [
      [1, 1],
      [4, 1],
    ]);
  desk.accept("voidMultiple", { multipleId: double(), reason });
  limit(desk, { stake: { day: 1_000 } });
  const second = double();
  expect(left(desk)).toBe(900);
  desk.accept("voidMultiple", { multipleId: second, reason });
  expect(left(desk)).toBe(1_000);
  double();
  for (const gameId of [1, 4]) desk.accept("voidGame", { gameId, reason });
  desk.tick(desk.now);
  expect(left(desk)).toBe(1_000);
  desk.accept("resettleGame", { gameId: 1, winner: "opt2", voided: true, reason });
  payAll(desk);
  expect(left(desk)).toBe(900);
});

test("the sums stay right when more than a thousand rows leave the month", () => {
  const desk = deskWith();
  limit(desk, { deposit: { day: 2_000, month: 3_000 } });
  for (let count = 0; count < 1_025; count++) desk.accept("deposit", { ...alice, amount: 1 });
  desk.now += 29 * DAY;
  desk.accept("deposit", { ...alice, amount: 1_500 });
  desk.now += DAY;
  expect(refused(desk, "deposit", { ...alice, amount: 1_501 })).toMatchObject({
    window: "month",
    remaining: 1_500,
  });
  desk.now += 29 * DAY;
  expect(refused(desk, "deposit", { ...alice, amount: 2_001 })).toMatchObject({
    window: "day",
    remaining: 2_000,
  });
  desk.accept("deposit", { ...alice, amount: 2_000 });
});
