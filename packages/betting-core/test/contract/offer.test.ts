// @module-tag long
// The outline of the offer, and the indexes behind the lists.

import { deepStrictEqual } from "node:assert/strict";
import { expect, it } from "vitest";
import { type Book, type FixtureView, type Page, restoreBook, unixMillis, userId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { HOUR } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Desk, deskWith, KICK_OFF, match, RESULT, TOTAL } from "./desk.ts";
import { RandomLife } from "./random-life.ts";

const idsOf = ({ items }: Page<{ id: number }>) => items.map(({ id }) => id);
const outlined = (book: Book, query = {}) =>
  book.offer(query).competitions.flatMap(({ fixtures }) => fixtures.map(({ id }) => id));

it("a page of the outline has the 500 earliest matches, and counts the others by competition", () => {
  const desk = new Desk();
  const put = (n: number, startsAt: number) =>
    desk.accept(
      "putFixture",
      match([RESULT], { ref: `m${n}`, competition: n % 2 ? "Cup" : "League", startsAt }),
    );
  for (let n = 1; n <= 503; n++) put(n, KICK_OFF + Math.floor(n / 3) * HOUR);
  const first = desk.book.offer();
  expect(first.competitions.map(({ name, fixtures, later }) => [name, fixtures.length, later])).toEqual([
    ["Cup", 250, 2],
    ["League", 250, 1],
  ]);
  expect(first.next).toEqual({ id: 501, startsAt: KICK_OFF + 167 * HOUR });

  // The match at which the next page begins is moved, and the others are still found.
  put(501, KICK_OFF + 900 * HOUR);
  expect(outlined(desk.book, { from: first.next })).toEqual([503, 501, 502]);
  expect(desk.book.offer({ from: first.next! }).next).toBeNull();
});

it("a page of the outline ends after 10 000 matches, even if none of them is on offer", () => {
  const desk = new ArchivingDesk();
  for (let n = 1; n <= 10_001; n++) desk.accept("putFixture", match([], { ref: `m${n}` }));
  expect(desk.book.offer().next).toEqual({ id: 10_001, startsAt: KICK_OFF });
});

it("a result is outlined only for those who ask for results since its start", () => {
  const desk = deskWith(match([RESULT], { inPlay: true }));
  const rows = (query = {}) => desk.book.offer(query).competitions.flatMap(({ fixtures }) => fixtures);
  expect(rows()).toEqual([{ id: 1, startsAt: KICK_OFF, inPlay: true }]);
  desk.record({ state: "final", score: [1, 0] });
  expect(rows()).toEqual([]);
  expect(rows({ resultsFrom: KICK_OFF })).toEqual([{ id: 1, startsAt: KICK_OFF, stage: "over" }]);
  expect(rows({ resultsFrom: KICK_OFF + 1 })).toEqual([]);
});

it("the latest fixtures come first on request, within the span and page by page", () => {
  const desk = new Desk();
  for (const [n, hour] of [0, 1, 1, 1, 2].entries())
    desk.accept("putFixture", match([], { ref: `m${n}`, startsAt: KICK_OFF + hour * HOUR }));
  const span = { from: unixMillis(KICK_OFF + HOUR), to: unixMillis(KICK_OFF + 2 * HOUR) };
  const query = { ...span, latestFirst: true, limit: 2 };
  const first = desk.book.fixtures(query);
  expect([idsOf(first), first.nextCursor]).toEqual([[4, 3], 3]);
  expect(desk.book.fixtures({ ...query, cursor: 3 })).toMatchObject({ items: [{ id: 2 }], nextCursor: null });
});

it("a table is ranked again after a result, and not after a bet", () => {
  const desk = deskWith(match([RESULT]));
  desk.place(1, 1, 100);
  const before = desk.book.results.table();
  desk.place(1, 2, 100, "bob");
  expect(desk.book.results.table()).toBe(before);
  desk.record({ state: "final", score: [1, 0] });
  expect(desk.book.results.standing(userId("bob"))).toMatchObject({ rank: 2, result: -100 });
  expect(desk.book.results.standing(userId("carol"))).toBeUndefined();
});

function isListed(book: Book, { state, live, inPlay, gameIds }: FixtureView): boolean {
  if (state === "abandoned" || state === "postponed") return false;
  const takesBets = gameIds.some((id) => ["open", "suspended"].includes(book.game(id)!.status));
  return state === "final" || live !== undefined || (takesBets && (inPlay || state === "scheduled"));
}

it("every indexed list has what a walk over all rows finds, also after a restore", {
  timeout: PATIENCE_MS,
}, async () => {
  const limit = 200;
  const met = new Set<string>();
  for (let seed = 1; seed <= budget(40, 1000, 3); seed++) {
    const desk = new Desk();
    const { book } = desk;
    const outcomes = ["Yes", "No"];
    desk.accept("createGame", { question: "Snow?", category: "real", outcomes, pricing: TOTAL.pricing });
    for (const command of new RandomLife(desk, seed, { everything: true, force: false }).commands(3)) {
      desk.apply(command);
      if (command.type === "placeBet") continue;
      const all = book.fixtures({ limit }).items;
      for (const state of ["scheduled", "halfTime", "final", "abandoned", "postponed"] as const) {
        const walked = all.filter((one) => one.state === state).map(({ id }) => id);
        deepStrictEqual(idsOf(book.fixtures({ state, limit })), walked, `seed ${seed}`);
        deepStrictEqual(idsOf(book.fixtures({ state, limit, latestFirst: true })), walked.toReversed());
        if (walked.length > 0) met.add(state);
      }
      const listed = all.filter((one) => isListed(book, one)).map(({ id }) => id);
      deepStrictEqual(new Set(outlined(book, { resultsFrom: 0 })), new Set(listed), `seed ${seed}`);
    }
    const restored = await restoreBook(book.snapshot().encode());
    expect(restored.offer({ resultsFrom: 0 })).toEqual(book.offer({ resultsFrom: 0 }));
    const standalone = book
      .games({ limit })
      .items.filter((game) => !game.fixtureId && game.status === "open");
    for (const each of [book, restored])
      expect(each.games({ standalone: true, status: "open", limit }).items).toEqual(standalone);
  }
  expect([...met]).toEqual(expect.arrayContaining(["scheduled", "final"]));
});
