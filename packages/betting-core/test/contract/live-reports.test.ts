// @module-tag feature
// What a live score changes, what it only renews, and what taking it back does.

import { describe, expect, test } from "vitest";
import { HOUR } from "../fixtures.ts";
import { raise } from "../positions/positions-desk.ts";
import { atVersion, refused, told } from "../rules/edges.ts";
import { type Desk, deskWith, type Fields, KICK_OFF, match, reason, RESULT, TOTAL } from "./desk.ts";
import { firstHalf, inPlay } from "./live-desk.ts";

type Live = Partial<NonNullable<Fields<"setLive">["live"]>>;

const SECOND: Live = { phase: "secondHalf", halfTime: [1, 0] };
const ENDED: Live = { phase: "ended", halfTime: [1, 0] };
const TAKE_BACK = { fixtureId: 1 };

const oneNil = (live: Live = {}) => firstHalf([1, 0], { validMs: 60_000, ...live });
const liveOf = ({ book }: Desk) => book.fixture(1)?.live;

function reported(live: Live = {}): Desk {
  const desk = inPlay([]);
  desk.accept("setLive", oneNil(live));
  return desk;
}

describe("a second report", () => {
  test.each<[Live, Live, boolean]>([
    [{}, {}, false],
    [{}, { lagMs: 5_000 }, true],
    [SECOND, ENDED, true],
    [ENDED, { phase: "ended" }, false],
    [ENDED, { ...ENDED, halfTime: [0, 0] }, true],
    [{ ...SECOND, phase: "playing" }, { phase: "playing" }, true],
    [{}, { redCards: [0, 1] }, true],
  ])("after %j that says %j is news: %s", (first, second, isNews) => {
    expect(reported(first).accept("setLive", oneNil(second)).changed).toBe(isNews);
    expect(told(reported(first), "setLive", oneNil(second))).toEqual(isNews ? ["fixtureChanged"] : []);
  });

  test("is announced if the first had run out", () => {
    const desk = reported();
    desk.tick(desk.now + 60_000);
    expect(told(desk, "setLive", oneNil())).toEqual(["fixtureChanged"]);
  });

  test.each<[Live, number[] | undefined]>([
    [{ phase: "ended" }, [1, 0]],
    [{ phase: "ended", score: [0, 0] }, undefined],
    [{ phase: "firstHalf" }, undefined],
  ])("that says %j leaves the half-time score %j", (live, halfTime) => {
    const desk = reported(SECOND);
    desk.accept("setLive", oneNil(live));
    expect(liveOf(desk)?.halfTime).toEqual(halfTime);
  });

  test("enters the history for a red card, and not for a minute", () => {
    const desk = reported();
    const { size } = desk.book.history;
    desk.accept("setLive", oneNil({ minute: 11 }));
    expect(desk.book.history.size).toBe(size);
    desk.accept("setLive", oneNil({ redCards: [1, 0] }));
    expect(desk.book.history.size).toBe(size + 1);
  });
});

test("a source that states its lag is a feed, which must count red cards until the end", () => {
  const desk = inPlay([]);
  desk.accept("setRules", { inPlay: {}, reason });
  const send = (live: Live) => [
    desk.accept("setLive", oneNil({ lagMs: 5_000, ...live })).changed,
    liveOf(desk)?.cardsUnknown,
  ];
  expect(send({})).toEqual([true, true]);
  expect(send({ redCards: [0, 0] })).toEqual([true, undefined]);
  expect(send(ENDED)).toEqual([true, undefined]);
});

test("a key may repeat the end of a match, but not revive it", () => {
  const desk = reported(ENDED);
  const byKey = (live: Live) => ({ ...oneNil(live), byKey: true });
  expect(desk.answer("setLive", byKey(ENDED))).toBe("accepted");
  expect(refused(desk, "setLive", byKey(SECOND))).toEqual({
    code: "wrong_status",
    state: "scheduled",
    phase: "ended",
  });
  desk.accept("setControl", { fixtureId: 1, by: "hand" });
  expect(refused(desk, "setLive", byKey(ENDED))).toEqual({ code: "taken_over" });
  desk.record({ state: "final", score: [1, 0] });
  expect(refused(desk, "setLive", oneNil())).toEqual({ code: "wrong_status", state: "final" });
});

describe("taking a live score back", () => {
  test("changes nothing if there is none", () => {
    expect(inPlay([]).accept("setLive", TAKE_BACK).changed).toBe(false);
  });

  test.each([
    ["gives the running markets a start that has moved meanwhile", false, KICK_OFF + HOUR],
    ["moves no market after the half-time result", true, KICK_OFF],
  ])("%s", (_, hasFacts, startsAt) => {
    const desk = inPlay([RESULT, TOTAL]);
    desk.accept("voidGame", { gameId: 2, reason });
    desk.accept("setLive", oneNil());
    if (hasFacts) desk.record({ state: "halfTime", halfTime: [1, 0] });
    desk.accept("putFixture", match([], { startsAt: KICK_OFF + HOUR }));
    desk.accept("setLive", TAKE_BACK);
    expect([desk.game(1).startsAt, desk.game(2).startsAt]).toEqual([startsAt, KICK_OFF]);
  });

  test("gives no end to a market that version 2 opened without one", () => {
    const desk = deskWith(match([RESULT], { inPlay: true }), atVersion(2));
    const { closesAt } = desk.game(1);
    raise(desk);
    desk.accept("setLive", oneNil());
    desk.accept("setLive", TAKE_BACK);
    expect(desk.game(1).closesAt).toBe(closesAt);
  });
});
