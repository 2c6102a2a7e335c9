import type { Commands, Fixture } from "@quorumbook/client";
import { expect, test } from "vitest";
import { MatchRunner } from "../../src/matches/match-runner.ts";

const AT = "2027-08-14T15:10:00Z";
const FED = {
  id: 7,
  live: { phase: "secondHalf", minute: 60, score: [1, 0], halfTime: [1, 0], validMs: 60_000, at: AT },
} as unknown as Fixture;

/** @returns the route and the body of each request, three minutes after the last report */
async function sentBy(press: (runner: MatchRunner) => Promise<unknown>, ok = true) {
  const sent: unknown[] = [];
  const call = async (route: string, { body }: { body: unknown }) => {
    sent.push([route.split("/").at(-1), body]);
    return { ok };
  };
  await press(
    new MatchRunner({ commands: { call } as unknown as Commands, now: () => Date.parse(AT) + 180_000 }),
  );
  return sent;
}

test("a goal takes the match from its feed, and has the minute of the press and no end", async () => {
  expect(await sentBy((runner) => runner.goal(FED, 1, 1))).toEqual([
    ["control", { by: "hand" }],
    ["live", { phase: "secondHalf", minute: 63, score: [1, 1], halfTime: [1, 0] }],
  ]);
});

test("the added time goes along with each later goal", async () => {
  const [, announced] = await sentBy((runner) => runner.addTime(FED, 0));
  expect(announced).toEqual(["live", expect.objectContaining({ minute: 63, added: 0 })]);
  const [, goal] = await sentBy((runner) => runner.goal({ ...FED, live: { ...FED.live!, added: 4 } }, 0, 1));
  expect(goal).toEqual(["live", expect.objectContaining({ score: [2, 0], added: 4 })]);
});

test("no score is sent if the match could not be taken over", async () => {
  expect(await sentBy((runner) => runner.goal(FED, 1, 1), false)).toHaveLength(1);
});

test("a match with a recorded half-time score starts its second half at that score", async () => {
  const fixture = {
    id: 7,
    control: "hand",
    facts: { state: "halfTime", halfTime: [2, 0] },
  } as unknown as Fixture;
  expect(await sentBy((runner) => runner.start(fixture))).toEqual([
    ["live", { phase: "secondHalf", minute: 46, score: [2, 0], halfTime: [2, 0] }],
  ]);
});
