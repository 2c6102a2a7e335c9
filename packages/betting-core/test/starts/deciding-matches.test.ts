// @module-tag feature
// A market takes no bet that could know how one of its deciding matches is going.

import { describe, expect, test } from "vitest";
import { unixMillis } from "../../src/index.ts";
import {
  command,
  type Desk,
  deskWith,
  type Fields,
  KICK_OFF,
  market,
  match,
  prices,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";
import { fundedDesk, multiple, payAll, place } from "../multiples/multiples-desk.ts";
import { raise } from "../positions/positions-desk.ts";

type More = Partial<Fields<"putFixture">>;
const REAL = START + 100;

const statuses = (desk: Desk, ...bets: number[]): string => bets.map((id) => desk.bet(id).status).join();
const start = (desk: Desk, fixtureId: number, startsAt: number) =>
  desk.accept("recordStart", { fixtureId, startsAt });

function betAt(desk: Desk, at: number, game: number): number {
  desk.now = at;
  return desk.place(game, 1, 1_000);
}

describe("a market on a tie", () => {
  const QUALIFY = 3;
  const leg = (number: number, more: More = {}) =>
    match(number === 1 ? [RESULT] : [RESULT, market("winner", [1.9, 1.9])], {
      ref: `leg-${number}`,
      startsAt: KICK_OFF + (number - 1) * 9 * DAY,
      tie: { ref: "semi", leg: number },
      ...more,
    });
  /** Game 1 is the result of the first leg, and game 2 that of the second. */
  function twoLegs(first: More = {}, version = 5): Desk {
    const desk = deskWith(leg(1, first), { version });
    desk.accept("putFixture", leg(2));
    return desk;
  }

  test.each([false, true])("has late bets from the real start of another leg (in play: %s)", (inPlay) => {
    const desk = twoLegs({ inPlay });
    const bets = [betAt(desk, REAL - 1, QUALIFY), betAt(desk, REAL, QUALIFY), betAt(desk, REAL, 2)];
    desk.now += 10;
    expect(start(desk, 1, REAL).voided).toBe(1);
    expect([statuses(desk, ...bets), desk.game(QUALIFY).status]).toEqual(["open,void,open", "suspended"]);
    expect(start(desk, 1, REAL + 1).restored).toBe(1);
    expect(statuses(desk, ...bets)).toBe("open,open,open");
  });

  test("takes no bet while another leg is played, whatever its prices", () => {
    const desk = twoLegs({ inPlay: true });
    desk.kickOff();
    desk.answer("setPrices", { gameId: QUALIFY, odds: prices(1.5, 2.5) });
    desk.answer("resumeGame", { gameId: QUALIFY, keepPrices: true });
    expect(desk.answer("placeBet", desk.slip(QUALIFY, 1, 100))).toBe("betting_closed");
  });

  test.each([
    [5, "void,open"],
    [4, "open,open"],
  ])("in version %i, a bet between a goal of another leg and its report ends as %s", (version, ends) => {
    const desk = twoLegs({ inPlay: true }, version);
    const bets = [betAt(desk, REAL, QUALIFY), betAt(desk, REAL, 2)];
    desk.now += 10;
    desk.accept("setLive", firstHalf([1, 0], { goalTimes: [{ side: 1, fellAt: REAL }] }));
    const span = { fixtureId: 1, from: REAL, until: desk.now + 1 };
    const listed = desk.book.inbox.lateBets(unixMillis(desk.now), 10);
    expect(listed).toEqual(version === 5 ? [{ ...span, side: 1, count: 1 }] : []);
    desk.now += 10;
    // Another span of that leg may be about a wrong price.
    expect(desk.accept("voidFixtureBets", { ...span, until: desk.now, reason }).voided).toBe(0);
    expect(desk.accept("voidFixtureBets", { ...span, reason }).voided).toBe(listed.length);
    expect(statuses(desk, ...bets)).toBe(ends);
  });

  test("keeps the bets that came after that leg's result", () => {
    const desk = twoLegs();
    const late = betAt(desk, REAL, QUALIFY);
    desk.record({ state: "final", score: [3, 0] });
    desk.accept("setPrices", { gameId: QUALIFY, odds: prices(1.1, 7) });
    const fair = desk.place(QUALIFY, 1, 1_000);
    start(desk, 1, REAL);
    expect(statuses(desk, late, fair)).toBe("void,open");
  });

  test("keeps a single and a leg void until no real start makes them late", () => {
    const desk = fundedDesk(1, twoLegs());
    const single = betAt(desk, REAL, QUALIFY);
    const double = place(desk, 1_000, [
      [QUALIFY, 1],
      [4, 1],
    ]);
    desk.now += 10;
    const after = (fixtureId: number, startsAt: number): unknown[] => {
      start(desk, fixtureId, startsAt);
      payAll(desk);
      return [desk.bet(single).status, multiple(desk, double).legs[0]?.picks[0]?.grade];
    };
    for (const fixtureId of [1, 2]) expect(after(fixtureId, REAL)).toEqual(["void", "void"]);
    expect(after(2, REAL + 1)).toEqual(["void", "void"]);
    expect(after(2, REAL)).toEqual(["void", "void"]);
    expect(after(1, REAL + 1)).toEqual(["void", "void"]);
    expect(after(2, REAL + 1)).toEqual(["open", undefined]);
  });

  test("stops 48 hours before a provisional leg, and opens when that is confirmed", () => {
    const startsAt = START + 5 * DAY;
    const desk = twoLegs({ startsAt, provisional: true });
    const answerAt = (at: number): string => {
      desk.tick(at);
      return desk.answer("placeBet", desk.slip(QUALIFY, 1, 100));
    };
    expect([answerAt(startsAt - 48 * HOUR - 1), answerAt(startsAt - 48 * HOUR)]).toEqual([
      "accepted",
      "betting_closed",
    ]);
    desk.accept("putFixture", leg(1, { startsAt, provisional: false }));
    expect([answerAt(startsAt - 1), answerAt(startsAt)]).toEqual(["accepted", "betting_closed"]);
  });

  test("follows only its own real start in a book of version 4", () => {
    const desk = twoLegs({}, 4);
    betAt(desk, REAL, QUALIFY);
    expect(start(desk, 1, REAL).voided).toBe(0);
  });
});

describe("a match in play with prices by hand", () => {
  const inPlay = (version = 5): Desk => deskWith(match([RESULT], { inPlay: true }), { version });
  const answer = (desk: Desk): string => desk.answer("placeBet", desk.slip(1, 1, 100));

  test("sells them until its start, and then waits for new ones", () => {
    const desk = inPlay();
    desk.now = KICK_OFF - 1;
    expect(answer(desk)).toBe("accepted");
    desk.now = KICK_OFF;
    expect(answer(desk)).toBe("betting_closed");
    desk.tick(KICK_OFF);
    expect(desk.game(1)).toMatchObject({ status: "suspended", reason: "Prices are out of date" });
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
    expect(answer(desk)).toBe("accepted");
  });

  test.each([-1_000, 0, 60_000])(
    "answers a program that reports it %i ms after its start as before the raise",
    (afterMs) => {
      const [before, raised] = ([4, 5] as const).map((version) => {
        const desk = inPlay(4);
        desk.book.apply(command("expire", { actor: "system" }), {
          index: desk.book.index + 1,
          at: desk.now,
          version,
        } as never);
        desk.tick(KICK_OFF + afterMs);
        desk.accept("setLive", firstHalf([0, 0]));
        desk.accept("setPrices", {
          gameId: 1,
          odds: prices(2.1, 3.5, 4),
          ifPriceVersion: desk.game(1).priceVersion!,
        });
        const waiting = answer(desk);
        desk.tick(desk.now + 120_000);
        return [waiting, desk.bet(1).odds, desk.game(1).status];
      });
      expect(raised).toEqual(before);
      expect(raised).toEqual(["waiting", 21_000, "open"]);
    },
  );

  test("ends them at its start also if version 4 has listed it", () => {
    const desk = inPlay(4);
    const entry = { index: desk.book.index + 1, at: desk.now, version: 5 };
    desk.book.apply(command("expire", { actor: "system" }), entry as never);
    expect(answer(desk)).toBe("accepted");
    desk.now = KICK_OFF;
    expect(answer(desk)).toBe("betting_closed");
  });

  test("goes on selling them in a book of version 4", () => {
    const desk = inPlay(4);
    desk.tick(KICK_OFF);
    expect(answer(desk)).toBe("accepted");
  });

  test("voids what they took after the real start, also if version 4 has listed the match", () => {
    const desk = inPlay(4);
    raise(desk);
    const bets = [betAt(desk, REAL - 1, 1), betAt(desk, REAL, 1)];
    desk.tick(KICK_OFF + HOUR);
    start(desk, 1, REAL);
    expect(statuses(desk, ...bets)).toBe("open,void");
  });

  test.each(["clock", "report", "real start"])(
    "voids what they took after the real start, until the %s ended them",
    (by) => {
      const desk = inPlay();
      const bets = [betAt(desk, REAL - 1, 1), betAt(desk, REAL, 1), betAt(desk, KICK_OFF - 1, 1)];
      if (by === "report") desk.accept("setLive", firstHalf([0, 0]));
      if (by === "real start") start(desk, 1, REAL + 5);
      desk.now = KICK_OFF;
      desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
      answer(desk);
      desk.tick(KICK_OFF + 5_000);
      start(desk, 1, REAL);
      expect(statuses(desk, ...bets, 4)).toBe("open,void,void,open");
    },
  );
});
