import { expect, test } from "vitest";
import { unixMillis } from "../../src/units.ts";
import { CoreGroup } from "./core-group.ts";
import { mutatedGroup } from "./mutated-group.ts";

const space = (group: CoreGroup, id: string, low: boolean) => group.step(id, { type: "space", low });

const propose = (group: CoreGroup, id: string) =>
  group.step(id, {
    type: "propose",
    proposals: [{ seq: 1, data: new Uint8Array(1) }],
    settledBelow: 1,
    now: unixMillis(1),
  }).proposals[0];

function alone(Group = CoreGroup): CoreGroup {
  const group = new Group({ ids: ["a"] });
  group.tick("a");
  group.settle();
  return group;
}

test("a leader low on space refuses commands, still serves reads, and recovers when space is freed", async () => {
  const group = alone();
  space(group, "a", true);
  expect(propose(group, "a")).toMatchObject({ outcome: "refused", reason: "low-space" });
  expect(group.core("a").status().lastIndex).toBe(1);
  expect(group.step("a", { type: "readIndex", id: 1 }).reads).toMatchObject([{ outcome: "ready" }]);
  space(group, "a", false);
  group.settle();
  expect(group.step("a", { type: "readIndex", id: 2 }).reads).toMatchObject([{ outcome: "ready" }]);
  // The test must detect this mutant.
  const mutated = alone(await mutatedGroup("low-space-ignored"));
  space(mutated, "a", true);
  expect(propose(mutated, "a")).toMatchObject({ outcome: "sent" });
});

test("a leader low on space transfers leadership only to a voter with space", () => {
  for (const [full, heir] of [
    [["b"], "c"],
    [["b", "c"], "a"],
  ] as const) {
    const group = new CoreGroup();
    group.elect("a");
    for (const id of full) space(group, id, true);
    group.run(5);
    space(group, "a", true);
    group.run(5);
    expect(group.leader).toBe(heir);
  }
});

test("a leader refuses commands when a majority lacks space, but not for one follower of three", async () => {
  const outcome = (full: readonly string[], Group = CoreGroup) => {
    const group = new Group();
    group.elect("a");
    for (const id of full) space(group, id, true);
    group.run(5);
    return propose(group, "a");
  };
  expect(outcome(["b"])).toMatchObject({ outcome: "sent" });
  expect(outcome(["b", "c"])).toMatchObject({ outcome: "refused", reason: "low-space" });
  expect(outcome(["b", "c"], await mutatedGroup("followers-room-ignored"))).toMatchObject({
    outcome: "sent",
  });
});
