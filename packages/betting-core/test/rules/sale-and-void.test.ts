// @module-tag feature
import { expect, test } from "vitest";
import { deskWith, match, reason, RESULT } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";

test("a bet that a tick sells is not refunded too when its postponed match lapses", () => {
  const desk = deskWith(
    match([RESULT], { inPlay: true, delayMs: 2_000, startsAt: START + 1_000, closesAt: START + 9 * DAY }),
  );
  const betId = desk.place(1, 1, 1_000);
  desk.kickOff(START + 1_000);
  desk.accept("recordFacts", { fixtureId: 1, facts: { state: "postponed" } });
  desk.accept("rescheduleGame", { gameId: 1, closesAt: START + 9 * DAY, reason });
  expect(desk.answer("requestCashOut", { actor: "alice", betId, price: 1, accept: "any" })).toBe("waiting");
  for (let tick = 0; tick < 2; tick++) desk.tick(START + 3 * DAY);
  const { status, payout } = desk.bet(betId);
  expect([desk.game(1).status, status]).toEqual(["settled", "cashedOut"]);
  expect(desk.statement()).toEqual(["stake -1000", `payout ${payout}`]);
});
