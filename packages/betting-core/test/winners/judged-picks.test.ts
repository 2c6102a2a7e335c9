// Which picks have a closing price, and how they are listed and counted. See `fundedDesk` for the games.

import { describe, expect, test } from "vitest";
import { atOnce } from "../../src/features/positions/steps.ts";
import { stepCounter } from "../../src/features/winners/survey.ts";
import { internals } from "../../src/invariants.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  type Desk,
  deskWith,
  KICK_OFF,
  market,
  match,
  prices,
  race,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { finish, fundedDesk, place } from "../multiples/multiples-desk.ts";

const open = () => fundedDesk(3, new ArchivingDesk());
const seen = ({ book, now }: Desk, from = START) => atOnce(book.winners.customer(ALICE, from, now))!;
const closing = (desk: Desk) => seen(desk).picks.map(({ closingOdds }) => closingOdds);
const double = (desk: Desk, game = 4) =>
  place(desk, 100, [
    [1, 1],
    [game, 1],
  ]);

describe("a closing price", () => {
  function question(more = {}): Desk {
    const desk = deskWith();
    const pricing = { odds: prices(1.9, 1.9) };
    desk.accept("createGame", {
      question: "Rain?",
      category: "real",
      outcomes: ["Yes", "No"],
      pricing,
      ...more,
    });
    desk.place(1, 1, 100);
    return desk;
  }

  test("comes when a question closes or starts, and not when it is suspended", () => {
    const [desk, dated] = [question(), question({ startsAt: KICK_OFF })];
    desk.accept("suspendGame", { gameId: 1 });
    expect([closing(desk), closing(dated)]).toEqual([[null], [null]]);
    desk.accept("closeGame", { gameId: 1 });
    dated.now = KICK_OFF;
    expect([closing(desk), closing(dated)]).toEqual([[19_000], [19_000]]);
  });

  test.each([
    [START, null],
    [KICK_OFF - 1, null],
    [KICK_OFF, 20_000],
  ])("after a non-runner at %i is %s", (at, odds) => {
    const desk = deskWith(race(3, [market("outright", [2, 3, 4])]));
    desk.place(1, 1, 100);
    desk.now = at;
    desk.accept("withdrawRunner", { fixtureId: 1, participant: 3, reason });
    desk.now = KICK_OFF;
    expect(seen(desk).picks).toMatchObject([{ closingOdds: odds, beforeMove: false }]);
  });

  test("does not exist for corrected odds, a void multiple or a void leg", () => {
    const desk = open();
    double(desk, 7);
    desk.accept("voidMultiple", { multipleId: double(desk), reason });
    desk.accept("voidBet", { betId: desk.place(1, 1, 100), odds: 15_000, reason });
    desk.accept("voidGame", { gameId: 7, reason });
    desk.tick(KICK_OFF);
    expect(closing(desk)).toEqual([null, null, null, null, 20_000, null]);
  });
});

test("a bet comes before a goal only in play, which a score begins early, and only until the goal is reported", () => {
  const desk = deskWith(match([RESULT], { inPlay: true, delayMs: 0 }));
  desk.place(1, 1, 100);
  for (const [goals, afterMs] of [
    [1, 1],
    [1, 600_000],
    [2, 1],
  ] as const) {
    desk.now += afterMs;
    desk.accept("setLive", firstHalf([goals, 0]));
    desk.now++;
    desk.accept("changeFixture", { fixtureId: 1, to: "open", keepPrices: true });
    desk.answer("placeBet", desk.slip(1, 1, 100));
    desk.tick(desk.now + 5_000);
  }
  expect(seen(desk).picks.filter(({ beforeGoal }) => beforeGoal)).toMatchObject([{ id: 3 }]);
});

test("picks are listed newest first, with a single before a multiple of its millisecond", () => {
  const desk = open();
  desk.place(1, 1, 100);
  double(desk);
  desk.now++;
  double(desk);
  const listed = (from: number) => seen(desk, from).picks.map(({ kind, id }) => `${kind} ${id}`);
  expect(listed(START)).toEqual(["leg 2", "leg 2", "single 1", "leg 1", "leg 1"]);
  expect([listed(START + 1), seen(desk).customer.profit]).toEqual([["leg 2", "leg 2"], 0]);
});

test("a customer needs an account, and has their terms, all markets of a match, and one early move in it", () => {
  const desk = open();
  expect(seen(desk)).toBeUndefined();
  for (const game of [1, 1, 2, 4, 4, 7, 7]) desk.place(game, 1, 100);
  desk.accept("setPrices", { gameId: 1, odds: prices(1.5, 3, 3) });
  desk.accept("setTerms", { userId: "alice", stakeMax: 500, reason });
  expect(seen(desk).customer).toMatchObject({
    picks: 7,
    matches: 3,
    beforeMove: 1,
    together: [],
    terms: { stakeMax: 500 },
  });
});

test.each([
  [31, ["crowd", "bob"]],
  [32, ["crowd"]],
])("with %i picks between hers and Bob's, Alice bets together with %j", (between, others) => {
  const desk = open();
  const users = ["alice", ...Array.from({ length: between }, () => "crowd"), "bob"];
  for (const game of [1, 4, 7]) for (const user of users) desk.place(game, 1, 10, user);
  expect(seen(desk).customer.together.map(({ userId }) => userId)).toEqual(others);
});

test("a ranking has 50 people, and among equals the one with the newest bet comes first", () => {
  const desk = open();
  const users = Array.from({ length: 51 }, (_, at) => `m${at}`);
  for (const user of users) desk.place(1, 1, 10, user);
  finish(desk, 1, 1, 0);
  const { items } = atOnce(desk.book.winners.ranking("profit", START));
  expect(items.map(({ userId }) => userId)).toEqual(users.slice(1).toReversed());
});

test("a period has the archived bets of its first millisecond, and no forgotten multiple", () => {
  const desk = open();
  double(desk);
  desk.place(1, 1, 100);
  for (const fixtureId of [1, 2]) finish(desk, fixtureId, 1, 0);
  desk.policy = { rows: 3, ageMs: 0 };
  desk.storeNext();
  expect([desk.book.archive.segments, seen(desk).picks.length]).toMatchObject([[{ at: START, bets: 1 }], 3]);
  desk.policy = { rows: 1, ageMs: 0 };
  desk.age(1);
  desk.age(40);
  desk.now += 800 * DAY;
  desk.accept("forgetArchive", { before: START + 400 * DAY, reason });
  expect(seen(desk).picks).toEqual([]);
});

describe("a read", () => {
  test("of one bet pauses only after its winner", () => {
    const desk = open();
    desk.place(1, 1, 100);
    finish(desk, 1, 1, 0);
    expect([...desk.book.winners.ranking("profit", START)]).toHaveLength(1);
  });

  test("pauses after it has compared 16 picks with their neighbours", () => {
    const desk = open();
    for (let bet = 0; bet < 16; bet++) desk.place(1, 1, 10);
    expect([...desk.book.winners.customer(ALICE, START)]).toHaveLength(1);
  });

  test("pauses after a block of the archive", () => {
    const state = internals(open().book);
    const isStepFull = stepCounter(state);
    state.files.reads++;
    expect([isStepFull(1), isStepFull(1)]).toEqual([true, false]);
  });
});
