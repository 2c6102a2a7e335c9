import { expect, test } from "vitest";
import type { Cluster } from "../../src/core/configuration.ts";
import type { MembershipChange, MembershipOutcome } from "../../src/core/effects.ts";
import { nodeId, unixMillis } from "../../src/units.ts";
import { CoreGroup, diskWith, ELECTION_TICKS, groupFrom, type GroupOptions } from "./core-group.ts";
import { mutatedGroup } from "./mutated-group.ts";

/** The incarnation of node x is "x1", or "x2" once x is in `emptied`. */
function incarnations(emptied: ReadonlySet<string> = new Set()): GroupOptions {
  return { optionsOf: (id) => ({ incarnation: `${id}${emptied.has(id) ? 2 : 1}` }) };
}

function clusterOf(group: CoreGroup): Cluster | undefined {
  const core = group.core("a");
  return core.configurationAt(core.log.lastIndex).configuration.cluster;
}

function ask(group: CoreGroup, change: MembershipChange): MembershipOutcome | undefined {
  const { membership } = group.step("a", { type: "changeMembership", id: 1, change, now: unixMillis(1) });
  group.run(3);
  return membership[0];
}

const d = nodeId("d");
const ADD = { type: "add-learner", nodeId: d, address: "d:1" } as const;

test("commands and operators wait until every first member has the bindings on disk", () => {
  const group = new CoreGroup({ ...incarnations(), beginsWithAll: true });
  group.isolate("c");
  group.elect("a");
  expect(group.propose("a", 1).proposals).toMatchObject([{ outcome: "refused" }]);
  expect(ask(group, ADD)).toMatchObject({ reason: "starting" });
  group.loses = ({ to }) => to === "c" && clusterOf(group) !== undefined;
  group.run(3);
  expect(clusterOf(group)).toEqual({
    bound: new Map(Object.entries({ a: "a1", b: "b1", c: "c1" })),
    begun: false,
  });
  group.heal();
  group.run(3);
  group.propose("a", 2);
  group.settle();
  expect(group.commands("c")).toEqual(["command 2"]);
});

test("a log with commands waits for nobody, and gets no cluster entry while a member is away", () => {
  const group = groupFrom(
    { a: diskWith([1]), b: diskWith([1]), c: diskWith([1]) },
    { ...incarnations(), beginsWithAll: true },
  );
  group.isolate("c");
  group.elect("a");
  group.run(3);
  expect(group.propose("a", 1).proposals).toMatchObject([{ outcome: "sent" }]);
  expect(clusterOf(group)).toBeUndefined();
  group.heal();
  group.run(3);
  expect(clusterOf(group)).toMatchObject({ begun: true });
});

/** Only a and c have a command. Then a dies and c loses its disk. */
function leaderAfterLostDisk(Group = CoreGroup): string | undefined {
  const emptied = new Set<string>();
  const group = new Group(incarnations(emptied));
  group.elect("a");
  group.isolate("b");
  group.propose("a", 1);
  group.settle();
  group.crash("a");
  emptied.add("c");
  group.wipe("c");
  group.heal();
  group.run(10 * ELECTION_TICKS);
  return group.leader;
}

test("the vote of an emptied member cannot elect a leader that lacks a committed command", async () => {
  expect(leaderAfterLostDisk()).toBeUndefined();
  expect(leaderAfterLostDisk(await mutatedGroup("other-incarnation-counted"))).toBe("b");
});

test("a learner may lose its disk; its promotion binds the new one, and the binding outlasts its removal", () => {
  const emptied = new Set<string>();
  const group = new CoreGroup({ ...incarnations(emptied), joining: ["d"] });
  group.elect("a");
  ask(group, ADD);
  emptied.add("d");
  group.wipe("d");
  group.run(3);
  expect(group.terms("d")).toEqual(group.terms("a"));
  expect(group.node("a").events.map(({ type }) => type)).not.toContain("LogRegressed");
  for (const type of ["promote", "remove"] as const)
    expect(ask(group, { type, nodeId: d })).toMatchObject({ outcome: "appended" });
  expect(clusterOf(group)?.bound.get(d)).toBe("d2");
});

test("a joiner receives a snapshot, not a log whose start names no machine version", () => {
  const disk = diskWith([1]);
  disk.entries = disk.entries.map((entry) => ({ ...entry, type: "noop", data: new Uint8Array(0) }));
  const group = groupFrom({ a: disk }, { ...incarnations(), joining: ["d"] });
  group.elect("a");
  expect(group.core("a").needsSnapshot).toBe(true);
  expect(ask(group, ADD)).toMatchObject({ reason: "starting" });
  group.snapshot("a", 3, 0);
  group.restart("a");
  group.elect("a");
  ask(group, ADD);
  expect(group.node("a").snapshotsNeeded).toEqual(["d"]);
});

test("a candidate with a short time-out and an old log does not keep the others from campaigning", () => {
  const group = groupFrom(
    { a: diskWith([1, 1]), b: diskWith([1]) },
    { preVote: false, optionsOf: (id) => ({ electionTicks: id === "a" ? 50 : 10 }) },
  );
  group.run(200);
  expect(group.leader).toBe("a");
});
