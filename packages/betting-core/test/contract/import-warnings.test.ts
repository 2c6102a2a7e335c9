// @module-tag feature
// What the dry run of an import warns of.
import { describe, expect, test } from "vitest";
import type { CommandOf } from "../../src/index.ts";
import { DAY } from "../fixtures.ts";
import {
  command,
  type Desk,
  deskWith,
  type Fields,
  KICK_OFF,
  market,
  match,
  reason,
  RESULT,
  TOTAL,
} from "./desk.ts";
import { firstHalf, lead, MODEL } from "./live-desk.ts";

const RENAMED = { participants: ["Gunners", "Chelsea"] };
const FEW_GOALS = { expectedGoals: [0.8, 0.7] } as const;
const updatePrices = true;

/** The warnings about the last of these rows. */
function warnings(desk: Desk, ...rows: Partial<Fields<"putFixture">>[]): string | undefined {
  const next = desk.book.importWarnings();
  const answers = rows.map((row) => next(command("putFixture", match([], row)) as CommandOf<"putFixture">));
  return answers.at(-1)?.warnings.join();
}

describe("what an import does not get", () => {
  test.each(["bet", "result"])("other names after a %s", (cause) => {
    const desk = deskWith(match([RESULT]));
    if (cause === "bet") desk.place(1, 1, 100);
    else desk.record({ state: "final", score: [1, 0] });
    expect([warnings(desk, {}), warnings(desk, RENAMED)]).toEqual(["", "names_differ"]);
  });

  test.each([{ markets: [market("1x2", [2, 3, 4])] }, { model: FEW_GOALS }])(
    "other prices without updatePrices: %j",
    (row) => {
      const desk = deskWith(match([RESULT], { model: MODEL }));
      expect([warnings(desk, row), warnings(desk, { ...row, updatePrices })]).toEqual(["prices_stay", ""]);
    },
  );

  test("a guess that replaces a guess gets all that it asks for", () => {
    const desk = deskWith(match([], { model: { ...MODEL, guessed: true } }));
    expect(warnings(desk, { model: { ...FEW_GOALS, guessed: true }, guess: { unknownSides: [] } })).toBe("");
  });
});

describe("a duplicate", () => {
  const TWIN = { ref: "twin" };

  test("is found among the earlier rows, under their latest names", () => {
    expect(warnings(deskWith(), {}, TWIN)).toBe("duplicate");
    expect(warnings(deskWith(), {}, RENAMED, TWIN)).toBe("");
  });

  test("is found in the book, unless an earlier row has moved it or the row is refused", () => {
    const desk = deskWith(match([]));
    expect(warnings(desk, { ref: "other", ...RENAMED }, TWIN)).toBe("duplicate");
    expect(warnings(desk, { startsAt: KICK_OFF + 2 * DAY }, TWIN)).toBe("");
    expect(warnings(desk, { ref: "no ref" })).toBe("");
  });

  test("is named for each of two stored matches", () => {
    const desk = deskWith(match([]));
    desk.accept("putFixture", match([], TWIN));
    expect([warnings(desk, {}), warnings(desk, TWIN)]).toEqual(["duplicate", "duplicate"]);
  });

  test.each(["abandoned", "postponed"])("is never a match that was %s", (state) => {
    const desk = deskWith(match([]));
    desk.accept("recordFacts", { fixtureId: 1, facts: { state } });
    expect(warnings(desk, TWIN)).toBe("");
  });

  test("is not the women's match, from version 4 on", () => {
    const women = { ...TWIN, competition: "Women" };
    expect([3, 4].map((version) => warnings(deskWith(match([]), { version }), women))).toEqual([
      "duplicate",
      "",
    ]);
  });
});

describe("a sure win", () => {
  /** Over 1.5 goals at 2.50 cannot lose together with under 2.5 at more than 1.67. */
  const GENEROUS = market("total", [2.5, 1.1], 1.5);
  const TIGHT = market("total", [1.5, 1.5], 2.5);
  const MODELLED = { ...TOTAL, pricing: {} };

  test("counts a suspended market, but no closed one", () => {
    const desk = deskWith(match([TOTAL, GENEROUS]));
    desk.accept("suspendGame", { gameId: 1, reason });
    expect(warnings(desk, {})).toBe("arbitrage");
    desk.accept("closeGame", { gameId: 1, reason });
    expect(warnings(desk, {})).toBe("");
  });

  test("is judged by the new odds of each market", () => {
    const desk = deskWith(match([TIGHT, GENEROUS]));
    expect(warnings(desk, { markets: [TOTAL], updatePrices })).toBe("arbitrage");
    const unsafe = market("total", [2.1, 2.1], 2.5);
    expect(warnings(deskWith(match([TOTAL])), { markets: [unsafe], updatePrices })).toBe("arbitrage");
  });

  test("counts a market that is out of date only with new odds", () => {
    const desk = deskWith(match([TOTAL], { inPlay: true }));
    desk.tick(KICK_OFF);
    expect(warnings(desk, { markets: [GENEROUS] })).toBe("");
    expect(warnings(desk, { markets: [GENEROUS, market("total", [1.8, 2], 2.5)], updatePrices })).toBe(
      "arbitrage",
    );
  });

  test("leaves out odds that move with the stakes", () => {
    const markets = [{ ...TOTAL, pricing: { prior: [5_000, 5_000] } }, GENEROUS];
    expect([warnings(deskWith(), { markets }), warnings(deskWith(match(markets)), {})]).toEqual(["", ""]);
  });

  test("counts the markets on the score of a leg", () => {
    expect(warnings(deskWith(), { markets: [TOTAL, GENEROUS], tie: { ref: "semi", leg: 1 } })).toBe(
      "arbitrage",
    );
  });

  test("counts the model's prices from their arrival until the model goes", () => {
    const desk = deskWith(match([MODELLED, GENEROUS], { model: MODEL }));
    expect(warnings(desk, {})).toBe("");
    lead(desk);
    expect(warnings(desk, {})).toBe("arbitrage");
    expect(warnings(desk, { model: FEW_GOALS, updatePrices })).toBe("");
    expect(warnings(desk, { sport: "basketball" })).toBe("");
  });

  test("foresees the prices that a new model gives its own markets before the match", () => {
    expect(warnings(deskWith(), { markets: [MODELLED, GENEROUS], model: MODEL })).toBe("arbitrage");
    expect(warnings(deskWith(), { markets: [TIGHT, GENEROUS], model: MODEL })).toBe("");
    const desk = deskWith(match([MODELLED], { model: FEW_GOALS, inPlay: true }));
    const row = { markets: [GENEROUS], model: MODEL, updatePrices };
    expect(warnings(desk, row)).toBe("arbitrage");
    desk.accept("setLive", firstHalf([0, 0]));
    expect(warnings(desk, row)).toBe("");
  });

  test("compares a new model with the stored prices by hand", () => {
    const desk = deskWith(match([MODELLED, GENEROUS], { model: FEW_GOALS }));
    expect(warnings(desk, { model: MODEL, updatePrices })).toBe("arbitrage");
  });
});
