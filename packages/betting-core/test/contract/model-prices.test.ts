// @module-tag feature
// When the model prices a market, and when it knows fair odds.

import { describe, expect, test } from "vitest";
import { gameId, unixMillis } from "../../src/index.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { refused } from "../rules/edges.ts";
import {
  command,
  type Desk,
  deskWith,
  KICK_OFF,
  type Market,
  market,
  match,
  prices,
  reason,
  RESULT,
  TOTAL,
} from "./desk.ts";
import { firstHalf, inPlay, lead, MODEL, oddsOf, secondHalf } from "./live-desk.ts";

const MINUTE = 60_000;
const BY_MODEL: Market = { type: "1x2", pricing: {} };
const HALF_BY_MODEL: Market = { ...BY_MODEL, period: "firstHalf" };
const WITH_OVERTIME: Market = { ...TOTAL, period: "withOvertime" };
const model = { model: MODEL };

const due = ({ book, now }: Desk, most?: number) =>
  book.modelPrices(unixMillis(now), most).map((each) => each.gameId);
const fair = ({ book, now }: Desk, game = 1, ms = 0) => book.fairOdds(gameId(game), unixMillis(now + ms));

describe("the model's prices", () => {
  test("come for as many matches as are asked for, and pass by those that are frozen or need none", () => {
    const desk = deskWith(numberedMatch(1, [RESULT], model));
    for (const number of [2, 3]) desk.accept("putFixture", numberedMatch(number, [BY_MODEL], model));
    expect(due(desk, 1)).toEqual([2]);
    desk.book.setAside(command("expire", { actor: "system" }), entryAfter(desk.book, desk.now), {
      kind: "match",
      id: 2,
    });
    expect(due(desk)).toEqual([3]);
  });

  test("come for all its running markets once one is released", () => {
    const desk = deskWith(match([BY_MODEL, TOTAL, HALF_BY_MODEL], model));
    desk.accept("voidGame", { gameId: 3, reason });
    expect([lead(desk), lead(desk)]).toEqual([1, 0]);
    desk.accept("releasePrices", { gameId: 2 });
    expect(due(desk)).toEqual([1, 2]);
  });

  test.each([
    [9, 2],
    [10, 0],
  ])("at version %i, 0–5 in the 89th minute has %i prices", (version, count) => {
    const desk = deskWith(match([BY_MODEL], { inPlay: true, ...model }), { version });
    desk.tick(KICK_OFF);
    desk.accept("setLive", secondHalf([0, 5], [0, 2], { minute: 89 }));
    lead(desk, MINUTE / 2);
    expect(oddsOf(desk, 1).filter((odds) => odds !== null)).toHaveLength(count);
  });

  test("do not come from odds that fit no match", () => {
    const from = [{ type: "1x2", odds: prices(1.9, 100, 1.9) }];
    expect(due(deskWith(match([BY_MODEL], { model: { from } })))).toEqual([]);
  });

  test.each([
    [3, false],
    [4, true],
  ])("of version %i have their chances: %s", (version, hasChances) => {
    const { book } = deskWith(match([BY_MODEL], model), { version });
    expect(book.modelPrices(book.at).map((each) => "chances" in each)).toEqual([hasChances]);
  });

  test("end at minute 45 for the first half's markets", () => {
    const desk = inPlay([BY_MODEL, HALF_BY_MODEL], model);
    desk.accept("setLive", firstHalf([0, 0], { minute: 44 }));
    desk.now += MINUTE - 1;
    expect(due(desk)).toEqual([1, 2]);
    desk.now++;
    expect(due(desk)).toEqual([1]);
  });

  test("leave out an outcome that the tick would round down to 1", () => {
    const desk = deskWith(
      match([{ type: "1x2", pricing: { tick: 1_000 } }], { model: { expectedGoals: [4, 0.4] } }),
    );
    lead(desk);
    expect(oddsOf(desk, 1)).toEqual([null, expect.any(Number), expect.any(Number)]);
  });
});

describe("fair odds", () => {
  test("have no overround, and are only for markets that the model could price", () => {
    const tie = { ref: "semi", leg: 1 };
    const desk = deskWith(match([RESULT, WITH_OVERTIME, market("winner", [1.9, 1.9])], { ...model, tie }));
    desk.accept("putFixture", numberedMatch(2, [RESULT]));
    expect(fair(desk)!.reduce((sum: number, odds) => sum + 10_000 / odds!, 0)).toBeCloseTo(1, 1);
    for (const game of [2, 3, 4, 99]) expect(fair(desk, game), `game ${game}`).toBeUndefined();
  });

  test("need a live score in play, and end with the half", () => {
    const desk = inPlay([RESULT], model);
    expect(fair(desk)).toBeUndefined();
    desk.accept("setLive", secondHalf([0, 0], [0, 0], { minute: 89, redCards: [1, 0] }));
    expect(fair(desk, 1, MINUTE - 1)).toHaveLength(3);
    expect(fair(desk, 1, MINUTE)).toBeUndefined();
  });

  test("wait for a live score that lags behind half-time, and stand still in the break", () => {
    const desk = inPlay([RESULT], model);
    desk.accept("setLive", firstHalf([0, 0], { minute: 45 }));
    desk.record({ state: "halfTime", halfTime: [0, 0] });
    expect(fair(desk)).toBeUndefined();
    desk.accept("setLive", secondHalf([0, 0], [0, 0], { phase: "halfTime", minute: 45 }));
    expect(fair(desk)).toHaveLength(3);
    expect(fair(desk, 1, 14 * MINUTE)).toEqual(fair(desk));
  });
});

test("only a quoted market of a period that the model knows can be released", () => {
  const desk = deskWith(
    match([{ type: "1x2", pricing: { prior: [4_000, 3_000, 3_000] } }, WITH_OVERTIME], model),
  );
  for (const id of [1, 2])
    expect(refused(desk, "releasePrices", { gameId: id })).toMatchObject({
      message: "is a market that the model cannot price",
    });
  expect(refused(desk, "releasePrices", { gameId: 3 })).toEqual({ code: "game_not_found", gameId: 3 });
});

test("a model is refused without money for its markets, after a takeover and after the result", () => {
  const desk = deskWith(match([]), { openingBankroll: 1 });
  const asked = { fixtureId: 1, ...model, standardMarkets: [{ type: "1x2" }] };
  expect(refused(desk, "setModel", asked)).toMatchObject({ code: "house_underfunded", house: 1 });
  desk.accept("setControl", { fixtureId: 1, by: "hand" });
  expect(refused(desk, "setModel", { ...asked, byKey: true })).toEqual({ code: "taken_over" });
  desk.tick(KICK_OFF);
  desk.record({ state: "final", score: [1, 0] });
  expect(refused(desk, "setModel", asked)).toEqual({ code: "wrong_status", state: "final" });
});
