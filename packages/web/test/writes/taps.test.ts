import type { Commands, RoundSheet } from "@quorumbook/client";
import { expect, test } from "vitest";
import { checkBasis, pickText, requestOf, type Tap, tapOf } from "../../src/club/taps.ts";
import type { Write } from "../../src/writes/write.ts";

const PICK = { fixtureId: 1, pick: { score: [1, 0] } };
const JOKER = { fixtureId: 1, joker: true, roundId: "League Matchday 1" };

async function verdictOn(tap: Tap, seen: string, score: number[] | null, jokerOn = 0) {
  const matches = [1, 2, 3].map((id) => ({
    fixture: { id },
    pick: score && { score },
    joker: id === jokerOn,
  }));
  const value = { matches, moved: [], questions: [] } as unknown as RoundSheet;
  const commands = { call: async () => ({ ok: true, value, index: 1 }) } as unknown as Commands;
  const answer = await checkBasis({ ...requestOf(tap), basis: [seen] } as unknown as Write, commands);
  return answer === null ? "sent" : answer.ok ? "saved" : answer.problem.code;
}

test.each([PICK, JOKER])("a tap is read back from its write", (tap) => {
  expect(tapOf(requestOf(tap) as Write)).toEqual(tap);
});

test("a late pick is sent only while the book has the pick that its member saw", async () => {
  expect(
    await Promise.all([null, [1, 0], [2, 3]].map((score) => verdictOn(PICK, pickText(null), score))),
  ).toEqual(["sent", "saved", "pick_replaced"]);
});

test("a late joker is sent only while the joker is where its member saw it", async () => {
  expect(await Promise.all([2, 1, 3].map((on) => verdictOn(JOKER, "2", null, on)))).toEqual([
    "sent",
    "saved",
    "pick_replaced",
  ]);
});
