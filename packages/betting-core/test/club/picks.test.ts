// Which picks the members of a club see of each other.

import { expect, test } from "vitest";
import { type ShownPick, unixMillis, userId } from "../../src/index.ts";
import { type Desk, KICK_OFF, prices, reason } from "../contract/desk.ts";
import { HOUR } from "../fixtures.ts";
import { finish, MARKETS, numberedMatch, place } from "../multiples/multiples-desk.ts";
import { restored } from "../rules/edges.ts";
import { clubDesk } from "./club-desk.ts";

const ALICE = userId("alice");
const texts = (picks: readonly ShownPick[]) =>
  picks.map((pick) => `${pick.userId} ${pick.gameId}.${pick.position}`);
const open = () => clubDesk({ showPicks: true });

/** What the match's page shows, which must also be what Alice's page shows of that match. */
function shown({ book, now }: Pick<Desk, "book" | "now">, fixtureId = 1, at = now): string[] {
  const picks = book.club.picksOn(fixtureId, unixMillis(at));
  const own = book.club.picksOf(ALICE, unixMillis(at)).filter((pick) => pick.fixtureId === fixtureId);
  expect(texts(own).toSorted()).toEqual(texts(picks.filter((pick) => pick.userId === ALICE)).toSorted());
  return texts(picks);
}

test("a pick is shown from the millisecond of the start, with its stake and later its result", () => {
  const desk = open();
  desk.place(1, 1, 100);
  desk.place(2, 2, 200, "bob");
  expect([shown(desk, 1, KICK_OFF - 1), shown(desk, 1, KICK_OFF)]).toEqual([[], ["alice 1.0", "bob 2.1"]]);
  finish(desk, 1, 1, 0);
  expect(desk.book.club.picksOn(1, unixMillis(0))[0]).toEqual({
    userId: "alice",
    fixtureId: 1,
    gameId: 1,
    position: 0,
    label: desk.bet(1).label,
    odds: 20_000,
    grade: "won",
    single: { stake: 100, payout: 200, status: "won" },
  });
  expect(shown(desk, 99)).toEqual([]);
});

test("a market that closes early shows nothing before the match begins, and a score begins it", () => {
  const desk = open();
  desk.place(1, 1, 100);
  desk.accept("closeGame", { gameId: 1 });
  expect(shown(desk)).toEqual([]);
  desk.accept("setLive", { fixtureId: 1, live: { phase: "firstHalf", minute: 1, score: [0, 0] } });
  expect(shown(desk)).toEqual(["alice 1.0"]);
});

test("a provisional start shows nothing when it passes, until a result comes", () => {
  const desk = open();
  const startsAt = KICK_OFF + 72 * HOUR;
  desk.accept("putFixture", numberedMatch(4, MARKETS, { startsAt, provisional: true }));
  desk.place(10, 1, 100);
  desk.now = startsAt + HOUR;
  expect(shown(desk, 4)).toEqual([]);
  finish(desk, 4, 1, 0);
  expect(shown(desk, 4)).toEqual(["alice 10.0"]);
});

test("a market in play shows nothing while it is open or suspended", () => {
  const desk = open();
  desk.accept("putFixture", numberedMatch(4, MARKETS, { inPlay: true }));
  desk.place(10, 1, 100);
  desk.now = KICK_OFF + 1;
  expect(shown(desk, 4)).toEqual([]);
  desk.accept("suspendGame", { gameId: 10 });
  expect(shown(desk, 4)).toEqual([]);
  desk.accept("closeGame", { gameId: 10 });
  expect(shown(desk, 4)).toEqual(["alice 10.0"]);
});

test.each(["postponed", "abandoned"])("a match that is %s shows nothing", (state) => {
  const desk = open();
  desk.place(1, 1, 100);
  desk.record({ state });
  expect(shown(desk)).toEqual([]);
});

test("a multiple shows the legs that have begun, and none of its money", () => {
  const desk = open();
  desk.accept("putFixture", numberedMatch(4, MARKETS, { startsAt: KICK_OFF + HOUR }));
  place(desk, 100, [
    [1, 1],
    [10, 2],
  ]);
  desk.accept("voidMultiple", {
    multipleId: place(desk, 100, [
      [1, 2],
      [10, 2],
    ]),
    reason,
  });
  finish(desk, 1, 0, 1);
  expect([shown(desk), shown(desk, 4)]).toEqual([["alice 1.0"], []]);
  const [leg] = desk.book.club.picksOf(ALICE, desk.book.at);
  expect([leg?.odds, leg?.grade, leg?.single]).toEqual([20_000, "lost", undefined]);
  expect(texts(desk.book.club.picksOf(ALICE, unixMillis(KICK_OFF + HOUR)))).toEqual([
    "alice 10.1",
    "alice 1.0",
  ]);
});

test("bets from before the rule stay private, also at corrected odds and after a snapshot", async () => {
  const desk = clubDesk();
  const bets = (outcome: number) => [
    desk.place(1, outcome, 100),
    place(desk, 100, [
      [1, outcome],
      [4, 1],
    ]),
  ];
  bets(1);
  expect([desk.book.club.showsPicks, shown(desk, 1, KICK_OFF)]).toEqual([false, []]);
  desk.accept("setRules", { showPicks: true, reason });
  bets(2);
  desk.accept("setRules", { stakeMin: 1, reason });
  for (const betId of [1, 2]) desk.accept("voidBet", { betId, odds: prices(1.5)[0]!, reason });
  expect(shown({ book: await restored(desk), now: KICK_OFF })).toEqual(["alice 1.1", "alice 1.1"]);
  for (const showPicks of [false, true]) desk.accept("setRules", { showPicks, reason });
  expect([desk.book.club.showsPicks, shown(desk, 1, KICK_OFF)]).toEqual([true, []]);
});

test("a book with real money shows no pick, whatever its rule says", () => {
  const desk = open();
  desk.place(1, 1, 100);
  desk.accept("setRules", { payments: "self", reason });
  expect(shown(desk, 1, KICK_OFF)).toEqual([]);
  desk.accept("deposit", { actor: "alice", amount: 1 });
  desk.accept("setRules", { payments: "none", reason });
  expect(desk.book.club.showsPicks).toBe(false);
  const other = open();
  other.place(1, 1, 100);
  other.accept("enterPayment", { userId: "alice", kind: "deposit", amount: 1, reference: "Cash" });
  expect(other.book.club.showsPicks).toBe(false);
});

test("a match shows its newest 200 singles, also from the archive", () => {
  const desk = open();
  for (let bet = 0; bet < 201; bet++) desk.place(bet < 199 ? 1 : 2, 1, 10);
  finish(desk, 1, 1, 0);
  desk.age(60);
  expect(desk.book.club.picksOn(1, desk.book.at)).toHaveLength(200);
});

test("a member has a bet on the matches of their open singles and legs", () => {
  const desk = open();
  const { club } = desk.book;
  desk.place(2, 1, 100);
  place(desk, 100, [
    [4, 1],
    [7, 1],
  ]);
  for (let bet = 0; bet < 200; bet++) desk.place(4, 1, 10);
  expect([...club.openMatchesOf(ALICE)].toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
  finish(desk, 2, 1, 0);
  expect([
    club.hasBetOn(ALICE, [2]),
    club.hasBetOn(ALICE, [2, 3]),
    club.hasBetOn(userId("bob"), [1]),
  ]).toEqual([false, true, false]);
});
