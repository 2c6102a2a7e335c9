// The edges of postponed picks, picks ahead and adjustments.

import { describe, expect, test } from "vitest";
import { unixMillis, userId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { CLUB } from "../club/club-desk.ts";
import { type Desk, deskWith, type Fields, market, race, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { MODEL } from "../contract/live-desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { PointsDesk, startOf } from "./points-desk.ts";

type Terms = Partial<Fields<"putFixture">>;
const ANN = userId("ann");
const LATER = startOf(1) + 42 * DAY;
const olderClub = () => deskWith(numberedMatch(1, [RESULT]), { version: 5, rules: { ...CLUB, points: {} } });

describe("a postponed match with picks", () => {
  function picked(terms: Terms = {}): PointsDesk {
    const desk = new PointsDesk({}, 0);
    desk.pick(desk.add(terms), { winner: 1 });
    return desk;
  }
  function lapse(desk: Desk): string[] {
    desk.record({ state: "postponed" });
    return desk.tick(desk.book.fixture(1)!.startsAt + 48 * HOUR).map(({ type }) => type);
  }
  const redate = (desk: Desk, terms: Terms = {}) =>
    desk.accept("putFixture", numberedMatch(1, [], { startsAt: LATER, ...terms })).gameIds;

  test("tells that its markets have lapsed, and asks for no further tick even after an import", () => {
    const desk = picked();
    redate(desk, { startsAt: startOf(1), inPlay: true });
    expect(desk.points.openedIn(1)?.wasPostponed).toBeUndefined();
    expect(lapse(desk)).toEqual(expect.arrayContaining(["fixtureChanged", "bookChanged"]));
    expect(redate(desk, { startsAt: startOf(1), delayMs: 5_000, inPlay: true })).toEqual([]);
    expect([desk.book.tickDue(unixMillis(desk.now)), desk.points.openedIn(1)?.wasPostponed]).toEqual([
      false,
      true,
    ]);
  });

  test("keeps a result that was given by hand, and does not offer that market again", () => {
    const desk = picked();
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    expect(lapse(desk)).not.toContain("bookChanged");
    expect([desk.game(1).winner, redate(desk)]).toEqual(["opt1", []]);
  });

  test.each([
    ["has passed", { startsAt: startOf(2) }],
    ["comes with a model", { model: MODEL }],
    ["comes with a sport that rules them out", { sport: "tennis" }],
  ])("gets no old markets from a new date that %s", (_, terms) => {
    const desk = picked({ markets: [TOTAL] });
    lapse(desk);
    expect(redate(desk, terms)).toEqual([]);
  });

  test("keeps its tie and its guess without their markets, and gains neither", () => {
    const marked = { tie: { ref: "semi", leg: 1 }, guess: { unknownSides: [1] } };
    const kept = [marked, {}].map((terms) => {
      const desk = picked(terms);
      lapse(desk);
      const { tieMarkets, guess } = stateOf.get(desk.book)!.fixtures.get(1)!;
      return { tieMarkets, guess };
    });
    expect(kept).toEqual([{ tieMarkets: [], guess: { unknownSides: [1], markets: [] } }, {}]);
  });

  test("remembers its old markets through a second lapse without any", () => {
    const desk = picked({ markets: [{ ...TOTAL, pricing: { strategy: "lmsr", prior: [5_000, 5_000] } }] });
    lapse(desk);
    redate(desk, { startsAt: startOf(2) });
    lapse(desk);
    expect(desk.book.fixture(1)?.feed).toBeUndefined();
    expect(redate(desk)).toEqual([2]);
    expect(desk.game(2).pricing.strategy).toBe("lmsr");
  });

  test("stays with its feed, which prices the new market", () => {
    const feed = { name: "odds" };
    const desk = picked({ feed });
    lapse(desk);
    expect(desk.book.fixture(1)?.feed).toMatchObject(feed);
    for (const home of [2, 2.1])
      redate(desk, { feed, markets: [market("1x2", [home, 3.4, 3.8])], updatePrices: true });
    expect(desk.game(2).outcomes[0]!.odds).toBe(21_000);
  });

  test("gets no old markets once it has been called off before its start", () => {
    const desk = picked();
    lapse(desk);
    redate(desk, { model: MODEL });
    desk.record({ state: "abandoned" });
    expect(redate(desk)).toEqual([]);
  });

  test("is abandoned in version 5", () => {
    const desk = olderClub();
    const { points } = desk.book.club;
    desk.accept("openRound", { round: 1, offers: [points.offerOf(1)!] });
    desk.accept("setPick", { actor: "ann", fixtureId: 1, winner: 1 });
    lapse(desk);
    expect([desk.book.fixture(1)?.state, points.openedIn(1)?.wasPostponed]).toEqual(["abandoned", undefined]);
  });
});

describe("picking ahead", () => {
  test.each([
    ["1x2", "outright", true, 3],
    ["outright", "1x2", true, 2],
    ["1x2", "outright", false, 2],
  ])(
    "as %s, in a round that opens as %s with picks: %s, leaves %i answers",
    (first, last, isPicked, answers) => {
      const desk = new PointsDesk({}, 0);
      desk.accept("putFixture", numberedMatch(1, []));
      desk.accept("openRound", { round: 1, offers: [{ fixtureId: 1, market: first }], ahead: true });
      if (isPicked) desk.pick(1, { winner: 1 });
      desk.accept("openRound", { round: 1, offers: [{ fixtureId: 1, market: last }] });
      expect(desk.view(1).options).toHaveLength(answers);
    },
  );

  test("is offered with a joker, but only in the present season and before the start", () => {
    const desk = new PointsDesk({}, 0);
    desk.accept("startSeason", { season: 2 });
    desk.accept("putFixture", numberedMatch(1, []));
    expect([1, 2].map((id) => desk.points.takesJoker(ANN, id, desk.now))).toEqual([true, false]);
    expect([desk.view(1, 1).asks, desk.view(1, 2).asks]).toEqual([null, "winner"]);
    desk.now = startOf(1);
    expect(desk.view(1, 2).asks).toBeNull();
  });

  test("takes no joker that a running match of its round has", () => {
    const desk = new PointsDesk({}, 1);
    desk.joker(1);
    desk.accept("putFixture", numberedMatch(2, [], { startsAt: LATER }));
    desk.accept("openRound", { round: 1, offers: [desk.points.offerOf(2)!], ahead: true });
    expect(desk.points.takesJoker(ANN, 2, startOf(1))).toBe(false);
  });
});

test.each([
  ["version 5", olderClub],
  ["a season for money", () => new PointsDesk(null, 1)],
])("%s has no picks ahead, and no question with more than 32 answers", (_, open) => {
  const desk = open();
  expect(desk.book.club.points.viewOf(ANN, 1, 1, desk.now)).toMatchObject({ state: "waiting", asks: null });
  expect(desk.refusal("putFixture", race(33, []))).toMatchObject({ path: "participants" });
});

test("a race of 32 has a market, and can lose a runner", () => {
  const desk = deskWith(
    race(32, [
      market(
        "outright",
        Array.from({ length: 32 }, () => 30),
      ),
    ]),
  );
  expect(desk.answer("withdrawRunner", { fixtureId: 1, participant: 32, reason })).toBe("accepted");
});

test("an adjustment is audited, shows only in its member's row, and counts for no match outside the rounds", () => {
  const desk = new PointsDesk({}, 1);
  for (const actor of ["ann", "bob"]) desk.pick(1, { winner: 1 }, actor);
  desk.finish(1);
  desk.accept("adjustPoints", { members: [{ userId: "ann", tenths: 25 }], reason });
  expect(desk.book.audit().items[0]).toMatchObject({ action: "adjustPoints", reason, after: { members: 1 } });
  expect(desk.points.table(1).map(({ adjusted }) => adjusted)).toEqual([2.5, undefined]);
  expect(desk.table(1, { only: [2] })).toEqual([]);
});

test("ties go by rounds won only if the rules say so", () => {
  expect(
    [true, false].map((tiesByRounds) => new PointsDesk({ tiesByRounds }, 0).points.gameOf()?.tiesByRounds),
  ).toEqual([true, undefined]);
});

test("a club without a game for points, or without a table, shows money", () => {
  const desk = new PointsDesk({}, 0);
  desk.accept("setRules", { table: false, reason });
  expect([desk, new PointsDesk(null, 0)].map(({ book }) => book.club.isPointsOnly)).toEqual([false, false]);
});
