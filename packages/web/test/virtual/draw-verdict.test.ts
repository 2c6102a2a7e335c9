import { createHash } from "node:crypto";
import { verifyDraw } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import type { DrawValues } from "../../src/virtual/draw-claim.ts";
import { type DrawnGame, drawVerdict } from "../../src/virtual/draw-verdict.ts";

const SEEDS = [Buffer.alloc(32, 1), Buffer.alloc(32, 2)];
const VALUES: DrawValues = {
  gameId: 7,
  commitments: SEEDS.map((seed) => createHash("sha256").update(seed).digest("hex")),
  seeds: SEEDS.map((seed) => seed.toString("hex")),
  weights: [1, 1],
  closing: { size: 3, root: "aa".repeat(32) },
};
const drawn = verifyDraw(VALUES);
const winner = drawn.valid ? drawn.winner : "";
const loser = winner === "opt1" ? "opt2" : "opt1";
const GAME: DrawnGame = {
  id: 7,
  status: "settled",
  winner,
  outcomes: [
    { key: "opt1", label: "Red" },
    { key: "opt2", label: "Black" },
  ],
};

test("a draw is right once the house's signature covers its history, and not before", () => {
  expect(drawVerdict(VALUES, GAME, "signed")).toMatchObject({
    tone: "good",
    title: expect.stringMatching(/^Draw verified: (Red|Black)$/),
  });
  for (const closing of [null, "insecure", "unknown"] as const) {
    const { tone, title } = drawVerdict(VALUES, GAME, closing);
    expect(tone).toBe("open");
    expect(title).not.toContain("right");
  }
});

test.each(["unsigned", "other-key"] as const)("a history that is %s makes it bad", (closing) => {
  expect(drawVerdict(VALUES, GAME, closing).tone).toBe("bad");
});

test("a sound draw of another game proves nothing of this one", () => {
  const { tone, title } = drawVerdict(VALUES, { ...GAME, id: 8 }, "signed");
  expect(tone).toBe("bad");
  expect(title).toContain("a different game");
});

test("the draw is compared with the winner that was paid, not the one that the values claim", () => {
  const paidOther = drawVerdict({ ...VALUES, winner }, { ...GAME, winner: loser }, "signed");
  expect(paidOther).toMatchObject({ tone: "bad", title: expect.stringContaining("Verification failed") });
});

test("values without a game give a winner, but no verdict on the payout", () => {
  const { tone, title } = drawVerdict({ ...VALUES, winner }, undefined, "signed");
  expect(tone).toBe("good");
  expect(title).toMatch(/^Result from this data: Outcome \d$/);
});
