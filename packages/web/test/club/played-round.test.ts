import { expect, test } from "vitest";
import { firstInPlayedRound } from "../../src/club/played-round.ts";

const played = [
  { id: 1, participants: ["Hill", "Vale"], round: "Round 1" },
  { id: 2, participants: ["Port", "Mill"], round: "Round 2" },
];
const chosen = { id: 3, participants: ["Hill", "Port"], round: "Round 1" };
const sameRound = { id: 4, participants: ["Vale", "Mill"], round: "Round 1" };
const nextRound = { id: 5, participants: ["Mill", "Hill"], round: "Round 2" };

test("a match may move into a new round, together with the others of its round", () => {
  expect(firstInPlayedRound([chosen, sameRound], "round 1", played)).toMatchObject({ team: "Hill" });
  expect(firstInPlayedRound([chosen, sameRound], "Round 3", played)).toBeUndefined();
});

test("a match that moves along and keeps its round must not join a finished one either", () => {
  expect(firstInPlayedRound([chosen, sameRound, nextRound], "Round 3", played)).toEqual({
    match: nextRound,
    team: "Mill",
    round: "Round 2",
  });
});

test("the second leg of a tie may share the round of the first", () => {
  expect(firstInPlayedRound([{ ...chosen, stage: "cup" }], "Round 1", played)).toBeUndefined();
});
