// Who may set which prices, and who hears of them.

import { expect, test } from "vitest";
import { deskWith, KICK_OFF, match, prices, reason, RESULT } from "../contract/desk.ts";
import { MODEL } from "../contract/live-desk.ts";
import { refused, told } from "../rules/edges.ts";
import { deskWithGame, lastAudit, oddsEvent, QUOTED } from "./games-desk.ts";

const gameId = 1;
const SAME = { gameId, ...QUOTED };
const OTHER = { gameId, odds: prices(1.9, 3.5, 4) };
const system = { actor: "system" };
const modelled = () => deskWith(match([{ type: "1x2", pricing: {} }], { model: MODEL }));

test("refused prices get the same refusal when they are repeated", () => {
  const desk = deskWithGame({ pricing: QUOTED });
  expect(refused(desk, "setPrices", { ...OTHER, ifPriceVersion: 7 })).toEqual({
    code: "prices_changed",
    priceVersion: 1,
  });
  expect(refused(desk, "setPrices", { ...OTHER, gameId: 2 })).toEqual({ code: "game_not_found", gameId: 2 });
});

test("only prices that differ are announced and audited, also if the system sends them", () => {
  const desk = deskWithGame({ pricing: { ...QUOTED, margin: 9_000 } });
  expect([told(desk, "setPrices", SAME), lastAudit(desk)?.action]).toEqual([[], "createGame"]);
  expect(oddsEvent(desk, "setPrices", { ...OTHER, ...system })).toMatchObject({
    odds: OTHER.odds,
    priceVersion: 2,
    caps: [expect.any(Number), 3_600, 3_000],
  });
  expect(lastAudit(desk)?.action).toBe("setPrices");
});

test("the odds of a formula have no price version", () => {
  const event = oddsEvent(deskWithGame({ marketType: "outright" }), "rescheduleGame", {
    gameId,
    closesAt: KICK_OFF,
    reason,
  });
  expect(event).toMatchObject({ gameId });
  expect(event).not.toHaveProperty("priceVersion");
});

test("a trader who confirms the model's odds takes the market over, and that is announced", () => {
  const desk = modelled();
  const event = oddsEvent(desk, "setPrices", { ...SAME, ...system });
  expect(event).toMatchObject({ pricedBy: "model" });
  expect(event).not.toHaveProperty("pricesOutOfDate");
  expect(event).not.toHaveProperty("decided");
  expect(oddsEvent(desk, "setPrices", SAME)).toMatchObject({ pricedBy: "hand" });
  expect(desk.answer("setPrices", { ...OTHER, ...system })).toBe("prices_changed");
  expect(desk.answer("setPrices", OTHER)).toBe("accepted");
});

test("the prices of a model that has been ended come too late", () => {
  const desk = modelled();
  desk.accept("setModel", { fixtureId: 1 });
  expect(desk.answer("setPrices", { ...SAME, ...system })).toBe("prices_changed");
});

test("the model's own odds need not be plausible", () => {
  const desk = modelled();
  desk.accept("setRules", { refuseImplausibleOdds: true, reason });
  const short = { gameId, odds: prices(1.1, 1.1, 1.1) };
  expect(desk.mending("setPrices", short, system)).toEqual(["invalid_request", "accepted"]);
});

test.each([{ refuseUnsafePricing: true }, { rules: { refuseImplausibleOdds: true } }])(
  "with %j, a withdrawn outcome hides no sure win",
  (config) => {
    const desk = deskWithGame({ pricing: QUOTED }, config);
    desk.accept("withdrawOutcome", { gameId, outcome: "opt3", reason });
    const answers = desk.mending("setPrices", { gameId, odds: prices(3, 3, 0) }, { odds: prices(2, 2, 0) });
    expect(answers).toEqual(["invalid_request", "accepted"]);
  },
);

test("prices that a person has confirmed are no guess any more", () => {
  const desk = deskWith(match([RESULT], { guess: { unknownSides: [] } }));
  desk.accept("setRules", { refuseGuessedPrices: true, reason });
  expect(desk.statuses()).toEqual(["suspended"]);
  desk.accept("setPrices", SAME);
  expect(desk.statuses()).toEqual(["open"]);
});

test("prices that come at the closing time leave the closing to the tick", () => {
  const desk = deskWith(match([RESULT]));
  desk.now = KICK_OFF;
  expect(told(desk, "setPrices", OTHER)).toEqual(["oddsChanged"]);
  expect(desk.tick(KICK_OFF)).toMatchObject([{ type: "gameClosed" }]);
});
