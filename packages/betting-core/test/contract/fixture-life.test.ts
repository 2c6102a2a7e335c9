// @module-tag feature
// The life of a fixture: its start, its names, and its non-runners.

import { describe, expect, it } from "vitest";
import { type CommandOf, unixMillis } from "../../src/index.ts";
import { HOUR, START } from "../fixtures.ts";
import {
  command,
  type Desk,
  deskWith,
  type Fields,
  FIRST_HALF,
  KICK_OFF,
  MARGIN,
  market,
  match,
  prices,
  RESULT,
  race,
  reason,
  TOTAL,
} from "./desk.ts";
import { firstHalf, inPlay, MODEL, oddsOf } from "./live-desk.ts";

function warningsOf(desk: Desk, fixture: Fields<"putFixture">) {
  return desk.book.importWarnings(unixMillis(desk.now))(
    command("putFixture", fixture) as CommandOf<"putFixture">,
  );
}

describe("the start", () => {
  it("is only a label once the half-time score is known", () => {
    for (const isInPlay of [false, true]) {
      const desk = deskWith(match([RESULT], { inPlay: isInPlay, delayMs: 3000 }));
      desk.record({ state: "halfTime", halfTime: [3, 0] });
      const before = desk.game(1);
      desk.accept("putFixture", match([], { startsAt: KICK_OFF + 5 * HOUR }));
      expect([desk.game(1), desk.book.fixture(1)?.startsAt]).toEqual([before, KICK_OFF + 5 * HOUR]);
      desk.answer("setPrices", { gameId: 1, odds: prices(1.1, 9, 20) });
      expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe(isInPlay ? "waiting" : "betting_closed");
      desk.record({ state: "final", score: [4, 0] });
    }
  });

  it("may move into the past, and the match begins at once", () => {
    const desk = deskWith(match([RESULT]));
    desk.accept("putFixture", match([TOTAL], { startsAt: START - 1 }));
    expect(desk.statuses()).toEqual(["closed", "closed"]);
    desk.accept("recordFacts", { fixtureId: 1, facts: { state: "final", score: [1, 0] } });
  });

  it("ends play after four hours, or at closesAt, also for a market that comes later", () => {
    const desk = inPlay([RESULT]);
    desk.tick(KICK_OFF + 4 * HOUR);
    desk.accept("putFixture", match([TOTAL]));
    expect(desk.statuses()).toEqual(["closed", "closed"]);
    desk.accept("putFixture", match([], { closesAt: KICK_OFF + 6 * HOUR }));
    expect([desk.statuses(), desk.game(2).closesAt]).toEqual([["open", "open"], KICK_OFF + 6 * HOUR]);
    desk.accept("putFixture", match([], { startsAt: KICK_OFF + 24 * HOUR }));
    expect(desk.game(2).closesAt).toBe(KICK_OFF + 28 * HOUR);
  });

  it("still closes a market that was reopened without times", () => {
    const desk = deskWith(match([RESULT]));
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("rescheduleGame", { gameId: 1, reason });
    expect(desk.game(1)).toMatchObject({ status: "open", closesAt: KICK_OFF });
  });

  it("is not postponed by a report about another start, or during play", () => {
    const desk = inPlay([RESULT]);
    const postponed = (startsAt: number) => ({ fixtureId: 1, facts: { state: "postponed", startsAt } });
    expect(desk.accept("recordFacts", postponed(KICK_OFF - HOUR)).changed).toBe(false);
    desk.accept("recordFacts", postponed(KICK_OFF));
    expect(desk.book.fixture(1)?.facts).toEqual({ state: "postponed" });
    desk.accept("setLive", firstHalf([0, 0]));
    expect(desk.book.fixture(1)?.state).toBe("scheduled");
    expect(desk.refusal("recordFacts", postponed(KICK_OFF))).toMatchObject({ phase: "firstHalf" });
  });

  it("makes a new fixture under the same ref, if the clock has abandoned the old one", () => {
    const desk = deskWith(match([RESULT]));
    desk.place(1, 1, 1000);
    desk.record({ state: "postponed" });
    desk.tick(KICK_OFF + 48 * HOUR);
    expect(desk.accept("putFixture", match([RESULT])).result).toBe("same");
    const again = match([RESULT], { startsAt: KICK_OFF + 200 * HOUR });
    expect(desk.accept("putFixture", again)).toMatchObject({ result: "created", fixtureId: 2, gameIds: [2] });
    desk.accept("setControl", { fixtureId: 1, by: "hand" });
    expect([desk.book.fixture("epl-1")?.id, desk.bet(1).status]).toEqual([2, "void"]);
    desk.accept("recordFacts", { fixtureId: 2, facts: { state: "abandoned" } });
    expect(desk.answer("putFixture", match([], { startsAt: KICK_OFF + 300 * HOUR }))).toBe("wrong_status");
  });
});

it("a suspension holds for later markets, and a later one replaces its reason", () => {
  const desk = deskWith(match([RESULT]));
  desk.accept("changeFixture", { fixtureId: 1, to: "suspended", reason: "Feed is silent" });
  desk.accept("putFixture", match([TOTAL]));
  expect(desk.accept("changeFixture", { fixtureId: 1, to: "suspended", reason: "Rumours" }).changed).toBe(
    true,
  );
  expect([desk.book.fixture(1)?.suspension, desk.game(1).reason, desk.game(2).reason]).toEqual([
    { reason: "Rumours", cause: "staff" },
    "Rumours",
    "Rumours",
  ]);
  desk.accept("changeFixture", { fixtureId: 1, to: "open" });
  desk.accept("putFixture", match([FIRST_HALF]));
  expect(desk.statuses()).toEqual(["open", "open", "open"]);
});

it("an abandonment keeps the half-time score, and what that has decided stands", () => {
  const desk = inPlay([FIRST_HALF, TOTAL, RESULT]);
  desk.record({ state: "halfTime", halfTime: [2, 1] });
  const { markets } = desk.record({ state: "abandoned" });
  expect(markets.map(({ change, grades }) => `${change} ${grades?.join(" ")}`)).toEqual([
    "same won lost lost",
    "settled won lost",
    "settled void void void",
  ]);
});

describe("names", () => {
  const renamed = match([TOTAL], { participants: ["Arsenal FC", "Chelsea"], startsAt: KICK_OFF + HOUR });

  it("follow an import until the first bet", () => {
    const desk = deskWith(match([RESULT]));
    expect(warningsOf(desk, renamed)).toEqual({ warnings: [] });
    desk.accept("putFixture", renamed);
    expect(desk.game(1)).toMatchObject({
      question: "Arsenal FC – Chelsea: Result",
      outcomes: [{ label: "Arsenal FC" }, {}, {}],
    });
  });

  it("stay after a bet, while the rest of the import counts, until an admin corrects them", () => {
    const desk = deskWith(match([RESULT]));
    desk.place(1, 1, 100);
    expect(warningsOf(desk, renamed)).toEqual({ warnings: ["names_differ"] });
    desk.accept("putFixture", renamed);
    expect(desk.book.fixture(1)).toMatchObject({ name: "Arsenal – Chelsea", startsAt: renamed.startsAt });
    desk.accept("renameFixture", {
      fixtureId: 1,
      participants: renamed.participants,
      competition: "Cup",
      reason,
    });
    expect([desk.bet(1).label, desk.game(2).question]).toEqual([
      "Arsenal FC",
      "Arsenal FC – Chelsea: Total 2.5",
    ]);
  });

  it.each([
    [["Chelsea", "Arsenal"]],
    [["Fulham", "Arsenal"]],
    [["Arsenal", "Chelsea", "Fulham"]],
    [["Draw", "Chelsea"]],
  ])("cannot become %j", (participants) => {
    const desk = deskWith(match([RESULT]));
    expect(desk.answer("putFixture", match([], { participants }))).toBe("invalid_request");
    expect(desk.answer("renameFixture", { fixtureId: 1, participants, reason })).toBe("invalid_request");
  });
});

describe("an import", () => {
  it("names the fixture with the same participants within 24 hours", () => {
    const desk = deskWith(match([RESULT]));
    const twin = (hours: number) =>
      match([], { ref: "other", participants: ["CHELSEA", "Arsenal"], startsAt: KICK_OFF + hours * HOUR });
    expect(warningsOf(desk, twin(24))).toEqual({ warnings: ["duplicate"], duplicateOf: "epl-1" });
    expect(warningsOf(desk, twin(25))).toEqual({ warnings: [] });
  });

  it("moves prices and models only with updatePrices", () => {
    const desk = deskWith(match([RESULT], { model: MODEL }));
    const moved = match([market("1x2", [1.5, 4, 6])], { model: { expectedGoals: [2, 1] } });
    expect([warningsOf(desk, moved).warnings, desk.accept("putFixture", moved).result]).toEqual([
      ["prices_stay"],
      "same",
    ]);
    expect(desk.accept("putFixture", { ...moved, updatePrices: true }).result).toBe("changed");
    expect([oddsOf(desk, 1), desk.book.fixture(1)?.model]).toMatchObject([[1.5, 4, 6], moved.model]);
    expect(desk.accept("putFixture", { ...moved, updatePrices: true }).result).toBe("same");
  });

  it("does not bring back the prices from before a goal", () => {
    const desk = inPlay([RESULT]);
    desk.accept("setLive", firstHalf([1, 0]));
    desk.accept("putFixture", match([RESULT], { updatePrices: true }));
    expect(desk.statuses()).toEqual(["suspended"]);
  });

  it.each([
    [
      "fair markets",
      [market("1x2", [2.16, 3.3, 3.51]), market("doubleChance", [1.31, 1.33, 1.7]), TOTAL],
      false,
    ],
    ["one market", [market("total", [2.1, 2.1], 2.5)], true],
    [
      "a result and a double chance",
      [market("1x2", [1.45, 4.5, 7]), market("doubleChance", [1.31, 1.33, 1.7])],
      true,
    ],
    [
      "totals in the wrong order",
      [market("total", [2.1, 1.7], 210.5), market("total", [1.7, 2.1], 215.5)],
      true,
    ],
    [
      "totals in the right order",
      [market("total", [1.7, 2.1], 210.5), market("total", [2.1, 1.7], 215.5)],
      false,
    ],
    [
      "a half and the whole",
      [market("total", [2.1, 1.7], 0.5), { ...market("total", [1.7, 2.1], 0.5), period: "firstHalf" }],
      true,
    ],
    [
      "a draw and a returned stake",
      [market("drawNoBet", [2.2, 1.6]), market("handicap", [1.6, 2.2], 0)],
      false,
    ],
  ])("warns of a sure win by %s, as the exposure does: %#", (_, markets, isSure) => {
    const desk = deskWith();
    const expected = isSure ? ["arbitrage"] : [];
    expect(warningsOf(desk, match(markets)).warnings).toEqual(expected);
    desk.accept("putFixture", match(markets));
    expect(desk.book.fixtureExposure(1)?.warnings).toEqual(expected);
  });
});

describe("a non-runner", () => {
  const TO_WIN = market("outright", [5, 11, 2, 6]);
  const TOP_2 = market("outright", [1.7, 3, 1.2, 2], 2);
  const TOP_3 = market("outright", [1.2, 1.5, 1.1, 1.3], 3);
  const out = { fixtureId: 1, participant: 1, deduction: "rule4", reason };

  it("leaves all markets, with Rule 4 from its price to win, and voids a market with too few", () => {
    const desk = deskWith(race(4, [TO_WIN, TOP_2, TOP_3]));
    const bets = [
      desk.place(1, 1, 100),
      desk.place(2, 1, 200),
      desk.place(2, 2, 10_000),
      desk.place(3, 4, 400),
    ];
    expect(
      desk.book.previewWithdrawal(command("withdrawRunner", out) as CommandOf<"withdrawRunner">),
    ).toMatchObject({
      voided: 3,
      refunded: 700,
      deduction: 20,
      betIds: [1, 2, 4],
      markets: [{ change: "withdrawn" }, { change: "withdrawn" }, { change: "voided", refunded: 400 }],
    });
    desk.accept("withdrawOutcome", { gameId: 2, outcome: "opt1", deduction: "rule4", reason });
    expect(desk.statuses()).toEqual(["suspended", "suspended", "voided"]);
    expect(desk.book.houseStatement().items[0]).toMatchObject({
      cause: "margin",
      amount: MARGIN,
      fixtureId: 1,
    });
    expect(desk.accept("withdrawRunner", out).changed).toBe(false);
    desk.record({ state: "final", order: [[3], [2]] });
    expect(bets.map((id) => desk.bet(id).payout)).toEqual([100, 200, 26_000, 400]);
  });

  it("stops quoted markets by hand until they have new prices, and no others", () => {
    const pool = { type: "outright", pricing: { strategy: "cpmm", prior: [2500, 2500, 2500, 2500] } };
    const desk = deskWith(race(4, [pool, TOP_2]));
    desk.accept("withdrawRunner", { ...out, deduction: 10 });
    expect(desk.answer("resumeGame", { gameId: 2 })).toBe("prices_out_of_date");
    desk.accept("setPrices", { gameId: 2, odds: prices(1.7, 2, 1.1, 1.4) });
    expect([desk.statuses(), oddsOf(desk, 2)]).toEqual([
      ["open", "suspended"],
      [null, 2, 1.1, 1.4],
    ]);
    desk.accept("resumeGame", { gameId: 2 });
  });

  it("is missing from markets that are added later", () => {
    const desk = deskWith(race(4, []));
    expect(desk.answer("withdrawRunner", out)).toBe("invalid_request");
    desk.accept("withdrawRunner", { ...out, deduction: 0 });
    desk.accept("putFixture", race(4, [TO_WIN, TOP_3]));
    expect([desk.statuses(), oddsOf(desk, 1)]).toEqual([
      ["open", "voided"],
      [null, 11, 2, 6],
    ]);
    desk.now = KICK_OFF;
    expect(desk.answer("recordFacts", { fixtureId: 1, facts: { state: "final", order: [[1]] } })).toBe(
      "outcome_withdrawn",
    );
  });
});

it("a book of version 2 refuses what is new, and raising it changes no market", () => {
  const desk = deskWith(match([RESULT, TOTAL], { inPlay: true }), { version: undefined } as never);
  desk.record({ state: "halfTime", halfTime: [2, 1] });
  expect([
    desk.answer("setLive", firstHalf([0, 0])),
    desk.answer("putFixture", match([], { sport: "tennis" })),
    desk.answer("putFixture", match([market("winner", [1.9, 1.9])])),
    desk.answer("recordFacts", { fixtureId: 1, facts: { state: "final", score: [2, 2], winner: 1 } }),
    desk.answer("resumeGame", { gameId: 1, keepPrices: true }),
  ]).toEqual(Array.from({ length: 5 }, () => "book_version"));
  const before = [desk.game(1), desk.game(2)];
  const entry = { index: desk.book.index + 1, at: desk.now, version: 3 };
  desk.book.apply(command("expire", { actor: "system" }), entry as never);
  expect([desk.game(1), desk.game(2)]).toEqual(before);
  desk.accept("setPrices", { gameId: 2, odds: prices(1.5, 2.5) });
  expect([desk.statuses(), oddsOf(desk, 2)]).toEqual([
    ["open", "suspended"],
    [null, null],
  ]);
});
