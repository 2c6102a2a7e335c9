// @module-tag feature
// The house's limits count only what it can really lose.

import { describe, expect, test } from "vitest";
import { checkBook, gameId, restoreBook } from "../../src/index.ts";
import {
  type Desk,
  deskWith,
  type Fields,
  KICK_OFF,
  market,
  prices,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { lead, MODEL } from "../contract/live-desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import {
  finish,
  FUND,
  fundedDesk,
  numberedMatch,
  orderOf,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { capsOf, RISK, riskDesk } from "./risk-desk.ts";

describe("the load of a pick", () => {
  test("falls when its accumulator loses, and returns with a correction", async () => {
    const desk = fundedDesk();
    place(desk, 1_000, [
      [1, 1],
      [4, 1],
    ]);
    finish(desk, 1, 0, 1);
    for (const book of [desk.book, await restoreBook(desk.book.snapshot().encode())])
      expect(book.multiples.loads(gameId(4))).toEqual([0, 0, 0]);
    finish(desk, 1, 1, 0);
    expect(desk.book.multiples.loads(gameId(4))).toEqual([1_000, 0, 0]);
  });

  test.each([
    [1, 200_000, 900_000],
    [2, 200_000, 400_000],
    [1, 199_999, 199_999],
  ])("under risk, with a factor of %i and a market's limit of %i, allows %i", (loadFactor, limit, cap) => {
    const markets = [market("1x2", [2, 3.5, 4], undefined, limit)];
    const desk = riskDesk([markets, markets], { matchMax: 900_000, personMax: 900_000, dayMax: 1e8 });
    desk.accept("setRules", { multiples: { loadFactor, payoutMax: 1e8 }, reason });
    expect(
      preview(
        desk,
        orderOf(desk, 1, [
          [1, 1],
          [2, 1],
        ]),
      ).cap,
    ).toBe(cap);
  });
});

test("an accumulator that rides past the match's limit leaves small stakes open, until they reach that limit themselves", () => {
  const desk = riskDesk([[market("1x2", [100, 20, 1.02])]]);
  desk.accept("putFixture", numberedMatch(2, [market("1x2", [6, 4, 1.5])], { startsAt: KICK_OFF + HOUR }));
  place(desk, 100, [
    [1, 1],
    [2, 1],
  ]);
  finish(desk, 1, 1, 0);
  expect(desk.book.risk.ofMatch(2)?.counted).toBe(50_000);
  expect([capsOf(desk, 2, "bob")[0], capsOf(desk, 2, "alice")[0]]).toEqual([RISK.smallStake, 0]);
  let staked = 100;
  for (let cap: number; (cap = capsOf(desk, 2, `user-${staked}`)[0]!) > 0; staked += cap) {
    expect(desk.book.risk.fullOutcomes()).toEqual([]);
    desk.place(2, 1, cap, `user-${staked}`);
  }
  expect(5 * staked).toBe(RISK.matchMax);
  expect(desk.book.risk.fullOutcomes()).toEqual([{ gameId: 2, outcome: "opt1" }]);
});

test.each([5, 6])(
  "in version %i, a group that backs all sides of earlier matches cannot pile up winnings on a later one",
  (version) => {
    const desk = deskWith(undefined, { version });
    desk.accept("setRules", { risk: RISK, reason });
    desk.accept("fundMultiples", { amount: FUND, reason });
    const TARGET = 5;
    for (let match = 1; match <= TARGET; match++)
      desk.accept(
        "putFixture",
        numberedMatch(match, [market("1x2", match < TARGET ? [2.9, 2.9, 2.9] : [11, 4, 1.3])], {
          startsAt: KICK_OFF + match * HOUR,
        }),
      );
    for (let earlier = 1; earlier < TARGET; earlier++) {
      for (let friend = 0; friend < 6; friend++) {
        const order = orderOf(desk, RISK.smallStake, [
          [earlier, 1 + (friend % 3)],
          [TARGET, 1],
        ]);
        desk.answer("placeMultiple", { ...order, actor: `friend-${earlier}-${friend}` });
      }
      desk.tick(KICK_OFF + earlier * HOUR);
      finish(desk, earlier, 1, 0);
    }
    expect(desk.book.risk.ofMatch(TARGET)).toMatchObject({ counted: 29_000, limit: 30_000 });
    checkBook(desk.book);
  },
);

/** The part of its limit that the prices of match 1 take. */
function freshness(desk: Desk): number {
  lead(desk);
  return desk.book.risk.ofMatch(1, desk.now)!.limitNow / RISK.matchMax;
}

describe.each([
  ["quoted odds", { markets: [RESULT] }, { markets: [market("1x2", [2.1, 3.5, 3.7])] }],
  [
    "a model",
    { markets: [{ type: "1x2", pricing: {} }], model: MODEL },
    { model: { expectedGoals: [1, 1] as const } },
  ],
])("the age of %s for next week", (_, priced, moved) => {
  function fed() {
    const desk = riskDesk([]);
    const send = (more: Partial<Fields<"putFixture">>): number => {
      const terms = { startsAt: KICK_OFF + 7 * DAY, updatePrices: true, ...priced, ...more };
      desk.accept("putFixture", numberedMatch(1, [], terms));
      return freshness(desk);
    };
    return { desk, send, stamped: (updatedAt: number) => send({ feed: { name: "odds", updatedAt } }) };
  }

  test("counts from the time of the feed's source, and the same answer again confirms nothing", async () => {
    const { desk, stamped } = fed();
    const first = desk.now;
    expect(stamped(first)).toBe(1);
    desk.now += 8 * HOUR;
    expect([first, first + 4 * HOUR, first, desk.now].map(stamped)).toEqual([1 / 4, 1 / 2, 1 / 2, 1]);
    expect((await restoreBook(desk.book.snapshot().encode())).digest()).toBe(desk.book.digest());
  });

  test.each([3 * HOUR, DAY])("is not renewed by repeating a time that is %i ms ahead", (ahead) => {
    const { desk, stamped } = fed();
    const stamp = desk.now + ahead;
    stamped(stamp);
    desk.now += 4 * HOUR;
    expect(stamped(stamp)).toBe(1 / 2);
  });

  test("counts from the last change in a program's file", () => {
    const { desk, send } = fed();
    send({ byKey: true });
    desk.now += 4 * HOUR;
    expect([send({ byKey: true }), send({ byKey: true, ...moved })]).toEqual([1 / 2, 1]);
  });

  test("counts up to the start once a person has set the price, whatever the feed confirms", () => {
    const { desk, send, stamped } = fed();
    stamped(desk.now);
    expect([send(moved), stamped(++desk.now)]).toEqual([1 / 24, 1 / 24]);
  });
});

test("a program confirms the same odds by saying how long they hold", () => {
  const desk = riskDesk([[RESULT]], {}, { startsAt: KICK_OFF + 7 * DAY });
  const after = (more: object): number => {
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4), ...more });
    return freshness(desk);
  };
  expect([{ byKey: true }, { validMs: HOUR }, { byKey: true, validMs: HOUR }].map(after)).toEqual([
    1 / 24,
    1 / 24,
    1,
  ]);
});

test.each([
  [false, 1],
  [true, 1 / 24],
])("a program's new model with guessed: %s takes %f of the limits", (guessed, part) => {
  const desk = riskDesk([[{ type: "1x2", pricing: {} }]], {}, { startsAt: KICK_OFF + 7 * DAY, model: MODEL });
  desk.accept("setModel", { fixtureId: 1, model: { expectedGoals: [1, 1], guessed }, byKey: true });
  expect(freshness(desk)).toBe(part);
});
