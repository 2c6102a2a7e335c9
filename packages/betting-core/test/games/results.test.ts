// Settling, correcting and voiding a game by hand.

import { expect, test } from "vitest";
import { decodeCommand, DEFAULT_PRICING, encodeCommand } from "../../src/index.ts";
import { command, type Desk, deskWith, reason } from "../contract/desk.ts";
import { atVersion, refused } from "../rules/edges.ts";
import { deskWithGame, game, lastAudit } from "./games-desk.ts";

const gameId = 1;
const FIRST = { gameId, winner: "opt1" };

/** The second of its three outcomes is withdrawn. */
function closed(): Desk {
  const desk = deskWithGame();
  desk.accept("withdrawOutcome", { gameId, outcome: "opt2", reason });
  desk.accept("closeGame", { gameId });
  return desk;
}

test.each([
  [["opt1", "opt2", "opt4"], "unknown_outcome", "opt4"],
  [["opt1", "Red"], "unknown_outcome", "Red"],
  [["opt1", "opt2"], "outcome_withdrawn", "opt2"],
])("the winners %j are refused with %s for %s, also when repeated", (winners, code, outcome) => {
  expect(refused(closed(), "settleGame", { gameId, winners })).toEqual({ code, outcome });
});

test("the other refusals of a result keep their details when repeated", () => {
  const desk = closed();
  const other = { gameId, winner: "opt3" };
  expect(refused(desk, "settleGame", { ...FIRST, gameId: 2 })).toEqual({ code: "game_not_found", gameId: 2 });
  expect(refused(desk, "resettleGame", { ...FIRST, reason, voided: true })).toEqual({
    code: "wrong_status",
    gameStatus: "closed",
  });
  desk.accept("settleGame", FIRST);
  expect(refused(desk, "settleGame", other)).toMatchObject({ code: "already_settled", winner: "opt1" });
  expect(refused(desk, "resettleGame", { ...other, reason, previewHash: "old" })).toMatchObject({
    code: "preview_stale",
  });
});

test("a stale preview has no new hash once its winner is withdrawn", () => {
  const desk = deskWithGame();
  desk.accept("closeGame", { gameId });
  const stale = { ...FIRST, previewHash: "old", key: "the-result" };
  expect(desk.answer("settleGame", stale)).toBe("preview_stale");
  desk.accept("withdrawOutcome", { gameId, outcome: "opt1", reason });
  expect(desk.refusal("settleGame", stale)).toEqual({ code: "preview_stale", previewHash: "" });
});

test("an empty list of winners is not written as a push", () => {
  expect(() => encodeCommand(command("settleGame", { gameId, winners: [] }))).toThrow("winners");
});

test("a push that also names winners is written as a push", () => {
  const push = command("settleGame", { gameId, push: true });
  expect(decodeCommand(encodeCommand(Object.assign({ winners: ["opt1"] }, push)))).toEqual(push);
});

test("bytes with both a winner and a push are malformed", () => {
  const bytes = encodeCommand(command("settleGame", FIRST));
  expect(() => decodeCommand(Uint8Array.of(...bytes, 0))).toThrow("both winner and winners");
});

test.each([
  [1, false],
  [2, true],
] as const)(
  "a correction's loss beyond the margin is audited from version 2 on (version %i)",
  (version, isAudited) => {
    const desk = deskWithGame({ pricing: { ...DEFAULT_PRICING, margin: 1_000 } }, atVersion(version));
    const cover = desk.place(1, 1, 900);
    const { potentialPayout } = desk.bet(desk.place(1, 2, 1_500, "bob"));
    desk.accept("voidBet", { betId: cover, reason, force: true });
    desk.accept("closeGame", { gameId });
    desk.accept("settleGame", FIRST);
    desk.accept("resettleGame", { gameId, winner: "opt2", reason });
    expect(lastAudit(desk)?.after?.["marginExceededBy"]).toBe(
      isAudited ? potentialPayout - 1_500 - 1_000 : undefined,
    );
  },
);

test("a withdrawal that costs a market maker more than its virtual stake needs force, even within the margin", () => {
  const desk = deskWithGame({ pricing: { strategy: "cpmm", virtualStake: 10_000, margin: 1_000_000 } });
  for (const outcome of [1, 2]) desk.accept("placeBet", desk.slip(1, outcome, 20_000, { accept: "any" }));
  const answers = desk.mending("withdrawOutcome", { gameId, outcome: "opt1", reason }, { force: true });
  expect(answers).toEqual(["margin_exceeded", "accepted"]);
  expect(lastAudit(desk)?.after).toHaveProperty("allowanceExceededBy");
});

test("a withdrawal from a pool leaves the house without a risk", () => {
  const desk = deskWithGame({ pricing: { strategy: "tote" } });
  for (const outcome of [1, 2, 3]) desk.place(1, outcome, 1_000);
  desk.accept("withdrawOutcome", { gameId, outcome: "opt1", reason });
  expect(desk.book.totals().exposure).toBe(0);
});

test("a void keeps the time of the closing, even the time 0, and needs no reason", () => {
  const desk = deskWith();
  desk.now = 0;
  desk.accept("createGame", game());
  desk.accept("closeGame", { gameId });
  desk.now = 1;
  const { events } = desk.apply(command("voidGame", { gameId }));
  expect(events).toContainEqual(expect.objectContaining({ type: "gameVoided", gameId }));
  expect(desk.game(1).closedAt).toBe(0);
  expect(lastAudit(desk)).not.toHaveProperty("reason");
});
