// @module-tag feature
// One entry of facts settles all markets of a fixture.

import { describe, expect, it } from "vitest";
import { type Facts, type FactsPreviewView, type GradingView, unixMillis } from "../../src/index.ts";
import { HOUR } from "../fixtures.ts";
import {
  type Desk,
  deskWith,
  FIRST_HALF,
  KICK_OFF,
  market,
  match,
  RESULT,
  race,
  reason,
  TOTAL,
} from "./desk.ts";

const FACTS = {
  half: { state: "halfTime", halfTime: [1, 0] },
  otherHalf: { state: "halfTime", halfTime: [0, 0] },
  final: { state: "final", score: [1, 1], halfTime: [1, 0] },
  otherFinal: { state: "final", score: [2, 0], halfTime: [1, 0] },
  abandoned: { state: "abandoned", score: [1, 0], halfTime: [1, 0] },
  postponed: { state: "postponed" },
} satisfies Record<string, Facts>;

function matchInPlay(): Desk {
  const desk = deskWith(match([RESULT, TOTAL, FIRST_HALF], { inPlay: true }));
  desk.place(1, 2, 1000);
  desk.place(2, 2, 1000, "bob");
  desk.kickOff();
  return desk;
}

const changes = ({ markets }: GradingView) => markets.map(({ change }) => change).join(" ");
const preview = (desk: Desk, facts: Facts) =>
  desk.book.previewFacts(1, facts, unixMillis(KICK_OFF)) as FactsPreviewView;

describe("facts", () => {
  it("settle the first half at half-time and the rest at the end, in one line of the house's statement", () => {
    const desk = matchInPlay();
    expect(changes(desk.record(FACTS.half))).toBe("open open settled");
    expect(desk.statuses()).toEqual(["suspended", "suspended", "settled"]);
    const final = desk.record({ state: "final", score: [1, 1] });
    expect([changes(final), final.paid, final.bookResult]).toEqual(["settled settled same", 5400, -3400]);
    expect(desk.book.houseStatement().items.filter(({ index }) => index === desk.book.index)).toMatchObject([
      { fixtureId: 1 },
    ]);
    expect(desk.book.fixture(1)).toMatchObject({ state: "final", facts: FACTS.final });
  });

  it("do nothing the second time, also under the same key", () => {
    const desk = matchInPlay();
    desk.record(FACTS.final, { key: "k" });
    for (const more of [{}, { key: "k" }]) {
      const again = desk.record(FACTS.final, more);
      expect([changes(again), again.paid]).toEqual(["same same same", 0]);
    }
    expect(desk.gain()).toBe(2500);
  });

  it("are corrected by adjustments, only in markets whose grades change", () => {
    const desk = matchInPlay();
    desk.record(FACTS.final);
    const { previewHash, takenBack, takenFrom, ...expected } = preview(desk, FACTS.otherFinal);
    expect([takenBack, takenFrom]).toEqual([3500, 1]);
    expect([changes(expected), expected.paid]).toEqual(["resettled same same", 0]);
    expect(desk.record(FACTS.otherFinal, { reason, previewHash })).toMatchObject(expected);
    expect(desk.statement()).toEqual(["stake -1000", "payout 3500", "adjustment -3500"]);
    expect(desk.statement("bob")).toEqual(["stake -1000", "payout 1900"]);
    expect(desk.book.audit().items[0]).toMatchObject({
      action: "recordFacts",
      actor: "admin",
      fixtureId: 1,
      reason,
    });
  });

  it.each([
    ["half", "final", "accepted"],
    ["half", "abandoned", "accepted"],
    ["postponed", "half", "accepted"],
    ["postponed", "final", "accepted"],
    ["half", "otherHalf", "already_settled"],
    ["otherHalf", "final", "already_settled"],
    ["final", "otherFinal", "already_settled"],
    ["final", "abandoned", "already_settled"],
    ["abandoned", "final", "already_settled"],
    ["half", "postponed", "wrong_status"],
    ["final", "half", "wrong_status"],
    ["abandoned", "postponed", "wrong_status"],
  ] as const)("%s, then %s without a reason: %s", (first, second, answer) => {
    const desk = matchInPlay();
    desk.record(FACTS[first]);
    expect(desk.mending("recordFacts", { fixtureId: 1, facts: FACTS[second] }, { reason })).toEqual([
      answer,
      answer === "wrong_status" ? answer : "accepted",
    ]);
  });

  it.each<Facts>([
    { state: "final", halfTime: [0, 0] },
    { state: "final", score: [1, 0] },
    { ...FACTS.final, score: [0, 5] },
    { ...FACTS.final, score: [1000, 0] },
    { state: "halfTime" },
    { state: "postponed", score: [0, 0] },
    { state: "abandoned", halfTime: [0, 0] },
    { ...FACTS.final, order: [[1], [1]] },
    { ...FACTS.final, order: [[3]] },
    { ...FACTS.final, order: [[0]] },
    { ...FACTS.final, order: [[]] },
  ])("%j are invalid, and change no market", (facts) => {
    const desk = matchInPlay();
    expect(desk.answer("recordFacts", { fixtureId: 1, facts })).toBe("invalid_request");
    expect(desk.statuses()).toEqual(["open", "open", "open"]);
  });

  it("are refused in the documented order", () => {
    const desk = deskWith(race(4, [market("outright", [1.9, 1.9, 1.9, 1.9], 2)]));
    const finish = (...numbers: number[]) => ({
      facts: { state: "final", order: numbers.map((number) => [number]) },
    });
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt4", reason });
    const stale = { fixtureId: 1, previewHash: "0123456789abcdef" };
    expect(
      desk.mending("recordFacts", { ...stale, fixtureId: 2, ...finish(4) }, { fixtureId: 1 }, finish(4, 1)),
    ).toEqual(["fixture_not_found", "invalid_request", "wrong_status"]);
    desk.record({ state: "abandoned" });
    expect(desk.mending("recordFacts", { ...stale, ...finish(4, 1) }, { reason }, finish(2, 1))).toEqual([
      "already_settled",
      "outcome_withdrawn",
      "preview_stale",
    ]);
  });

  it("have a preview whose hash follows bets and facts, but not prices or stops", () => {
    const desk = matchInPlay();
    const hash = (facts: Facts = FACTS.final) => preview(desk, facts).previewHash;
    const hashes = [hash(), hash(FACTS.otherFinal)];
    desk.place(2, 1, 100);
    hashes.push(hash());
    desk.accept("voidBet", { betId: 1, reason });
    const previewHash = hash();
    expect(new Set([...hashes, previewHash]).size).toBe(4);
    desk.accept("changeFixture", { fixtureId: 1, to: "suspended" });
    desk.accept("setPrices", { gameId: 2, odds: [15_000, 25_000] });
    expect(changes(desk.record(FACTS.final, { previewHash }))).toBe("settled settled settled");
  });

  it("are refused again as they were under the same key, also once the match has ended", () => {
    const desk = matchInPlay();
    const stale = { fixtureId: 1, facts: FACTS.half, previewHash: "0123456789abcdef", key: "stale" };
    const first = desk.refusal("recordFacts", stale);
    expect(first).toEqual({ code: "preview_stale", previewHash: preview(desk, FACTS.half).previewHash });
    expect(desk.refusal("recordFacts", stale)).toEqual(first);
    desk.record(FACTS.final);
    expect(desk.refusal("recordFacts", stale)).toMatchObject({ code: "preview_stale" });
    const withoutReason = { fixtureId: 1, facts: FACTS.otherFinal, key: "no reason" };
    const settled = desk.refusal("recordFacts", withoutReason);
    expect(settled).toMatchObject({ code: "already_settled", facts: FACTS.final });
    expect(desk.refusal("recordFacts", withoutReason)).toEqual(settled);
  });

  it("leave results by hand alone and need no score for them, but settle what was only closed by hand", () => {
    const desk = matchInPlay();
    for (const gameId of [1, 2]) desk.accept("closeGame", { gameId });
    desk.accept("settleGame", { gameId: 1, winner: "opt3" });
    desk.accept("voidGame", { gameId: 3, reason });
    expect(changes(desk.record({ state: "final", score: [1, 1] }))).toBe("same settled same");
    desk.accept("resettleGame", { gameId: 2, push: true, reason });
    expect(changes(desk.record({ state: "final", score: [4, 1] }, { reason }))).toBe("same same same");
  });
});

describe("a postponed match", () => {
  it("is abandoned 48 hours after its start, and can still be corrected", () => {
    const desk = matchInPlay();
    desk.record(FACTS.postponed);
    desk.tick(KICK_OFF + 48 * HOUR - 1);
    expect(desk.statuses()).toEqual(["closed", "closed", "closed"]);
    desk.tick(KICK_OFF + 48 * HOUR);
    expect([desk.book.fixture(1)?.state, desk.bet(1).status, desk.gain()]).toEqual(["abandoned", "void", 0]);
    desk.record(FACTS.final, { reason });
    expect(desk.gain()).toBe(2500);
  });

  it("takes no bets on new markets, and keeps its bets if it gets a new start", () => {
    const desk = matchInPlay();
    desk.record(FACTS.postponed);
    desk.accept("putFixture", match([market("bothScore", [1.9, 1.9])]));
    expect(desk.answer("placeBet", desk.slip(4, 1, 100))).toBe("betting_closed");
    desk.accept("putFixture", match([], { startsAt: KICK_OFF + 99 * HOUR }));
    desk.kickOff(KICK_OFF + 100 * HOUR);
    expect([desk.book.fixture(1)?.facts, desk.bet(1).status]).toEqual([undefined, "open"]);
    expect(desk.statuses()).toEqual(["open", "open", "open", "open"]);
  });
});
