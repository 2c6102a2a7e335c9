// @module-tag feature
// Facts settle what they decide. The other markets wait, say what they lack, and become void if it does not come.

import { describe, expect, it } from "vitest";
import { gradeMarket, type MarketKind, restoreBook, type Score, unixMillis } from "../../src/index.ts";
import { HOUR } from "../fixtures.ts";
import { type Desk, deskWith, type Fields, FIRST_HALF, market, match, race, reason, RESULT } from "./desk.ts";
import { inPlay, MODEL, STANDARD } from "./live-desk.ts";

type Facts = Fields<"recordFacts">["facts"];
const WAIT = 72 * HOUR;
const RESULT_ONLY: Facts = { state: "final", score: [2, 1], partial: true };

/** Alice has 10.00 on the home side in the match, and as much in its first half. */
function waiting(): Desk {
  const desk = deskWith(match([RESULT, FIRST_HALF]));
  desk.place(1, 1, 1_000);
  desk.place(2, 1, 1_000);
  desk.record(RESULT_ONLY);
  return desk;
}

describe("a result without its half-time score", () => {
  it("is refused unless it asks to be partial, and in a book of version 3", () => {
    const desk = deskWith(match([RESULT, FIRST_HALF]));
    const facts = { ...RESULT_ONLY, partial: false };
    expect(desk.refusal("recordFacts", { fixtureId: 1, facts })).toMatchObject({ path: "facts.halfTime" });
    const old = deskWith(match([RESULT]), { version: 3 });
    expect(old.answer("recordFacts", { fixtureId: 1, facts: RESULT_ONLY })).toBe("book_version");
  });

  it("pays the other markets, and tells the desk what waits and until when", () => {
    const desk = waiting();
    expect([desk.statuses(), desk.gain()]).toEqual([["settled", "closed"], 0]);
    expect(desk.book.fixtures({ lacking: true }).items).toMatchObject([
      { facts: { score: [2, 1] }, lacking: [{ gameId: 2, lacks: "halfTime" }], voidsAt: desk.now + WAIT },
    ]);
    expect(desk.book.fixture(1)?.facts).not.toHaveProperty("partial");
    expect(desk.record(RESULT_ONLY)).toMatchObject({ changed: false, markets: [{}, { lacks: "halfTime" }] });
  });

  it("closes the waiting markets of a match in play", () => {
    const desk = inPlay([RESULT, FIRST_HALF]);
    desk.record(RESULT_ONLY);
    desk.answer("resumeGame", { gameId: 2, keepPrices: true });
    desk.answer("rescheduleGame", {
      gameId: 2,
      startsAt: desk.now + HOUR,
      closesAt: desk.now + HOUR,
      reason,
    });
    desk.answer("changeFixture", { fixtureId: 1, to: "open", keepPrices: true });
    expect(desk.answer("placeBet", desk.slip(2, 1, 100))).toBe("betting_closed");
  });

  it("settles, in a book of version 4, exactly the markets that every possible half-time score grades alike", () => {
    const scores = [0, 1, 2].flatMap((home) => [0, 1, 2].map((away): Score => [home, away]));
    const settled = scores.map((score) => {
      const desk = deskWith(match([], { model: MODEL, standardMarkets: STANDARD }), { version: 4 });
      const { markets } = desk.record({ state: "final", score, partial: true });
      const halves = scores.filter(([home, away]) => home <= score[0] && away <= score[1]);
      for (const { gameId, grades } of markets) {
        const game = desk.game(gameId);
        const possible = halves.map((halfTime) =>
          String(gradeMarket(game as MarketKind, { state: "final", score, halfTime }, game.outcomes.length)),
        );
        expect(grades?.join()).toBe(new Set(possible).size === 1 ? possible[0] : undefined);
      }
      return markets.filter(({ change }) => change === "settled").length;
    });
    expect(settled).toEqual([20, 16, 15, 16, 14, 14, 15, 14, 14]);
  });
});

describe("later facts", () => {
  it("settle what waits, without a reason and as no correction", () => {
    const desk = waiting();
    const { markets } = desk.record({ state: "final", score: [2, 1], halfTime: [1, 0] });
    expect([markets.map(({ change }) => change), desk.gain()]).toEqual([["same", "settled"], 2_000]);
    const { lacking, voidsAt, replacedFacts } = desk.book.fixture(1)!;
    expect([lacking, voidsAt, replacedFacts]).toEqual([undefined, undefined, undefined]);
    expect(desk.record(RESULT_ONLY).changed).toBe(false);
  });

  it("need a reason if they change a fact, turn a market, or add to facts that lack nothing", () => {
    const desk = deskWith(match([{ ...RESULT, period: "withOvertime" }, FIRST_HALF]));
    const answer = (facts: Partial<Facts>) =>
      desk.answer("recordFacts", { fixtureId: 1, facts: { ...RESULT_ONLY, ...facts } });
    desk.record(RESULT_ONLY);
    expect(answer({ score: [3, 1], halfTime: [1, 0] })).toBe("already_settled");
    expect(answer({ scoreAfterOvertime: [2, 2], halfTime: [1, 0] })).toBe("already_settled");
    expect(answer({ halfTime: [1, 0] })).toBe("accepted");
    expect(answer({ winner: 1 })).toBe("already_settled");
  });

  it("do not put off the timer, and cannot take a market's result away", () => {
    const desk = waiting();
    const { voidsAt } = desk.book.fixture(1)!;
    desk.now += HOUR;
    desk.record({ ...RESULT_ONLY, score: [3, 1] }, { reason });
    expect(desk.book.fixture(1)?.voidsAt).toBe(voidsAt);
    const facts: Facts = { state: "final", winner: 1, partial: true };
    expect(desk.refusal("recordFacts", { fixtureId: 1, facts, reason })).toMatchObject({
      path: "facts.score",
    });
  });

  it("may name further finishers of a race", () => {
    const odds = [4, 4, 4, 3];
    const desk = deskWith(race(4, [market("outright", odds), market("outright", [1.3, 1.3, 1.3, 1.3], 3)]));
    desk.record({ state: "final", order: [[2]], partial: true });
    expect(desk.book.fixture(1)?.lacking).toEqual([{ gameId: 2, lacks: "order" }]);
    const facts: Facts = { state: "final", order: [[1], [2], [3]] };
    expect(desk.answer("recordFacts", { fixtureId: 1, facts })).toBe("already_settled");
    desk.record({ state: "final", order: [[2], [1], [3]] });
    expect(desk.game(2).grades).toEqual(["won", "won", "won", "lost"]);
  });
});

describe("the timer", () => {
  it("voids the waiting markets after 72 hours, and later facts still settle them", async () => {
    const desk = waiting();
    const due = desk.now + WAIT;
    desk.tick(due - 1);
    const restored = await restoreBook(desk.book.snapshot().encode());
    expect([
      desk.bet(2).status,
      restored.tickDue(unixMillis(due - 1)),
      restored.tickDue(unixMillis(due)),
    ]).toEqual(["open", false, true]);
    desk.tick(due);
    expect([desk.game(2).grades, desk.gain()]).toEqual([["void", "void", "void"], 1_000]);
    expect(desk.book.fixtures({ lacking: true }).items).toEqual([]);
    expect(desk.record(RESULT_ONLY).changed).toBe(false);
    desk.record({ ...RESULT_ONLY, score: [3, 1] }, { reason });
    desk.record({ ...RESULT_ONLY, score: [3, 1], halfTime: [0, 1] });
    expect([desk.bet(2).status, desk.gain()]).toEqual(["lost", 0]);
  });

  it("leaves alone what the desk has settled by hand", () => {
    const desk = waiting();
    desk.accept("settleGame", { gameId: 2, winner: "opt1" });
    expect(desk.book.fixture(1)?.voidsAt).toBeUndefined();
    desk.tick(desk.now + WAIT);
    expect([desk.bet(2).status, desk.book.tickDue(unixMillis(desk.now))]).toEqual(["won", false]);
  });

  it("never voids a match without a result", () => {
    const desk = deskWith(match([RESULT, FIRST_HALF]));
    desk.record({ state: "halfTime", halfTime: [1, 0], partial: true });
    const facts: Facts = { state: "final", partial: true };
    expect(desk.refusal("recordFacts", { fixtureId: 1, facts })).toMatchObject({ path: "facts.score" });
    desk.tick(desk.now + 100 * WAIT);
    expect(desk.statuses()).toEqual(["closed", "settled"]);
  });
});
