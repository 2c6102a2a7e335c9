// @module-tag feature
// Which matches the outline of the offer lists, and in what order.

import { expect, test } from "vitest";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { type Desk, deskWith, KICK_OFF, match, reason, RESULT, TOTAL } from "./desk.ts";
import { firstHalf, inPlay } from "./live-desk.ts";

const ROW = { id: 1, startsAt: KICK_OFF };
const HALF_TIME = { state: "halfTime", halfTime: [0, 0] } as const;
const FINAL = { state: "final", score: [1, 0] } as const;

const rows = ({ book }: Desk, resultsFrom = 0) =>
  book.offer({ resultsFrom }).competitions.flatMap(({ fixtures }) => fixtures);

test("a match is listed while one of its markets is open or suspended", () => {
  const desk = deskWith(match([RESULT, TOTAL]));
  desk.accept("voidGame", { gameId: 1, reason });
  expect(rows(desk)).toEqual([ROW]);
  desk.accept("changeFixture", { fixtureId: 1, to: "suspended" });
  expect(rows(desk)).toEqual([ROW]);
  desk.accept("voidGame", { gameId: 2, reason });
  expect(rows(desk)).toEqual([]);
});

test("a live score gives a match its stage", () => {
  const desk = inPlay([RESULT]);
  expect(rows(desk)).toEqual([{ ...ROW, inPlay: true }]);
  desk.accept("setLive", firstHalf([0, 0]));
  expect(rows(desk)).toEqual([{ ...ROW, stage: "live" }]);
  desk.accept("setLive", firstHalf([0, 0], { phase: "ended" }));
  expect(rows(desk)).toEqual([{ ...ROW, stage: "over" }]);
});

test("a match that is not offered in play leaves at half-time, even before its provisional start", () => {
  const desk = deskWith(match([RESULT], { provisional: true, startsAt: KICK_OFF + 9 * DAY }));
  desk.accept("setLive", firstHalf([0, 0]));
  desk.record(HALF_TIME);
  desk.accept("setLive", { fixtureId: 1 });
  expect(rows(desk)).toEqual([]);
});

test("matches of all stages come by their start, and results only from the time asked for", () => {
  const desk = deskWith();
  for (const id of [1, 2, 3, 4])
    desk.accept("putFixture", numberedMatch(id, [RESULT], { inPlay: true, startsAt: KICK_OFF + id }));
  desk.tick(KICK_OFF + HOUR);
  for (const fixtureId of [1, 4]) desk.record(FINAL, { fixtureId });
  desk.record(HALF_TIME, { fixtureId: 2 });
  expect(rows(desk, KICK_OFF + 1).map(({ stage }) => stage)).toEqual(["over", "live", undefined, "over"]);
  expect(rows(desk, KICK_OFF + 2).map(({ id }) => id)).toEqual([2, 3, 4]);
});

test("competitions come by their name", () => {
  const desk = deskWith();
  for (const [at, competition] of ["League", "Cup", "Trophy"].entries())
    desk.accept("putFixture", numberedMatch(at, [RESULT], { competition }));
  expect(desk.book.offer().competitions.map(({ name }) => name)).toEqual(["Cup", "League", "Trophy"]);
});

test("a result leaves once its markets are forgotten", () => {
  const desk = new ArchivingDesk();
  desk.policy = { rows: 2 };
  desk.accept("putFixture", match([RESULT, TOTAL]));
  desk.place(1, 1, 100);
  desk.record(FINAL);
  for (let count = 0; count < 8; count++) desk.accept("deposit", { actor: "bob", amount: 1 });
  desk.age(35);
  desk.age(800);
  expect(rows(desk)).toEqual([{ ...ROW, stage: "over" }]);
  desk.accept("forgetArchive", { before: desk.now - 400 * DAY, reason });
  expect(rows(desk)).toEqual([]);
});
