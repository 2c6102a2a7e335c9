import type { DemoState } from "@quorumbook/client";
import { expect, test } from "vitest";
import { isStuck, type LogPicture, nextPicture } from "../../src/stores/log-picture.ts";

/** The first node that answers leads. A null is a node that is down. */
const stateOf = (indexes: (number | null)[], pauseMs?: number | null) =>
  ({
    nodes: indexes.map((logIndex, at) => ({
      name: `n${at}`,
      state: logIndex === null ? "down" : "up",
      role: at === indexes.findIndex((index) => index !== null) ? "leader" : "follower",
      logIndex,
    })),
    lastKill: pauseMs === undefined ? null : { node: "n0", at: "12:00", pauseMs },
  }) as unknown as DemoState;
const after = (...states: DemoState[]) => states.reduce<LogPicture | null>(nextPicture, null);

test("a kill leaves one mark, which gets its pause when that is measured", () => {
  const picture = after(stateOf([2, 2, 2]), stateOf([null, 2, 2], null), stateOf([null, 9, 9], 40));
  expect(picture?.columns.slice(0, 3)).toEqual([
    { index: 9, leader: "n1" },
    { killedAt: "12:00", pauseMs: 40 },
    { index: 2, leader: undefined },
  ]);
  expect(picture?.reached).toEqual({ n0: 2, n1: 9, n2: 9 });
});

test("nothing grows while the log stands still, and an earlier kill leaves no mark", () => {
  expect(after(stateOf([1, 1, 1], 40), stateOf([1, 1, 1], 40))?.columns).toHaveLength(1);
});

test("bets wait when two of three nodes are down", () => {
  expect([isStuck(stateOf([null, 1, 1])), isStuck(stateOf([null, null, 1]))]).toEqual([false, true]);
});
