// @module-tag feature
// Work that visits the games of a tie or the open draws reads no game of the archive.

import { expect, test } from "vitest";
import { command, KICK_OFF, market, match, reason } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { game } from "../games/games-desk.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

function archiveFirstGame(desk: ArchivingDesk): void {
  desk.policy = { rows: 1 };
  desk.age(100);
  expect(stateOf.get(desk.book)!.games.isArchived(1)).toBe(true);
}

test("a leg of a tie can change when the market on that tie is in the archive", () => {
  const desk = new ArchivingDesk();
  const second = { ref: "leg-2", startsAt: KICK_OFF + 200 * DAY, tie: { ref: "semi", leg: 2 } };
  desk.accept("putFixture", match([market("winner", [1.9, 1.9])], { tie: { ref: "semi", leg: 1 } }));
  desk.accept("putFixture", match([], second));
  desk.accept("voidGame", { gameId: 1 });
  desk.record({ state: "final", score: [1, 0] });
  archiveFirstGame(desk);
  const { outcome } = desk.log(command("changeFixture", { fixtureId: 2, to: "suspended" }));
  expect(outcome.status).toBe("accepted");
});

test("only a draw that takes bets keeps the unhashed history within 4096 leaves", () => {
  const desk = new ArchivingDesk();
  for (const digits of [
    ["a", "b"],
    ["c", "d"],
  ]) {
    const draw = { commitments: digits.map((digit) => digit.repeat(64)), revealBy: START + 200 * DAY };
    desk.accept("createGame", game({ category: "virtual", draw }));
  }
  desk.accept("voidGame", { gameId: 1 });
  archiveFirstGame(desk);
  const backlogAfter = (leaves: number): number => {
    for (let left = leaves; left > 0; left--) desk.accept("addBankroll", { amount: 1, reason });
    return desk.book.history.hash(0);
  };
  expect(backlogAfter(4_096 - backlogAfter(0))).toBe(4_096);
  expect(backlogAfter(1)).toBeLessThan(4_096);
  desk.accept("voidGame", { gameId: 2 });
  expect(backlogAfter(100)).toBeGreaterThan(4_096);
});
