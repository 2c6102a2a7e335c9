import type { DemoKill, DemoState } from "@quorumbook/client";
import { expect, test } from "vitest";
import { hindranceOf, isNeeded, type LogPicture, nextPicture } from "../../src/stores/log-picture.ts";

/** The bets of each node. A null is a node that is down. The first one that runs leads, if it has a majority. */
function stateOf(counts: (number | null)[], lastKill: DemoKill | null = null): DemoState {
  const leads =
    counts.filter((bets) => bets !== null).length > 1 ? counts.findIndex((bets) => bets !== null) : -1;
  const nodes = counts.map((bets, at) => ({
    name: `n${at}`,
    state: bets === null ? "down" : "up",
    role: bets === null ? "unknown" : at === leads ? "leader" : "follower",
    logIndex: 9,
    bets,
  }));
  return { nodes, lastKill } as unknown as DemoState;
}
const kill = (pauseMs: number | null): DemoKill => ({ node: "n0", at: new Date(900).toISOString(), pauseMs });
/** The states come a second apart. */
const after = (...states: DemoState[]) =>
  states.reduce<LogPicture | null>((before, state, at) => nextPicture(before, state, 1_000 * at), null)!;

test("a kill leaves one mark, which gets its pause when that is measured", () => {
  const picture = after(
    stateOf([2, 2, 2]),
    stateOf([null, 2, 2], kill(null)),
    stateOf([null, 9, 9], kill(40)),
  );
  expect(picture.columns.slice(0, 3)).toEqual([
    { bets: 9, leader: "n1" },
    { since: 900, ms: 40, isTimed: true },
    { bets: 2, leader: undefined },
  ]);
  expect(picture.reached).toEqual({ n0: 2, n1: 9, n2: 9 });
});

test("there is no block before the first bet, however long the log is, and an earlier kill leaves no mark", () => {
  expect(after(stateOf([0, 0, 0], kill(40)), stateOf([0, 0, 0], kill(40)))).toMatchObject({
    columns: [],
    pause: undefined,
  });
});

test("an accumulator counts as a bet", () => {
  const state = stateOf([2]);
  expect(after({ ...state, nodes: [{ ...state.nodes[0]!, multiples: 1 }] }).reached).toEqual({ n0: 3 });
});

test("a follower that was asked later is not drawn ahead of its leader", () => {
  expect(after(stateOf([1, 1, 1]), stateOf([5, 7, 4])).columns[0]).toEqual({ bets: 5, leader: "n0" });
});

test("after an outage, the pause is that of the outage, and not that of an earlier kill", () => {
  const [well, out] = [stateOf([1, 1, 1], kill(40)), stateOf([null, null, 1], kill(40))];
  const before = [stateOf([1, 1, 1]), well];
  expect(after(...before).pause?.ms).toBe(40);
  expect(after(...before, out, out).pause).toMatchObject({ since: 2_000, ms: null });
  expect(after(...before, out, out, well, well).pause?.ms).toBe(2_000);
});

test("an outage counts, even if the report before it caught the leader dying", () => {
  const well = stateOf([1, 1, 1]);
  const silent = {
    ...well,
    nodes: well.nodes.map((node, at) => (at === 0 ? { ...node, role: "unknown" as const } : node)),
  };
  expect(after(well, silent, stateOf([null, null, 1])).pause).toMatchObject({ since: 2_000, ms: null });
});

test("no pause is named if the leader has changed unseen, or if the page was opened during the outage", () => {
  expect(
    after(stateOf([1, 1, 1]), stateOf([1, 1, 1], kill(40)), stateOf([null, 1, 1], kill(40))).pause,
  ).toBeUndefined();
  const out = stateOf([null, null, 1]);
  expect(after(out, out, stateOf([1, 1, 1])).pause).toBeUndefined();
});

test("bets wait when two of three nodes are down, and a removed node does not count", () => {
  expect([hindranceOf(stateOf([null, 1, 1])), hindranceOf(stateOf([null, null, 1]))]).toEqual([
    undefined,
    "no-majority",
  ]);
  const three = stateOf([1, 1, 1]);
  const two = {
    ...three,
    nodes: three.nodes.map((node, at) => (at === 2 ? { ...node, isRemoved: true as const } : node)),
  };
  expect([isNeeded(three, "n1"), isNeeded(two, "n1"), isNeeded(two, "n2")]).toEqual([false, true, false]);
});
