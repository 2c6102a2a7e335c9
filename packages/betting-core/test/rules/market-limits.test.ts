// @module-tag feature
// The most that a market may lose, as a trader sets it for one market or for a whole match.

import { expect, test } from "vitest";
import { AMOUNT_MAX } from "../../src/kernel/base/units.ts";
import { deskWith, type Fields, MARGIN, match, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { refused, told } from "./edges.ts";

type Limit = Partial<Fields<"setMarginMax">>;

const LIMIT = 3 * MARGIN;
const limit = (fields: Limit) => ({ marginMax: LIMIT, reason, ...fields });
/** Markets 1 and 2 are quoted, and market 3 is a pool. */
const open = () =>
  deskWith(
    match([RESULT, TOTAL, { type: "total", line: 14, pricing: { strategy: "tote", prior: [5_000, 5_000] } }]),
  );

test.each<[Limit, object]>([
  [{}, { path: "gameId" }],
  [{ gameId: 1, fixtureId: 1 }, { path: "gameId" }],
  [{ gameId: 9 }, { code: "game_not_found" }],
  [{ fixtureId: 9 }, { code: "fixture_not_found" }],
  [{ gameId: 3 }, { message: "is for quoted games only" }],
  [{ gameId: 1, marginMax: MARGIN - 1 }, { path: "marginMax" }],
  [{ gameId: 1, marginMax: AMOUNT_MAX + 1 }, { path: "marginMax" }],
])("a limit with %j is refused", (fields, refusal) => {
  expect(refused(open(), "setMarginMax", limit(fields))).toMatchObject(refusal);
});

test.each([MARGIN, AMOUNT_MAX])("a limit may be %i", (marginMax) => {
  expect(open().answer("setMarginMax", limit({ gameId: 1, marginMax }))).toBe("accepted");
});

test.each([{ gameId: 1 }, { fixtureId: 1 }])(
  "the limit of %j changes once, and not after the result",
  (subject) => {
    const desk = open();
    const set = () => desk.accept("setMarginMax", limit(subject)).changed;
    expect([set(), set()]).toEqual([true, false]);
    desk.record({ state: "final", score: [1, 0] });
    expect(desk.answer("setMarginMax", limit(subject))).toBe("wrong_status");
  },
);

test("a limit that may only be lower is refused if it would raise that of any market", () => {
  const desk = open();
  desk.accept("setMarginMax", limit({ gameId: 1 }));
  desk.accept("setMarginMax", limit({ gameId: 2, marginMax: 2 * LIMIT }));
  const lower = (marginMax: number) =>
    desk.answer("setMarginMax", limit({ fixtureId: 1, marginMax, onlyLower: true }));
  expect([lower(LIMIT + 1), lower(LIMIT)]).toEqual(["invalid_request", "accepted"]);
  expect(desk.book.audit().items[0]).toMatchObject({
    before: { marginMax: 2 * LIMIT },
    after: { marginMax: LIMIT, markets: 1 },
  });
});

test("a match's limit reaches only its quoted markets that have no result", () => {
  const desk = open();
  desk.accept("voidGame", { gameId: 2, reason });
  expect(told(desk, "setMarginMax", limit({ fixtureId: 1 }))).toEqual(["oddsChanged"]);
});

test("a match stores a limit that all its markets have already", () => {
  const desk = open();
  for (const gameId of [1, 2]) desk.accept("setMarginMax", limit({ gameId }));
  expect(desk.accept("setMarginMax", limit({ fixtureId: 1 })).changed).toBe(true);
});
