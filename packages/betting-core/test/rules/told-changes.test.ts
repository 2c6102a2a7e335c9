// @module-tag feature
// One law: an entry that changes the house's figures, a balance, a bet, a fixture or a game says so in an event.
// Pages read again only when they are told, so a missing event leaves an old figure on a screen.

import { expect, test } from "vitest";
import { type Book, type BookEvent, createBook } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { CLUB, LEVEL } from "../club/club-desk.ts";
import {
  command,
  type Desk,
  FIRST_HALF,
  KICK_OFF,
  market,
  match,
  prices,
  race,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { DAY, HOUR, paced, START } from "../fixtures.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { finish, fundedDesk, place } from "../multiples/multiples-desk.ts";
import { alice } from "./edges.ts";

/** All that the law covers, by subject. */
function shownBy(book: Book): Map<string, string> {
  const shown = new Map<string, string>();
  const show = (subject: string, ...values: unknown[]) => shown.set(subject, JSON.stringify(values));
  const { house, escrow, exposure, debts } = book.totals();
  const days = book.results.ofHouse(0, Infinity).map(({ result, staked, bets }) => [result, staked, bets]);
  show("house", house, escrow, exposure, debts, days);
  for (const id of book.userIds())
    show(`balance ${id}`, book.account(id)?.balance, book.account(id)?.openStake);
  for (const { id, status, payout } of book.bets().items) show(`bet ${id}`, status, payout);
  for (let id = 1; book.multiples.get(id) !== undefined; id++)
    show(`multiple ${id}`, book.multiples.get(id)?.status);
  // A fixture's state follows from the time and from its games.
  for (const fixture of book.fixtures().items)
    show(
      `fixture ${fixture.id}`,
      { ...fixture, main: null, state: null },
      book.club.points.openedIn(fixture.id),
    );
  for (const { id, status, version, outcomes, pricesOutOfDate } of book.games().items) {
    show(`game ${id}`, status);
    show(`version ${id}`, version);
    if (status === "open" || status === "suspended")
      show(
        `odds ${id}`,
        pricesOutOfDate,
        outcomes.map(({ label, odds, staked }) => [label, odds, staked]),
      );
  }
  return shown;
}

function toldBy(book: Book, event: BookEvent): string[] {
  if (event.type === "bookChanged") return ["house"];
  if (event.type === "balanceChanged") return [`balance ${event.userId}`];
  if (event.type === "fixtureChanged") return [`fixture ${event.fixtureId}`];
  if (event.type === "oddsChanged") return [`odds ${event.gameId}`];
  if (event.type === "gameCreated") return [`game ${event.gameId}`, `odds ${event.gameId}`];
  if (event.type === "betsSettled") {
    const parts = [...book.userIds()].flatMap((id) => book.settledFor(id, [event]));
    return parts.flat().flatMap((part) => toldBy(book, part));
  }
  if ("bet" in event) return [`bet ${event.bet.id}`];
  if ("multipleId" in event) return [`multiple ${event.multipleId}`];
  return "gameId" in event && event.type.startsWith("game") ? [`game ${event.gameId}`] : [];
}

/** Returns a function that lists the subjects which have changed since its last call, and are in none of the events. */
function watch(book: Book): (events: readonly BookEvent[]) => string[] {
  let shown = shownBy(book);
  return (events) => {
    const [before, told] = [shown, events.flatMap((event) => toldBy(book, event))];
    for (const event of events) if ("version" in event) told.push(`version ${event.gameId}`);
    shown = shownBy(book);
    // The odds of a game that opens again have nothing to be compared with.
    const isNews = (subject: string) => before.has(subject) || !subject.startsWith("odds");
    return [...shown.keys()].filter(
      (each) => isNews(each) && shown.get(each) !== before.get(each) && !told.includes(each),
    );
  };
}

const AT_ANY_PRICE = { ...alice, price: 1, accept: "any" };
const double = (desk: Desk) =>
  place(desk, 100, [
    [1, 1],
    [4, 1],
  ]);

const LIVES: Record<string, (desk: Desk) => void> = {
  "two questions"(desk) {
    desk.accept("addBankroll", { amount: 1, reason });
    for (const gameId of [1, 2]) {
      desk.accept("createGame", {
        question: "Rain?",
        category: "real",
        outcomes: ["Yes", "No"],
        pricing: {},
      });
      desk.place(gameId, 1, 100);
      desk.accept("closeGame", { gameId });
    }
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason });
    desk.accept("voidGame", { gameId: 2, reason });
  },
  "a match before its start"(desk) {
    desk.accept("putFixture", match([RESULT]));
    desk.accept("cashOut", { ...AT_ANY_PRICE, betId: desk.place(1, 1, 100) });
    desk.accept("setPrices", { gameId: 1, odds: prices(2.1, 3.4, 3.8) });
    desk.accept("renameFixture", { fixtureId: 1, participants: ["Arsenal FC", "Chelsea FC"], reason });
    desk.accept("setControl", { fixtureId: 1, by: "hand" });
    for (const to of ["suspended", "open"]) desk.accept("changeFixture", { fixtureId: 1, to });
  },
  "a match in play, whose feed falls silent"(desk) {
    desk.accept("putFixture", match([RESULT], { inPlay: true }));
    desk.kickOff();
    desk.accept("setLive", firstHalf([1, 0], { validMs: 60_000 }));
    desk.accept("changeFixture", { fixtureId: 1, to: "open", keepPrices: true });
    desk.tick(KICK_OFF + HOUR);
  },
  "a result that ticks pay, and that lacks its half-time score"(desk) {
    paced(desk.book, 0, 1);
    desk.accept("putFixture", match([RESULT, FIRST_HALF]));
    for (const game of [1, 1, 2]) desk.place(game, 1, 100);
    desk.record({ state: "final", score: [1, 0], partial: true });
    for (const days of [0, 0, 7, 7]) desk.tick(KICK_OFF + days * DAY);
  },
  "a start that is corrected twice"(desk) {
    desk.accept("putFixture", match([RESULT]));
    desk.place(1, 1, 100);
    finish(desk, 1, 1, 0);
    for (const startsAt of [START, START + 1]) desk.accept("recordStart", { fixtureId: 1, startsAt });
  },
  "a race with a non-runner"(desk) {
    desk.accept("putFixture", race(3, [market("outright", [2, 3, 4])]));
    desk.place(1, 3, 100);
    desk.accept("withdrawRunner", { fixtureId: 1, participant: 3, reason });
  },
  "a multiple"(desk) {
    const multipleId = double(fundedDesk(2, desk));
    desk.accept("cashOutMultiple", { ...AT_ANY_PRICE, multipleId });
    desk.accept("voidMultipleSale", { multipleId, reason });
    double(desk);
    for (const fixtureId of [1, 2]) finish(desk, fixtureId, 1, 0);
    desk.accept("voidBets", { gameId: 1, from: START, reason });
  },
  "a club"(desk) {
    desk.accept("setRules", { ...CLUB, allowance: { amount: LEVEL, everyDays: 7 }, points: {}, reason });
    desk.accept("putFixture", match([RESULT]));
    desk.accept("openRound", { round: 1, offers: [{ fixtureId: 1, market: "1x2" }] });
    desk.place(1, 1, 100);
    finish(desk, 1, 0, 1);
    desk.accept("claimAllowance", alice);
    desk.accept("startSeason", { season: 2 });
    paced(desk.book, 0, 1);
    finish(desk, 1, 1, 0);
    desk.tick(desk.now);
  },
};

test.each(Object.entries(LIVES))("every change is told in the life of %s", (_, live) => {
  const desk = new ArchivingDesk();
  const untoldBy = watch(desk.book);
  const untold: string[] = [];
  desk.onEntry = ({ type }, { events }) => untold.push(...untoldBy(events).map((each) => `${type}: ${each}`));
  live(desk);
  expect(untold).toEqual([]);
});

test("the opening of a book is told", () => {
  const book = createBook();
  const untoldBy = watch(book);
  const opening = command("openBook", { openingBankroll: 1, welcomeBalance: 0, refuseUnsafePricing: false });
  const { events } = book.apply(opening, entryAfter(book, START));
  expect([book.totals().house, untoldBy(events)]).toEqual([1, []]);
});
