// Which results a review calls early, and which payouts it shows as refunds.

import { describe, expect, test } from "vitest";
import { ArchiveError } from "../../src/kernel/base/errors.ts";
import { atOnce } from "../../src/features/positions/steps.ts";
import { evidenceOf } from "../../src/features/reviews/evidence.ts";
import { countBefore, Reading } from "../../src/features/reviews/reading.ts";
import { refundsOn } from "../../src/features/reviews/refunds.ts";
import { userId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import {
  type Desk,
  deskWith,
  FIRST_HALF,
  GIFT,
  KICK_OFF,
  market,
  match,
  prices,
  race,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { finish, fundedDesk, legOf, numberedMatch, payAll, place } from "../multiples/multiples-desk.ts";
import { CashierDesk } from "./cashier-desk.ts";

const MINUTE = 60_000;
const ANY_PRICE = { price: 1, accept: "any" };

function evidence({ book }: Desk) {
  const state = stateOf.get(book)!;
  return atOnce(evidenceOf(state, state.accounts.find(userId("alice"))));
}

function byHand(desk: Desk): void {
  desk.accept("closeGame", { gameId: 1 });
  desk.accept("settleGame", { gameId: 1, winner: "opt1" });
}

test.each([
  ["a final score", 100, RESULT, (desk: Desk) => finish(desk, 1, 1, 0)],
  ["a half-time score", 40, FIRST_HALF, (desk: Desk) => desk.record({ state: "halfTime", halfTime: [1, 0] })],
  [
    "a final score that settles the first half",
    100,
    FIRST_HALF,
    (desk: Desk) => desk.record({ state: "final", score: [1, 0], halfTime: [1, 0] }),
  ],
  ["a result by hand", 100, RESULT, byHand],
  ["a first half's result by hand", 40, FIRST_HALF, byHand],
])("%s is early until %i minutes after the start", (_, minutes, offered, settle) => {
  const earliestEnd = KICK_OFF + minutes * MINUTE;
  const shown = [earliestEnd - 1, earliestEnd].map((at) => {
    const desk = deskWith(match([offered], { inPlay: true }));
    desk.place(1, 1, 100);
    desk.tick(at);
    settle(desk);
    return evidence(desk).matches[0]!.earlyResult;
  });
  expect(shown).toEqual([{ at: earliestEnd - 1, earliestEnd }, undefined]);
});

test("a result is early by the feed's start, although a trader has moved that forward", () => {
  const desk = deskWith(match([RESULT], { feed: { name: "odds" } }));
  desk.place(1, 1, 100);
  desk.accept("putFixture", match([], { startsAt: KICK_OFF - 30 * MINUTE }));
  desk.tick(KICK_OFF + 99 * MINUTE);
  finish(desk, 1, 1, 0);
  expect(evidence(desk).matches[0]!.earlyResult?.earliestEnd).toBe(KICK_OFF + 100 * MINUTE);
});

test.each([
  ["tote", true],
  ["lmsr", undefined],
])("only a win in a pool is marked as one: %s", (strategy, isPool) => {
  const desk = deskWith();
  const pricing = { strategy, virtualStake: 10_000, margin: 10_000 };
  desk.accept("createGame", { question: "Who?", category: "real", outcomes: ["A", "B"], pricing });
  for (const outcome of [1, 2]) desk.accept("placeBet", desk.slip(1, outcome, 100, { accept: "any" }));
  byHand(desk);
  expect(evidence(desk).matches[0]!.wins.map((win) => win.isPool)).toEqual([isPool]);
});

test("a game without a match is early until its start, and nobody knows who has priced it", () => {
  const desk = deskWith();
  desk.accept("createGame", {
    question: "Who?",
    category: "real",
    outcomes: ["A", "B", "C"],
    pricing: RESULT.pricing,
    startsAt: KICK_OFF,
  });
  desk.place(1, 1, 100);
  byHand(desk);
  expect(evidence(desk).matches).toMatchObject([{ pricedBy: null, earlyResult: { earliestEnd: KICK_OFF } }]);
});

test("the list ends at 40 matches, and says how much it leaves out", () => {
  const desk = new CashierDesk();
  for (let win = 0; win < 41; win++) desk.settle(desk.stake("alice", 100));
  const { matches, unlisted } = evidence(desk);
  expect([matches.length, unlisted, matches[0]!.earlyResult]).toEqual([40, 100, undefined]);
});

test("a gift, a lost bet and a void one are no wins", () => {
  const desk = fundedDesk(1);
  desk.place(1, 2, 100);
  desk.accept("voidBet", { betId: desk.place(1, 1, 300), reason });
  finish(desk, 1, 1, 0);
  expect(evidence(desk)).toMatchObject({ given: GIFT, won: 0, spent: 100, matches: [] });
});

test("a win says whether any of it was cashed out, and whether its odds were a fifth above the closing price", () => {
  const desk = fundedDesk(2);
  desk.accept("setPrices", { gameId: 1, odds: prices(2.4, 3, 3.5) });
  for (const stake of [100, 200, 300]) desk.place(1, 1, stake);
  for (const stake of [400, 500])
    place(desk, stake, [
      [1, 1],
      [4, 1],
    ]);
  desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
  desk.accept("cashOut", { actor: "alice", betId: 2, ...ANY_PRICE });
  desk.accept("cashOut", { actor: "alice", betId: 3, stake: 100, ...ANY_PRICE });
  desk.accept("cashOutMultiple", { actor: "alice", multipleId: 2, ...ANY_PRICE });
  desk.tick(KICK_OFF);
  for (const id of [1, 2]) finish(desk, id, 1, 0);
  const wins = evidence(desk).matches[0]!.wins.toSorted((one, other) => one.stake - other.stake);
  expect(wins).toMatchObject(
    [false, true, true, false, true].map((isCashedOut) => ({ isCashedOut, farAbove: 20_000 })),
  );
});

describe("the refunds on a match", () => {
  /** Alice backs under 2.5 in game 2. Games 3 and 4 are handicaps of −0.25 and 0, and game 5 belongs to another match. */
  function backed(): Desk {
    const desk = fundedDesk(1);
    desk.place(2, 2, 100);
    desk.accept("putFixture", numberedMatch(1, [market("handicap", [1.9, 1.9], 0)]));
    desk.accept("putFixture", numberedMatch(2, [RESULT]));
    return desk;
  }
  const bobsDouble = (desk: Desk, game: number) =>
    place(
      desk,
      100,
      [
        [game, 1],
        [5, 1],
      ],
      { actor: "bob" },
    );
  function refundsAfterADraw(desk: Desk) {
    finish(desk, 1, 0, 0);
    finish(desk, 2, 1, 0);
    return evidence(desk).matches[0]!.refunds;
  }

  test("begin with the most on picks that lost or half lost, and then go by amount", () => {
    const desk = backed();
    for (const [user, game, outcome, stake] of [
      ["bob", 1, 2, 300],
      ["cy", 1, 2, 500],
      ["di", 1, 2, 400],
      ["ed", 1, 1, 100],
      ["flo", 3, 1, 200],
    ] as const)
      desk.accept("voidBet", { betId: desk.place(game, outcome, stake, user), reason });
    expect(refundsAfterADraw(desk).map(({ paid, onLosers }) => `${onLosers} of ${paid}`)).toEqual([
      "200 of 200",
      "100 of 100",
      "0 of 500",
      "0 of 400",
      "0 of 300",
    ]);
  });

  test("leave out a push by the final score, and a bet that was taken again at other odds", () => {
    const desk = backed();
    desk.place(4, 1, 100, "bob");
    bobsDouble(desk, 4);
    desk.accept("voidBet", { betId: desk.place(1, 1, 100, "bob"), odds: 15_000, reason });
    expect(refundsAfterADraw(desk)).toEqual([]);
  });

  test("have a withdrawn runner, but not the race's winners", () => {
    const desk = deskWith(race(3, [market("outright", [2, 3.5, 4])]));
    desk.place(1, 1, 100);
    desk.place(1, 3, 300, "bob");
    desk.accept("withdrawRunner", { fixtureId: 1, participant: 3, reason });
    desk.record({ state: "final", order: [[1]] });
    expect(evidence(desk).matches[0]!.refunds).toMatchObject([{ userId: "bob", paid: 300 }]);
  });

  test("have a market that a person has graded void", () => {
    const desk = backed();
    desk.place(4, 1, 300, "bob");
    bobsDouble(desk, 4);
    desk.accept("closeGame", { gameId: 4 });
    desk.accept("settleGame", { gameId: 4, grades: ["void", "void"] });
    expect(refundsAfterADraw(desk)).toMatchObject([{ userId: "bob", bets: 2, paid: 500 }]);
  });

  test("count a void builder once", () => {
    const desk = fundedDesk(1);
    desk.place(1, 1, 100);
    const legs = [legOf(desk, [1, 1], [2, 1])];
    const builders = desk.book.multiples.priceBuilders({ legs } as never);
    const { multipleId } = desk.accept("placeMultiple", {
      actor: "bob",
      stake: 100,
      legs,
      builders,
      accept: "any",
    });
    desk.accept("voidMultiple", { multipleId, reason });
    finish(desk, 1, 1, 0);
    expect(evidence(desk).matches[0]!.refunds).toMatchObject([{ userId: "bob", bets: 1, paid: 100 }]);
  });

  test("are looked for only in the multiples from its opening to its result", () => {
    const desk = fundedDesk(2);
    const double = (game: number) =>
      place(desk, 100, [
        [game, 1],
        [4, 1],
      ]);
    double(1);
    desk.now += MINUTE;
    desk.accept("putFixture", numberedMatch(3, [RESULT]));
    double(7);
    desk.accept("closeGame", { gameId: 7 });
    desk.accept("settleGame", { gameId: 7, winner: "opt1" });
    desk.now += MINUTE;
    double(1);
    const state = stateOf.get(desk.book)!;
    const read: unknown[] = [];
    const reading = {
      *walk(rows: Iterable<unknown>) {
        read.push(...rows);
        yield;
      },
    };
    atOnce(refundsOn(state, [[state.games.get(7)!]], reading as unknown as Reading));
    expect(read).toMatchObject([{ placedAt: desk.now - MINUTE }]);
  });

  test("have what its abandonment has voided", () => {
    const desk = backed();
    desk.place(2, 1, 300);
    desk.place(1, 1, 200, "bob");
    desk.record({ state: "abandoned", score: [0, 3] });
    expect(evidence(desk).matches[0]!.refunds).toMatchObject([{ userId: "bob", paid: 200 }]);
  });

  test("have a void multiple, however the other markets have opened and ended around it", () => {
    const desk = backed();
    desk.place(3, 1, 100, "cy");
    desk.accept("closeGame", { gameId: 3 });
    desk.accept("settleGame", { gameId: 3, winner: "opt2" });
    desk.now += MINUTE;
    desk.accept("voidMultiple", { multipleId: bobsDouble(desk, 1), reason });
    desk.now += MINUTE;
    desk.accept("putFixture", numberedMatch(1, [market("total", [3, 1.3], 3.5)]));
    expect(refundsAfterADraw(desk)).toMatchObject([{ kind: "void", paid: 100, onLosers: 100 }]);
  });

  test("have a leg that was voided by its time", () => {
    const desk = backed();
    bobsDouble(desk, 1);
    desk.accept("voidBets", { gameId: 1, from: desk.now, reason });
    payAll(desk);
    expect(refundsAfterADraw(desk)).toMatchObject([{ kind: "void", paid: 200, onLosers: 200 }]);
  });

  test("leave out a multiple that was cashed out after its leg there had won", () => {
    const desk = backed();
    desk.accept("putFixture", numberedMatch(2, [], { startsAt: KICK_OFF + 200 * MINUTE }));
    const multipleId = bobsDouble(desk, 1);
    finish(desk, 1, 1, 0);
    desk.accept("cashOutMultiple", { actor: "bob", multipleId, ...ANY_PRICE });
    expect(evidence(desk).matches[0]!.refunds).toEqual([]);
  });
});

describe("reading for a review", () => {
  const failing = (error: Error) => (): never => {
    throw error;
  };
  const forgotten = failing(new ArchiveError("ARCHIVE_FORGOTTEN", 1, 0, "is forgotten"));

  test.each([
    [20_000, true],
    [20_001, false],
  ])("pauses after every 64 of %i rows, and is complete: %s", (length, isComplete) => {
    const reading = new Reading();
    const pauses = [...reading.walk(new Uint8Array(length), () => undefined)];
    expect([pauses.length, reading.isComplete]).toEqual([312, isComplete]);
  });

  test("passes over what the archive has forgotten, and says so", () => {
    for (const rows of [[1], { [Symbol.iterator]: forgotten }]) {
      const reading = new Reading();
      atOnce(reading.walk(rows, forgotten));
      expect(reading.isComplete).toBe(false);
    }
    expect(countBefore(5, (row) => row <= 3 && forgotten())).toBe(3);
  });

  test("does not hide a damaged archive", () => {
    const damaged = failing(new ArchiveError("ARCHIVE_UNAVAILABLE", 1, 0, "is damaged"));
    expect(() => new Reading().unlessForgotten(damaged)).toThrow("is damaged");
    expect(() => countBefore(5, damaged)).toThrow("is damaged");
  });
});
