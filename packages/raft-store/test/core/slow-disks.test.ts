import { expect, test } from "vitest";
import { nodeId } from "../../src/units.ts";
import { CoreGroup, ELECTION_TICKS } from "./core-group.ts";

function ledByA(): CoreGroup {
  const group = new CoreGroup();
  group.elect("a");
  return group;
}

/** Runs until `a` has a successor. Each sync of the slow nodes takes three election time-outs. */
function electOnSlowDisks(group: CoreGroup, slow: readonly string[]): void {
  const waited = new Map<string, number>();
  for (const id of slow) group.stalled.add(id);
  for (let tick = 0; tick < 30 * ELECTION_TICKS && !group.leader; tick++) {
    group.run(1);
    for (const id of slow) {
      const ticks = group.node(id).writes.length === 0 ? 0 : (waited.get(id) ?? 0) + 1;
      waited.set(id, ticks % (3 * ELECTION_TICKS));
      if (ticks === 3 * ELECTION_TICKS) group.persistFirst(id);
    }
  }
}

test("a leader stays while all disks stall, also if a follower's returns a little earlier", () => {
  const group = ledByA();
  for (const id of ["a", "b", "c"]) group.stalled.add(id);
  group.propose("a", 1);
  group.run(10 * ELECTION_TICKS);
  group.stalled.delete("b");
  group.run(5 * ELECTION_TICKS);
  expect(group.core("a").status()).toMatchObject({ role: "leader", term: 1 });
  group.run(30 * ELECTION_TICKS);
  expect(group.core("a").status().role).not.toBe("leader");
});

test("after a long stall of all disks, a leader whose own still hangs resigns within a bound", () => {
  const group = ledByA();
  for (const id of ["a", "b", "c"]) group.stalled.add(id);
  group.propose("a", 1);
  group.run(100 * ELECTION_TICKS);
  group.stalled.delete("b");
  group.run(55 * ELECTION_TICKS);
  expect(group.core("a").status()).toMatchObject({ role: "leader", term: 1 });
  group.run(10 * ELECTION_TICKS);
  expect(group.core("a").status().role).not.toBe("leader");
});

test.each([[["b", "c"]], [["c"]]])(
  "a leader is elected although the syncs of %j outlast the time-out",
  (slow) => {
    const group = ledByA();
    // Only b has this entry, so only b can win.
    group.isolate("c");
    group.propose("a", 1);
    group.settle();
    group.crash("a");
    group.heal();
    electOnSlowDisks(group, slow);
    expect(group.leader).toBe("b");
  },
);

test.each<[string, string, (group: CoreGroup) => unknown]>([
  ["silent", "b", (group) => group.isolate("a")],
  [
    "silent",
    "b",
    (group) => [group.crash("a"), group.step("b", { type: "gone", nodeId: nodeId("a"), isSilent: true })],
  ],
  ["no-quorum", "a", (group) => group.isolate("a")],
  ["slow-disk", "a", (group) => [group.stalled.add("a"), group.propose("a", 1)]],
  ["transfer", "c", (group) => group.step("a", { type: "transfer", to: nodeId("b") })],
  [
    "disconnected",
    "b",
    (group) => [group.crash("a"), group.step("b", { type: "gone", nodeId: nodeId("a") })],
  ],
])("the loss of a leader is explained as %s on node %s", (reason, id, cause) => {
  const group = ledByA();
  cause(group);
  group.run(8 * ELECTION_TICKS);
  const losses = group
    .node(id)
    .events.flatMap((event) => (event.type === "LeaderChanged" && event.loss) || []);
  expect(losses).toMatchObject([{ reason }]);
});
