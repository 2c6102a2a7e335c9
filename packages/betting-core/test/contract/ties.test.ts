// @module-tag feature
// "To qualify" follows the tie, and never the score of one leg.

import { describe, expect, it } from "vitest";
import { type ReportedFacts, restoreBook, type Score, unixMillis } from "../../src/index.ts";
import { HOUR } from "../fixtures.ts";
import { Random } from "../support/random.ts";
import {
  type Desk,
  deskWith,
  type Fields,
  FIRST_HALF,
  KICK_OFF,
  type Market,
  market,
  match,
  prices,
  reason,
  RESULT,
} from "./desk.ts";
import { MODEL } from "./live-desk.ts";

const WEEK = 168 * HOUR;
const QUALIFY = market("winner", [1.9, 1.9]);
const OUTRIGHT = market("outright", [1.9, 1.9]);
type Facts = ReportedFacts;
type More = Partial<Fields<"putFixture">>;

/** East are at home in the odd legs. Each leg starts a week after the one before. */
function leg(number: number, markets: Market[] = [RESULT, QUALIFY], more: More = {}): Fields<"putFixture"> {
  return match(markets, {
    ref: `leg-${number}`,
    participants: number % 2 === 1 ? ["East", "West"] : ["West", "East"],
    startsAt: KICK_OFF + (number - 1) * WEEK,
    tie: { ref: "semi", leg: number },
    ...more,
  });
}

function game(number: number, bestOf = 3): Fields<"putFixture"> {
  return leg(number, [QUALIFY, OUTRIGHT], {
    sport: "basketball",
    tie: { ref: "finals", leg: number, bestOf },
  });
}

function withoutTie({ tie: _tie, ...fields }: Fields<"putFixture">): Fields<"putFixture"> {
  return fields;
}

/** Games 2 and 4 ask who qualifies. */
function twoLegs(...more: More[]): Desk {
  const desk = deskWith(leg(1, undefined, more[0]));
  desk.accept("putFixture", leg(2, undefined, more[1]));
  return desk;
}

function final(score: Score, more: Partial<Facts> = {}): Facts {
  return { state: "final", score, ...more };
}

function record(desk: Desk, fixtureId: number, facts: Facts, more: object = {}) {
  desk.now = Math.max(desk.now, desk.book.fixture(fixtureId)!.startsAt);
  return desk.accept("recordFacts", { fixtureId, facts, ...more });
}

/** The side that a market has paid, or its status. */
function paid(desk: Desk, ...games: number[]): string[] {
  return games.map((id) => {
    const { grades, outcomes, status } = desk.game(id);
    return grades === undefined ? status : (outcomes[grades.indexOf("won")]?.label ?? "void");
  });
}

describe("two legs", () => {
  it("leave who qualifies to a person, if the book knows only that a match is a leg", () => {
    const desk = deskWith(withoutTie(leg(1, undefined, { stage: "series" })));
    record(desk, 1, final([1, 0]));
    expect(paid(desk, 1, 2)).toEqual(["East", "closed"]);
    expect(desk.book.fixture(1)?.lacking).toEqual([{ gameId: 2, lacks: "tie" }]);
  });

  it("pay the side with more goals in both, in the markets of both legs", () => {
    const desk = twoLegs();
    desk.place(2, 1, 1_000);
    expect(record(desk, 1, final([3, 0])).markets).toMatchObject([
      { gameId: 1, change: "settled" },
      { gameId: 2, change: "open", lacks: "tie" },
      { gameId: 4, change: "open" },
    ]);
    expect(desk.book.fixture(1)).toMatchObject({ tieMarkets: [2], lacking: [{ gameId: 2, lacks: "tie" }] });
    desk.tick(KICK_OFF + WEEK);
    expect([desk.book.fixture(1)?.voidsAt, desk.game(2).status]).toEqual([undefined, "closed"]);
    expect(desk.book.previewFacts(2, final([1, 0]))).toMatchObject({ paid: 1_900 });
    record(desk, 2, final([1, 0]));
    expect([paid(desk, 2, 3, 4), desk.gain()]).toEqual([["East", "West", "East"], 900]);
    expect(desk.book.fixture(1)?.lacking).toBeUndefined();
  });

  it("count extra time, and need a winner when the goals are level", () => {
    const desk = twoLegs();
    record(desk, 1, final([1, 0]));
    desk.now += WEEK;
    const refusal = (facts: Facts) => desk.refusal("recordFacts", { fixtureId: 2, facts });
    expect(refusal(final([1, 0]))).toMatchObject({ path: "facts.winner" });
    expect(refusal(final([1, 0], { scoreAfterOvertime: [2, 0], winner: 2 }))).toMatchObject({
      message: expect.stringContaining("fewer goals in both legs"),
    });
    record(desk, 2, final([1, 0], { scoreAfterOvertime: [2, 0] }));
    expect(paid(desk, 2, 4)).toEqual(["West", "West"]);
    record(desk, 2, final([1, 0], { winner: 2 }), { reason });
    expect(paid(desk, 2, 3, 4)).toEqual(["East", "West", "East"]);
  });

  it("take the winner of a second leg whose first is not in the book, and never its score", () => {
    const desk = deskWith(leg(2));
    record(desk, 1, final([1, 0], { partial: true }));
    expect(paid(desk, 1, 2)).toEqual(["West", "closed"]);
    record(desk, 1, final([1, 0], { winner: 2 }));
    expect(paid(desk, 2)).toEqual(["East"]);
  });

  it("take no winner from the first leg, and wait for it if the second is recorded before it", () => {
    const desk = twoLegs();
    record(desk, 2, final([2, 0]));
    expect(desk.book.fixture(2)?.lacking).toEqual([{ gameId: 4, lacks: "tie" }]);
    record(desk, 1, final([1, 0], { winner: 1 }));
    expect(paid(desk, 2, 4)).toEqual(["West", "West"]);
  });

  it("follow a correction of the first leg, unless it leaves the tie without a winner", () => {
    const desk = twoLegs();
    record(desk, 1, final([3, 0]));
    record(desk, 2, final([1, 0]));
    expect(desk.refusal("recordFacts", { fixtureId: 1, facts: final([1, 0]), reason })).toMatchObject({
      message: expect.stringContaining("has settled game 2"),
    });
    record(desk, 1, final([0, 3]), { reason });
    expect(paid(desk, 2, 4)).toEqual(["West", "West"]);
  });

  it("go by the goals, also if the second leg named a winner before the first had its true score", () => {
    const [corrected, late] = [twoLegs(), twoLegs()];
    record(corrected, 1, final([0, 1]));
    for (const desk of [corrected, late]) {
      record(desk, 2, final([1, 0], { winner: 1 }));
      expect(paid(desk, 2, 4)).toEqual(["West", "West"]);
      record(desk, 1, final([3, 0]), { reason });
      expect(paid(desk, 2, 4)).toEqual(["East", "East"]);
    }
  });

  it("wait the whole time for a winner, also if the first leg's half-time score is due earlier", () => {
    const desk = twoLegs({ markets: [FIRST_HALF, QUALIFY] }, { startsAt: KICK_OFF + 71 * HOUR });
    record(desk, 1, final([1, 0], { partial: true }));
    record(desk, 2, final([1, 0], { partial: true }));
    const voidsAt = desk.now + 72 * HOUR;
    desk.tick(voidsAt - 1);
    expect([paid(desk, 1, 2, 4), desk.book.fixture(1)?.voidsAt]).toEqual([
      ["void", "closed", "closed"],
      voidsAt,
    ]);
    desk.tick(voidsAt);
    expect(paid(desk, 2, 4)).toEqual(["void", "void"]);
  });

  it("keep their markets while the first leg's half-time score runs out before the second is played", () => {
    const desk = twoLegs({ markets: [FIRST_HALF, QUALIFY] });
    record(desk, 1, final([1, 0], { partial: true }));
    desk.tick(desk.now + 72 * HOUR);
    expect(paid(desk, 1, 2, 4)).toEqual(["void", "closed", "suspended"]);
  });

  it("void their markets in the first tick that is due, if both results came at once", () => {
    const desk = twoLegs({ markets: [FIRST_HALF, QUALIFY] }, { startsAt: KICK_OFF });
    for (const id of [1, 2]) record(desk, id, final([1, 0], { partial: true }));
    desk.now += 72 * HOUR;
    desk.accept("expire", { actor: "system" });
    expect(paid(desk, 2, 4)).toEqual(["void", "void"]);
  });

  it("void both markets if no winner comes, and settle both when it does", () => {
    const desk = twoLegs();
    record(desk, 1, final([1, 0]));
    record(desk, 2, final([1, 0], { partial: true }));
    const voidsAt = desk.now + 72 * HOUR;
    expect(desk.book.fixture(1)).toMatchObject({ lacking: [{ gameId: 2, lacks: "winner" }], voidsAt });
    const changed = desk
      .tick(voidsAt)
      .flatMap((event) => (event.type === "fixtureChanged" ? event.fixtureId : []));
    expect([changed, paid(desk, 2, 4)]).toEqual([
      [2, 1],
      ["void", "void"],
    ]);
    record(desk, 2, final([1, 0], { winner: 1 }));
    expect(paid(desk, 2, 4)).toEqual(["West", "West"]);
  });

  it("void the market of an abandoned leg for good, and count the leg that is played again", () => {
    const desk = twoLegs();
    record(desk, 1, final([1, 0]));
    record(desk, 2, { state: "abandoned" });
    expect(paid(desk, 2, 4)).toEqual(["closed", "void"]);
    desk.accept("putFixture", leg(2, [QUALIFY], { ref: "replay", startsAt: desk.now + WEEK }));
    desk.tick(desk.now + 100 * HOUR);
    record(desk, 3, final([0, 0]));
    expect(paid(desk, 2, 4, 5)).toEqual(["East", "void", "East"]);
  });

  it("let a postponement close only the markets of its own leg", () => {
    const desk = twoLegs();
    desk.accept("recordFacts", { fixtureId: 1, facts: { state: "postponed" } });
    expect(paid(desk, 2, 4)).toEqual(["closed", "open"]);
  });

  it("refuse a preview that another leg's result has outdated", () => {
    const desk = deskWith(leg(1, [RESULT]));
    desk.accept("putFixture", leg(2));
    record(desk, 1, final([3, 0]));
    desk.now += WEEK;
    const facts = final([1, 0]);
    const { previewHash } = desk.book.previewFacts(2, facts, unixMillis(desk.now)) as { previewHash: string };
    record(desk, 1, final([0, 3]), { reason });
    expect(desk.answer("recordFacts", { fixtureId: 2, facts, previewHash })).toBe("preview_stale");
  });

  // The library of 0.4.0 computed these hashes. Its logs contain such hashes, and would replay differently with others.
  it.each<[string, number, Facts, string]>([
    ["is still open", 1, final([1, 0]), "93856d7c045b95c2"],
    ["is won by the home side", 2, final([1, 0], { winner: 1 }), "920dc4504b5a0f3f"],
    ["is won by the away side", 2, final([1, 0], { winner: 2 }), "b974a4c84b31b70e"],
    ["has no known winner", 2, final([1, 0], { partial: true }), "a3b5319dcd4e3fdc"],
  ])("keep the preview hash of 0.4.0 if the tie %s", (_, number, facts, previewHash) => {
    const desk = deskWith(leg(number), { version: 5 });
    desk.now = KICK_OFF + (number - 1) * WEEK;
    expect(desk.book.previewFacts(1, facts, unixMillis(desk.now))).toMatchObject({ previewHash });
    expect(desk.answer("recordFacts", { fixtureId: 1, facts, previewHash })).toBe("accepted");
  });

  it("know their sides in another spelling", () => {
    const desk = twoLegs({}, { participants: ["West FC", "East FC"] });
    record(desk, 1, final([3, 0]));
    record(desk, 2, final([1, 0]));
    expect(paid(desk, 2, 4)).toEqual(["East", "East FC"]);
  });

  it("are found again in a snapshot", async () => {
    const desk = twoLegs();
    record(desk, 1, final([3, 0]));
    const restored = await restoreBook(desk.book.snapshot().encode());
    const at = unixMillis(KICK_OFF + WEEK);
    expect(restored.previewFacts(2, final([1, 0]), at)).toEqual(desk.book.previewFacts(2, final([1, 0]), at));
  });
});

describe("a market on a tie", () => {
  it("takes no bets from the start of another leg until it has that result and new prices", () => {
    const desk = twoLegs();
    const answers = () => [3, 4].map((id) => desk.answer("placeBet", desk.slip(id, 1, 100)));
    const reprice = () => desk.accept("setPrices", { gameId: 4, odds: prices(3, 1.3) });
    desk.now = KICK_OFF - 1;
    expect(answers()).toEqual(["accepted", "accepted"]);
    desk.now = KICK_OFF;
    expect(answers()).toEqual(["accepted", "betting_closed"]);
    desk.tick(KICK_OFF);
    reprice();
    desk.answer("resumeGame", { gameId: 4, keepPrices: true });
    expect(answers()).toEqual(["accepted", "betting_closed"]);
    record(desk, 1, final([3, 0]));
    expect(answers()).toEqual(["accepted", "betting_closed"]);
    reprice();
    expect(answers()).toEqual(["accepted", "accepted"]);
    record(desk, 1, final([0, 3]), { reason });
    expect(answers()).toEqual(["accepted", "betting_closed"]);
  });

  it("stops when another leg is reported before its start, also if that leg joined the tie later", () => {
    const desk = deskWith(leg(2));
    desk.accept("putFixture", leg(1));
    expect(desk.game(2).pricesValidUntil).toBe(KICK_OFF);
    desk.accept("setLive", { fixtureId: 2, live: { phase: "firstHalf", minute: 1, score: [0, 0] } });
    expect(desk.game(2).status).toBe("suspended");
  });

  it("is not stopped by a leg that is postponed, or by the fixture of the whole tie", () => {
    const desk = deskWith(leg(1, [RESULT]));
    desk.accept("recordFacts", { fixtureId: 1, facts: { state: "postponed" } });
    desk.accept("putFixture", leg(1, [], { ref: "whole", tie: { ref: "semi" } }));
    desk.accept("putFixture", leg(2, [QUALIFY]));
    desk.tick(KICK_OFF);
    expect([desk.game(2).status, desk.game(2).pricesValidUntil]).toEqual(["open", undefined]);
  });

  it("neither opens nor joins once the tie is decided", () => {
    const desk = deskWith(game(1));
    const apart = { ...game(3), ref: "apart", tie: { ref: "other", leg: 3, bestOf: 3 } };
    for (const fields of [game(2), apart]) desk.accept("putFixture", fields);
    record(desk, 1, final([101, 99]));
    record(desk, 2, final([99, 101]));
    for (const fields of [game(3), { ...game(3), ref: "apart" }]) {
      expect(desk.refusal("putFixture", fields)).toMatchObject({
        path: "tie",
        message: expect.stringContaining("won by East"),
      });
    }
    expect(desk.answer("putFixture", { ...game(3), markets: [QUALIFY] })).toBe("accepted");
  });

  it("leaves its fixture free to move after it was settled", () => {
    const desk = deskWith(game(1));
    for (const number of [2, 3]) desk.accept("putFixture", game(number));
    record(desk, 1, final([101, 99]));
    record(desk, 2, final([99, 101]));
    expect(desk.accept("putFixture", { ...game(3), startsAt: KICK_OFF + 3 * WEEK }).result).toBe("changed");
  });

  it("gets no prices from the model, which knows only one match", () => {
    const byModel = [{ type: "winner", pricing: {} }] as Market[];
    const desk = deskWith(leg(1, undefined, { model: MODEL }));
    expect(desk.answer("releasePrices", { gameId: 2 })).toBe("invalid_request");
    expect(desk.refusal("putFixture", leg(2, byModel, { model: MODEL }))).toMatchObject({ path: "tie" });
    desk.accept("putFixture", withoutTie(leg(2, byModel, { model: MODEL })));
    expect(desk.refusal("putFixture", leg(2, []))).toMatchObject({ path: "tie" });
  });

  it("is no sure win together with the result of its leg", () => {
    const markets = [RESULT, market("winner", [15, 1.03])];
    const desk = deskWith(leg(2, markets));
    desk.accept("putFixture", match(markets));
    expect([1, 2].map((id) => desk.book.fixtureExposure(id)?.warnings)).toEqual([[], ["arbitrage"]]);
  });
});

describe("a series", () => {
  it("pays each game's winner by that game, and the outrights of all games once a side cannot be caught", () => {
    for (let seed = 1; seed <= 20; seed++) {
      const random = new Random(seed);
      const bestOf = random.pick([3, 5, 7, 9]);
      const desk = deskWith();
      for (let number = 1; number <= bestOf; number++) desk.accept("putFixture", game(number, bestOf));
      const outrights = Array.from({ length: bestOf }, (_, place) => 2 * place + 2);
      const wins = { East: 0, West: 0 };
      let winner: "East" | "West" = "East";
      for (let number = 1; 2 * wins[winner] < bestOf; number++) {
        expect(outrights.filter((id) => desk.game(id).status === "settled")).toEqual([]);
        winner = random.pick(["East", "West"] as const);
        wins[winner]++;
        const score: Score = (winner === "East") === (number % 2 === 1) ? [101, 99] : [80, 120];
        record(desk, number, random.pick([final(score), final([70, 70], { scoreAfterOvertime: score })]));
        expect(paid(desk, 2 * number - 1)).toEqual([winner]);
      }
      if (wins.East + wins.West < bestOf) record(desk, bestOf, { state: "abandoned" });
      expect(new Set(paid(desk, ...outrights))).toEqual(new Set([winner]));
    }
  });

  it("can have a fixture that stands for all of it, whose own result decides", () => {
    const desk = deskWith(game(1));
    const whole = { ...game(1), ref: "series", tie: { ref: "finals", bestOf: 3 }, markets: [QUALIFY] };
    desk.accept("putFixture", whole);
    record(desk, 1, final([101, 99]));
    expect(paid(desk, 1, 2, 3)).toEqual(["East", "closed", "closed"]);
    record(desk, 2, { state: "final", winner: 2 });
    expect(paid(desk, 1, 2, 3)).toEqual(["East", "West", "West"]);
  });
});

describe("an import", () => {
  it.each<[string, More]>([
    ["tie.leg", { tie: { ref: "semi", leg: 1 } }],
    ["tie.leg", { tie: { ref: "semi", leg: 3 } }],
    ["tie.leg", { tie: { ref: "other", leg: 0 } }],
    ["tie.leg", { tie: { ref: "other", leg: 4, bestOf: 3 } }],
    ["tie.bestOf", { tie: { ref: "other", leg: 1, bestOf: 4 } }],
    ["tie.bestOf", { tie: { ref: "semi", leg: 2, bestOf: 3 } }],
    ["tie.ref", { tie: { ref: "a b", leg: 2 } }],
    ["tie.ref", { participants: ["West", "North"] }],
    ["tie.ref", { sport: "iceHockey" }],
    ["tie", { name: "Three", participants: ["West", "East", "North"], markets: [] }],
    ["sport", { ...leg(1), sport: "iceHockey" }],
  ])("is refused at %s for %j", (path, more) => {
    const desk = deskWith(leg(1));
    expect(desk.refusal("putFixture", leg(2, undefined, more))).toMatchObject({
      code: "invalid_request",
      path,
    });
  });

  it("finds in a dry run that two of its own rows are the same leg", () => {
    const desk = deskWith();
    const preview = desk.book.previewFixtures(unixMillis(desk.now));
    const statuses = [leg(1), leg(1, undefined, { ref: "again" }), leg(2)].map(
      (fields) => preview({ type: "putFixture", actor: "admin", ...fields } as never).status,
    );
    expect(statuses).toEqual(["accepted", "rejected", "accepted"]);
  });

  it("keeps a tie that it leaves out, and changes none for an admin who is alone", () => {
    const desk = twoLegs();
    expect([leg(2), withoutTie(leg(2))].map((fields) => desk.accept("putFixture", fields).result)).toEqual([
      "same",
      "same",
    ]);
    const moved = leg(2, undefined, { tie: { ref: "other", leg: 2 } });
    expect(desk.refusal("putFixture", { ...moved, keepNumbers: true })).toMatchObject({ path: "tie" });
    desk.accept("putFixture", moved);
    expect(record(desk, 1, final([1, 0])).markets.map(({ gameId }) => gameId)).toEqual([1, 2]);
  });

  it("gives a tie at most 16 fixtures", () => {
    const desk = deskWith();
    for (let id = 1; id <= 16; id++) {
      desk.accept("putFixture", leg(1, [], { ref: `try-${id}` }));
      desk.accept("recordFacts", { fixtureId: id, facts: { state: "abandoned" } });
    }
    expect(desk.refusal("putFixture", leg(1))).toMatchObject({ path: "tie.ref" });
  });
});
