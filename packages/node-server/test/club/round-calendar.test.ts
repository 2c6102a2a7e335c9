// How rounds follow from a calendar of matches. Times are days since 1970, and day 4 is a Monday.
import type { Book } from "@quorumbook/betting-core";
import { NO_ROUND } from "@quorumbook/betting-core/internal";
import { expect, it } from "vitest";
import { currentRound, roundNumberOf, roundsOf } from "../../src/features/club/rounds.ts";
import { opensAtOf, roundsToOpen } from "../../src/features/points/open-rounds.ts";
import { DAY_MS } from "../../src/features/profit-by-day/days.ts";

interface Match {
  readonly day: number;
  readonly round?: string | undefined;
  readonly competition?: string;
  readonly state?: string;
  readonly resultsIn?: number;
  readonly opened?: { readonly season: number; readonly round: number };
  readonly settledOn?: number;
  readonly isBeingPaid?: boolean;
  readonly isCalledOff?: boolean;
}

/** The matches get the ids 1, 2, …, and are listed backwards. @param seasons the days on which they began */
function bookOf(calendar: readonly Match[], seasons = [0], points: object = {}): Book {
  const matches = calendar
    .map(({ competition = "League", ...match }, at) => ({
      id: at + 1,
      round: "1",
      state: "scheduled",
      competition,
      competitionKey: competition,
      startsAt: match.day * DAY_MS,
      ...match,
    }))
    .toReversed();
  const timeOf = (day?: number) => day && day * DAY_MS;
  const club = {
    seasons: () =>
      seasons.map((day, at) => ({
        number: at + 1,
        startedAt: timeOf(day),
        endedAt: timeOf(seasons[at + 1]) ?? null,
      })),
    matches: () => matches,
    calendarStamp: () => 0,
    beingPaid: () => new Set(matches.filter((match) => match.isBeingPaid).map(({ id }) => id)),
    hasResults: (season: number, id: number) => calendar[id - 1]?.resultsIn === season,
    points: {
      gameOf: () => ({ openDays: 3 }),
      openedIn: (id: number) => calendar[id - 1]?.opened,
      unopened: (now: number) =>
        matches.filter(({ startsAt, opened }) => startsAt > now && !opened).map(({ id }) => id),
      offerOf: (id: number) => id,
      ...points,
    },
  };
  const fixture = (id: number) => ({ main: { settledAt: timeOf(calendar[id - 1]?.settledOn) } });
  return { club, fixture, rules: () => ({}) } as unknown as Book;
}

const on = (...days: number[]): Match[] => days.map((day) => ({ day }));
const idsOf = (book: Book, season?: number) => roundsOf(book, 0, season).map(({ fixtureIds }) => fixtureIds);

it("a round is known by its number, else by its name, else by its week", () => {
  const names = ["Matchday 3", "3. Round", "Round of 16", "ROUND OF 16", undefined, undefined, undefined];
  expect(roundsOf(bookOf(names.map((round, at) => ({ round, day: 5 + at }))), 0)).toMatchObject([
    { fixtureIds: [1, 2], competition: "League", name: "Matchday 3", number: 3 },
    { fixtureIds: [3, 4], name: "Round of 16", number: null },
    { fixtureIds: [5, 6], competition: null, name: null, week: "1970-01-05" },
    { fixtureIds: [7], week: "1970-01-12" },
  ]);
});

it("rounds with other names are other rounds", () => {
  expect(
    idsOf(
      bookOf([
        { day: 5, round: "Semi-final" },
        { day: 6, round: "Final" },
      ]),
    ),
  ).toEqual([[1], [2]]);
});

it("matches are ordered by start and id, and rounds by their middle matches", () => {
  const book = bookOf([{ day: 7, round: "2" }, ...on(9, 9, 5)]);
  expect(idsOf(book)).toEqual([[1], [4, 2, 3]]);
});

it.each<[Match[], number[]]>([
  [on(5, 5, 12), [12]],
  [on(5, 5, 13), [5]],
  [on(5, 5, 5, 20, 20), [20]],
  [[{ day: 5 }, { day: 6, state: "postponed" }], [5]],
  [[{ day: 6, state: "postponed" }], []],
])("a round of %j waits until day %j", (matches, days) => {
  expect(roundsOf(bookOf(matches), 0).map(({ lastStartsAt }) => lastStartsAt / DAY_MS)).toEqual(days);
});

const OVER = { day: 6, state: "over" };

it.each<[Match[], string]>([
  [on(6, 7), "coming"],
  [on(5, 7), "running"],
  [[{ day: 6, state: "playing" }], "running"],
  [[OVER, { day: 7 }], "running"],
  [[{ ...OVER, isBeingPaid: true }], "running"],
  [[OVER], "over"],
])("on day 5, a round of %j is %s, and it is over with its season", (matches, state) => {
  const states = [[0], [0, 10]].map((seasons) => roundsOf(bookOf(matches, seasons), 5 * DAY_MS, 1)[0]?.state);
  expect(states).toEqual([state, "over"]);
});

const opened = { season: 1, round: 7 };

it.each<[Match, number[]]>([
  [{ day: 9 }, [1]],
  [{ day: 10 }, [2]],
  [{ day: 11, state: "over" }, [2]],
  [{ day: 9, resultsIn: 2 }, [1, 2]],
  [{ day: 11, opened }, [1, 2]],
  [{ day: 11, opened, state: "over" }, [1]],
  [{ day: 11, resultsIn: 1, state: "over", settledOn: 10 }, [1]],
  [{ day: 10, resultsIn: 1 }, [2]],
  [{ day: 10, resultsIn: 1, settledOn: 11 }, [2]],
])("if season 2 begins on day 10, the match %j makes a round in the seasons %j", (match, seasons) => {
  expect([1, 2, 3].filter((season) => idsOf(bookOf([match], [0, 10]), season).length > 0)).toEqual(seasons);
});

it("a season that ends amid a round keeps the earlier matches, and those with a sold bet", () => {
  expect(idsOf(bookOf([...on(9, 10), { day: 11, resultsIn: 1 }], [0, 10]), 1)).toEqual([[1, 3]]);
});

it("a match stays in the round in which it was opened, but only for that season", () => {
  const matches = [
    { day: 11, opened },
    { day: 12, opened: { season: 1, round: 8 } },
  ];
  expect(roundNumberOf(roundsOf(bookOf(matches), 0)[0]!)).toBe(7);
  expect([idsOf(bookOf(matches)), idsOf(bookOf(matches, [0, 10]))]).toEqual([[[1], [2]], [[1, 2]]]);
});

it.each([
  ["over* over* playing scheduled*", 2],
  ["playing playing over scheduled", 2],
  ["over scheduled scheduled", 2],
  ["over over over", 3],
])("of the rounds %s, where a star has results, the table opens on round %i", (states, number) => {
  const book = bookOf(
    states.split(" ").flatMap((state, at) => {
      const match = { day: 5 + at, round: String(at + 1), state: state.replace("*", "") };
      return [match, { ...match, ...(state.endsWith("*") && { resultsIn: 1 }) }];
    }),
  );
  expect(currentRound(book, roundsOf(book, 0))?.number).toBe(number);
});

it("a match that is called off in advance does not start its round, but an early result does", () => {
  const stateWith = (isCalledOff: boolean) =>
    roundsOf(bookOf([{ day: 5, state: "over", isCalledOff }, { day: 6 }]), 0)[0]?.state;
  expect([true, false].map(stateWith)).toEqual(["coming", "running"]);
});

it("a round opens three days ahead, or earlier with its season or its competition's round before", () => {
  const book = bookOf(
    [{ day: 10 }, { day: 11, round: "2" }, { day: 20, competition: "Cup" }, { day: 30, round: "3" }],
    [2],
  );
  const rounds = roundsOf(book, 0);
  expect(rounds.map((round) => opensAtOf(book, rounds, round) / DAY_MS)).toEqual([2, 8, 2, 11]);
});

it("a match that was brought forward opens before its round, and none opens once it has begun", () => {
  const book = bookOf([{ day: 20 }, ...[10, 30, 30].map((day) => ({ day, round: "2" }))]);
  const offersOn = (day: number) => roundsToOpen(book, day * DAY_MS).map(({ offers }) => offers);
  expect([6, 7, 20].map(offersOn)).toEqual([[[1]], [[1], [2]], [[3, 4]]]);
});

it("a question opens at once and in no round, if the club plays for points", () => {
  const points = { unopened: () => [9] };
  expect(roundsToOpen(bookOf([], [0], points), 0)).toMatchObject([{ round: NO_ROUND, offers: [9] }]);
  expect(roundsToOpen(bookOf([], [0], { ...points, gameOf: () => undefined }), 0)).toEqual([]);
});

it("gives a later match the key of the open round that it names, after the round's own key has changed", () => {
  const opened = { season: 1, round: 77 };
  const book = bookOf([{ day: 5, opened }, { day: 6, opened }, { day: 7 }, { day: 14, round: "2" }]);
  expect(idsOf(book)).toEqual([[1, 2, 3], [4]]);
  expect(roundNumberOf(roundsOf(book, 0)[0]!)).toBe(77);
});

it("leaves a round split if both of its parts are open", () => {
  const own = { season: 1, round: roundNumberOf(roundsOf(bookOf(on(5)), 0)[0]!) };
  const book = bookOf([{ day: 5, opened: { season: 1, round: 77 } }, { day: 6, opened: own }, { day: 7 }]);
  expect(idsOf(book)).toEqual([[1], [2, 3]]);
});

it("does not merge two rounds because the one open match of the first now names the second", () => {
  const opened = { season: 1, round: roundNumberOf(roundsOf(bookOf(on(5)), 0)[0]!) };
  const book = bookOf([{ day: 5, round: "2", opened }, { day: 6 }, { day: 13, round: "2" }]);
  expect(idsOf(book)).toEqual([[1, 2], [3]]);
});
