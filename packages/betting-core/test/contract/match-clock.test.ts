// @module-tag feature
// Every phase of a match ends by the clock, and a goal has only the time that somebody gave it.

import { describe, expect, it } from "vitest";
import { fairChances, fitMatch, type MarketKind, type Score } from "../../src/index.ts";
import { type Desk, deskWith, type Fields, KICK_OFF, match, TOTAL } from "./desk.ts";
import { firstHalf, inPlay, lead, MODEL, oddsOf, secondHalf } from "./live-desk.ts";

const MINUTE = 60_000;
/** Games 1 to 4. The last is priced by hand. */
const MARKETS = [
  { type: "correctScore", pricing: {} },
  { type: "1x2", period: "firstHalf", pricing: {} },
  { type: "halfFull", pricing: {} },
  TOTAL,
] as Parameters<typeof inPlay>[0];
const NIL: Score = [0, 0];
const BREAK = { fixtureId: 1, live: { phase: "halfTime", minute: 45, score: NIL, halfTime: NIL } } as const;

function reported(live: Fields<"setLive">, version = 4): Desk {
  const desk = deskWith(match(MARKETS, { inPlay: true, model: { ...MODEL, pauseMs: 0 } }), { version });
  desk.tick(KICK_OFF);
  desk.accept("setLive", live);
  lead(desk);
  return desk;
}

/** For each market of the model, for how many more minutes it is open while the leader works and nobody reports. */
function minutesOpen(desk: Desk): number[] {
  const from = desk.now;
  const minutes = [0, 0, 0];
  for (lead(desk); desk.statuses().slice(0, 3).includes("open") && desk.now < from + 90 * MINUTE;) {
    const open = desk.statuses().map((status) => status === "open");
    lead(desk, MINUTE / 2);
    for (const place of minutes.keys()) if (open[place]) minutes[place] = (desk.now - from) / MINUTE;
  }
  return minutes;
}

describe("the end of a phase", () => {
  it("stops the model's markets at minute 90, or when the announced time ends", () => {
    expect(minutesOpen(reported(secondHalf(NIL, NIL, { minute: 88 })))).toEqual([2, 0, 2]);
    expect(minutesOpen(reported(secondHalf(NIL, NIL, { minute: 88, added: 0 })))).toEqual([2, 0, 2]);
    expect(minutesOpen(reported(secondHalf(NIL, NIL, { minute: 88, added: 7 })))).toEqual([9, 0, 9]);
  });

  it("stops the markets about the first half at minute 45, and the others before a second half can begin", () => {
    expect(minutesOpen(reported(firstHalf(NIL, { minute: 44 })))).toEqual([13, 1, 1]);
    expect(minutesOpen(reported(firstHalf(NIL, { minute: 44, added: 2 })))).toEqual([3, 3, 3]);
  });

  it("ends a break after 15 minutes, however often it is reported", () => {
    const desk = reported(BREAK);
    lead(desk, 10 * MINUTE);
    desk.accept("setLive", { fixtureId: 1, live: { ...BREAK.live, minute: 55 } });
    expect(minutesOpen(desk)).toEqual([5, 0, 5]);
    desk.accept("setLive", secondHalf(NIL, NIL, { minute: 46 }));
    lead(desk);
    expect(desk.game(1).status).toBe("open");
  });

  it("counts a break that is reported late from the end of the first half", () => {
    const desk = reported(firstHalf(NIL, { minute: 45, added: 2 }));
    lead(desk, 12 * MINUTE);
    desk.accept("setLive", BREAK);
    expect(desk.book.fixture(1)?.live).not.toHaveProperty("clockAt");
    expect(minutesOpen(desk)).toEqual([5, 0, 5]);
  });

  it("refuses a bet and a sale from that millisecond on, before any tick", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 89 }));
    desk.answer("placeBet", desk.slip(1, 1, 1_000, { accept: "any" }));
    lead(desk, 5_000);
    lead(desk, MINUTE - 6_000);
    const sale = { actor: "alice", betId: 1, price: 1, accept: "any" } as const;
    desk.now += 999;
    expect(desk.answer("placeBet", desk.slip(1, 2, 100))).toBe("waiting");
    desk.now += 1;
    expect(desk.answer("placeBet", desk.slip(1, 2, 100))).toBe("betting_closed");
    expect(desk.answer("requestCashOut", sale)).toBe("betting_closed");
    expect(desk.tick(desk.now + 5_000).map(({ type }) => type)).toContain("betRefused");
  });

  it("asks the leader for no more prices once they hold until the end", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 89 }));
    expect([lead(desk, 50_000), lead(desk, 6_000), lead(desk, 6_000)]).toEqual([2, 0, 0]);
  });

  it("takes the prices away at once when a report moves the clock past the end, and keepPrices brings none back", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 80 }));
    desk.accept("setLive", secondHalf(NIL, NIL, { minute: 91 }));
    expect(desk.game(1).status).toBe("suspended");
    desk.answer("resumeGame", { gameId: 1, keepPrices: true });
    desk.answer("changeFixture", { fixtureId: 1, to: "open", keepPrices: true });
    expect(desk.statuses()).toEqual(["suspended", "closed", "suspended", "open"]);
  });

  it("lets the model replace prices that a trader has kept", () => {
    const desk = reported(secondHalf(NIL, NIL));
    desk.tick(desk.now + MINUTE);
    desk.accept("changeFixture", { fixtureId: 1, to: "open", keepPrices: true });
    expect(desk.game(1)).toMatchObject({ status: "open", pricesValidUntil: KICK_OFF + 20 * MINUTE });
    lead(desk);
    expect(desk.game(1).pricesValidUntil).toBe(desk.now + 15_000);
  });

  it("leaves prices by hand to the trader, also in a market that was the model's", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 93 }));
    desk.accept("setPrices", { gameId: 1, odds: desk.game(1).outcomes.map(() => 15_000) });
    expect(desk.game(1).status).toBe("open");
  });

  it("keeps the longer halves of a book of version 3, which takes no added time", () => {
    expect(minutesOpen(reported(secondHalf(NIL, NIL, { minute: 100 }), 3))).toEqual([5, 0, 5]);
    const desk = reported(BREAK, 3);
    expect(desk.answer("setLive", secondHalf(NIL, NIL, { added: 3 }))).toBe("book_version");
    expect(desk.book.fixture(1)?.live).toEqual({ ...BREAK.live, at: KICK_OFF });
    expect(minutesOpen(desk)).toEqual([15, 0, 15]);
  });
});

describe("the clock", () => {
  const endsAt = (desk: Desk) => ((desk.book.fixture(1)?.live?.endsAt ?? 0) - KICK_OFF) / MINUTE;

  it("is not set back by a goal of a source that stays at minute 90", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 90, added: 5 }));
    lead(desk, 4 * MINUTE);
    desk.accept("setLive", secondHalf([1, 0], NIL, { minute: 90, added: 5 }));
    desk.accept("setLive", secondHalf([1, 0], NIL, { minute: 90, added: 6 }));
    expect(endsAt(desk)).toBe(6);
  });

  it("keeps its seconds when a report agrees with it, and follows one that does not", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 80 }));
    lead(desk, 2.5 * MINUTE);
    desk.accept("setLive", secondHalf([1, 0], NIL, { minute: 82 }));
    expect(endsAt(desk)).toBe(10);
    desk.accept("setLive", secondHalf([1, 0], NIL, { minute: 81 }));
    expect(endsAt(desk)).toBe(11.5);
  });

  it("follows each report in a book of version 3, whose prices keep their 15 seconds", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 104 }), 3);
    lead(desk, 50_000);
    expect(desk.game(1).pricesValidUntil).toBe(desk.now + 15_000);
    desk.accept("setLive", secondHalf([1, 0], NIL, { minute: 104 }));
    expect(lead(desk, 50_000)).toBe(2);
  });

  it("counts another minute as a change", () => {
    const desk = reported(secondHalf(NIL, NIL));
    expect(desk.accept("setLive", secondHalf(NIL, NIL, { minute: 71 })).changed).toBe(true);
  });

  it("loses no time to a desk that counts the minute on and sends it back", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 45 }));
    for (let press = 1; press <= 20; press++) {
      desk.now += 110_000;
      const { minute, at, clockAt = at } = desk.book.fixture(1)!.live!;
      const counted = minute + Math.floor((desk.now - clockAt) / MINUTE);
      desk.accept("setLive", secondHalf(NIL, NIL, { minute: counted }));
    }
    expect(endsAt(desk)).toBe(45);
  });

  it("begins a second half at minute 45, whatever the report says", () => {
    expect(endsAt(reported(secondHalf(NIL, NIL, { minute: 1 })))).toBe(45);
  });
});

describe("added time", () => {
  it("puts only the model's prices out of date, and counts as a change", () => {
    const desk = reported(secondHalf(NIL, NIL, { minute: 89 }));
    desk.accept("resumeGame", { gameId: 4, keepPrices: true });
    const [before] = oddsOf(desk, 1);
    const announced = secondHalf(NIL, NIL, { minute: 89, added: 11 });
    expect(desk.accept("setLive", announced)).toMatchObject({ changed: true, scored: false });
    expect(desk.statuses()).toEqual(["suspended", "closed", "suspended", "open"]);
    lead(desk);
    expect(oddsOf(desk, 1)[0]).toBeGreaterThan(before!);
    expect(desk.accept("setLive", announced).changed).toBe(false);
    expect(desk.game(1).status).toBe("open");
  });

  it("is refused outside a half, and above 30 minutes", () => {
    const desk = reported(firstHalf(NIL, { added: 30 }));
    const refusal = { code: "invalid_request", path: "added" };
    expect(desk.refusal("setLive", firstHalf(NIL, { added: 31 }))).toMatchObject(refusal);
    expect(desk.refusal("setLive", { fixtureId: 1, live: { ...BREAK.live, added: 1 } })).toMatchObject(
      refusal,
    );
  });

  it("gives no price above the fair one to somebody who reads the board, whether or not the book was told", () => {
    const fit = fitMatch(MODEL)!;
    const kind: MarketKind = { type: "correctScore" };
    for (let added = 0; added <= 12; added += 2) {
      for (const live of [
        firstHalf(NIL, { minute: 45 }),
        firstHalf(NIL, { minute: 45, added }),
        secondHalf(NIL, NIL, { minute: 90, added }),
      ]) {
        const desk = reported(live);
        const { minute, halfTime } = live.live!;
        const now = { minute, added, score: NIL, ...(halfTime && { halfTime: NIL }) };
        const chances = fairChances(fit, kind, now);
        const returns = oddsOf(desk, 1).map((odds, position) => (odds ?? 0) * chances[position]!);
        expect(Math.max(...returns)).toBeLessThan(1);
      }
    }
  });
});

describe("the time of a goal", () => {
  const goalsOf = (desk: Desk) => desk.book.fixture(1)?.allGoals;
  const after = (...lives: Fields<"setLive">[]): Desk => {
    const desk = inPlay([TOTAL]);
    for (const live of lives) {
      desk.accept("setLive", live);
      desk.now += MINUTE;
    }
    return desk;
  };
  const live = (fields: object) => ({ fixtureId: 1, live: { minute: 0, ...fields } }) as Fields<"setLive">;

  it("is the minute of the report that brings it while the match runs", () => {
    const desk = after(firstHalf(NIL), firstHalf([0, 1], { minute: 11 }));
    expect(goalsOf(desk)).toEqual([{ side: 2, minute: 11, reportedAt: KICK_OFF + MINUTE }]);
    expect(desk.book.fixture(1)?.goals).toEqual([{ side: 2, minute: 11 }]);
    const playing = (score: Score) => live({ phase: "playing", minute: 7, score });
    expect(goalsOf(after(playing(NIL), playing([1, 0])))?.[0]?.minute).toBe(7);
  });

  it.each([
    ["in the first live score", [firstHalf([1, 0])]],
    ["with the final whistle", [secondHalf(NIL, NIL), live({ phase: "ended", minute: 90, score: [1, 0] })]],
    ["with another goal", [firstHalf(NIL), firstHalf([1, 1])]],
    ["after a phase that nobody reported", [firstHalf(NIL), secondHalf([1, 0], NIL)]],
    ["after the feed was silent", [firstHalf(NIL, { validMs: 1_000 }), firstHalf([1, 0])]],
    ["without a minute", [live({ phase: "playing", score: NIL }), live({ phase: "playing", score: [1, 0] })]],
  ])("is unknown if it arrives %s", (_, lives) => {
    const desk = after(...lives);
    expect(goalsOf(desk)?.[0]).toEqual({ side: 1, reportedAt: desk.now - MINUTE });
    expect(desk.book.fixture(1)?.goals).toEqual([]);
  });

  it("can be given with the goal or later, for the latest goals of a side", () => {
    const goalTimes = [
      { side: 1, minute: 3 },
      { side: 2, minute: 5 },
      { side: 1, minute: 8 },
    ];
    const desk = after(firstHalf([3, 1], { goalTimes }));
    const told = firstHalf([3, 1], { goalTimes: [{ side: 1, fellAt: KICK_OFF - 7_000 }] });
    expect([desk.accept("setLive", told).changed, desk.accept("setLive", told).changed]).toEqual([
      true,
      false,
    ]);
    expect(goalsOf(desk)).toEqual([
      { side: 1, reportedAt: KICK_OFF },
      { side: 1, minute: 3, reportedAt: KICK_OFF },
      { side: 1, minute: 8, fellAt: KICK_OFF - 7_000, reportedAt: KICK_OFF },
      { side: 2, minute: 5, reportedAt: KICK_OFF },
    ]);
  });

  it("puts goals that arrive together into the order in which they fell", () => {
    const goalTimes = [2, 1, 2].map((side, place) => ({ side, minute: 3 + place }));
    expect(after(firstHalf([1, 2], { goalTimes })).book.fixture(1)?.goals).toEqual(goalTimes);
  });

  it("is never later than its report, so a sender's fast clock holds up no goal", () => {
    const desk = after(
      firstHalf([1, 0]),
      firstHalf([1, 0], { goalTimes: [{ side: 1, fellAt: KICK_OFF + 1 }] }),
    );
    expect(goalsOf(desk)?.[0]?.fellAt).toBe(KICK_OFF);
  });

  it("stays with its goal when a later one without a time is taken back", () => {
    const desk = after(firstHalf(NIL), firstHalf([1, 0]), firstHalf([2, 1]), firstHalf([1, 1]));
    expect(desk.book.fixture(1)?.goals).toEqual([{ side: 1, minute: 10 }]);
  });

  it("is refused for a goal that the score does not have", () => {
    const desk = after();
    const refusal = (...goalTimes: { side: number; minute?: number }[]) =>
      desk.refusal("setLive", firstHalf([1, 0], { goalTimes }));
    expect(refusal({ side: 1 }, { side: 1 })).toMatchObject({ path: "goalTimes.1.side" });
    expect(refusal({ side: 3 })).toMatchObject({ path: "goalTimes.0.side" });
    expect(refusal({ side: 1, minute: 1_000 })).toMatchObject({ path: "goalTimes.0.minute" });
    expect(refusal({ side: 1, minute: 999 })).toBeUndefined();
  });
});
