import { expect, test } from "vitest";
import { configuration, encodeConfiguration, NO_MEMBERS } from "../../src/core/configuration.ts";
import type { MembershipChange } from "../../src/core/effects.ts";
import type { Entry } from "../../src/core/entry.ts";
import { RaftCore } from "../../src/core/raft-core.ts";
import { seededRandom } from "../../src/core/random.ts";
import { logIndex, nodeId, term, unixMillis } from "../../src/units.ts";
import { CoreGroup, diskWith, ELECTION_TICKS, entriesOf, groupFrom } from "./core-group.ts";
import { mutatedGroup } from "./mutated-group.ts";

const change = (group: CoreGroup, id: string, what: MembershipChange) =>
  group.step(id, { type: "changeMembership", id: 1, change: what, now: unixMillis(1) }).membership[0];

const D = nodeId("d");

test("a configuration is in force from the moment it is appended (§6)", () => {
  const group = new CoreGroup();
  group.elect("a");
  expect(change(group, "a", { type: "remove", nodeId: nodeId("c") })).toMatchObject({ outcome: "appended" });
  expect(
    group
      .core("a")
      .status()
      .members.map((member) => member.nodeId),
  ).toEqual(["a", "b"]);
});

test("no change before the leader has committed in its own term, nor two at once (Ongaro's correction of 2015)", () => {
  const group = groupFrom({ a: diskWith([1]), b: diskWith([1]), c: diskWith([1]) });
  group.loses = ({ message }) => message.type === "AppendEntriesReply";
  group.elect("a");
  const add = { type: "add-learner", nodeId: D, address: "d:1" } as const;
  expect(change(group, "a", add)).toMatchObject({ outcome: "refused", reason: "in-progress" });
  group.heal();
  group.run(3);
  expect(change(group, "a", add)).toMatchObject({ outcome: "appended" });
  expect(change(group, "a", { type: "remove", nodeId: nodeId("b") })).toMatchObject({
    reason: "in-progress",
  });
});

test("the leader drops the commands of a removed node that has not learned of its removal", () => {
  const group = new CoreGroup();
  group.elect("a");
  group.isolate("c");
  change(group, "a", { type: "remove", nodeId: nodeId("c") });
  group.settle();
  group.heal();
  for (const id of ["b", "c"])
    expect(group.propose(id, 1, `from ${id}`).proposals).toMatchObject([{ outcome: "sent" }]);
  group.settle();
  expect(group.commands("a")).toEqual(["from b"]);
});

test("a configuration whose entry is truncated is undone (§6)", () => {
  const group = new CoreGroup();
  group.elect("a");
  group.isolate("a");
  change(group, "a", { type: "remove", nodeId: nodeId("c") });
  group.settle();
  group.crash("a");
  group.run(40);
  group.restart("a");
  group.heal();
  group.run(10);
  expect(
    group
      .core("a")
      .status()
      .members.map((member) => member.nodeId),
  ).toEqual(["a", "b", "c"]);
});

test("a learner that has never answered is not promoted, however short the log is", () => {
  const group = new CoreGroup();
  group.elect("a");
  change(group, "a", { type: "add-learner", nodeId: D, address: "d:1" });
  group.run(2);
  expect(change(group, "a", { type: "promote", nodeId: D })).toMatchObject({
    outcome: "refused",
    reason: "not-caught-up",
  });
});

/** Silences members for long enough that the leader notices. */
function silent(group: CoreGroup, ...ids: string[]): void {
  for (const id of ids) group.crash(id);
  group.run(2 * ELECTION_TICKS + 1);
}

test("a removal is refused unless a majority of the remaining voters has replied to this leader", async () => {
  const outcome = (Group = CoreGroup) => {
    const group = new Group();
    group.elect("c");
    group.crash("c");
    while (group.leader === undefined) group.run(1);
    const { leader } = group;
    return change(group, leader, { type: "remove", nodeId: nodeId(leader === "a" ? "b" : "a") });
  };
  expect(outcome()).toMatchObject({ outcome: "refused", reason: "not-caught-up" });
  expect(outcome(await mutatedGroup("silent-voter-counted"))).toMatchObject({ outcome: "appended" });
});

test("a dead learner is not promoted, even with a complete log", () => {
  const group = new CoreGroup({ learners: ["d"] });
  group.elect("a");
  silent(group, "d");
  expect(change(group, "a", { type: "promote", nodeId: D })).toMatchObject({ reason: "not-caught-up" });
});

test.each(["remove", "demote"] as const)(
  "the leader refuses to %s a live member if the remaining voters could not commit the change",
  (type) => {
    const group = new CoreGroup();
    group.elect("a");
    silent(group, "c");
    expect(change(group, "a", { type, nodeId: nodeId("b") })).toMatchObject({ reason: "not-caught-up" });
    expect(change(group, "a", { type, nodeId: nodeId("a") })).toMatchObject({ reason: "not-caught-up" });
    expect(change(group, "a", { type, nodeId: nodeId("c") })).toMatchObject({ outcome: "appended" });
  },
);

test("a dead member of three is replaced by a new one", () => {
  const group = new CoreGroup({ joining: ["d"] });
  group.elect("a");
  silent(group, "c");
  const changes: MembershipChange[] = [
    { type: "add-learner", nodeId: D, address: "d:1" },
    { type: "promote", nodeId: D },
    { type: "remove", nodeId: nodeId("c") },
  ];
  for (const next of changes) {
    expect(change(group, "a", next)).toMatchObject({ outcome: "appended" });
    group.run(3);
  }
  const { members, commitIndex, lastIndex } = group.core("d").status();
  expect(members.map((member) => member.nodeId)).toEqual(["a", "b", "d"]);
  expect(commitIndex).toBe(lastIndex);
});

test("leadership is not transferred to a dead member, even with a complete log", () => {
  const group = new CoreGroup();
  group.elect("a");
  silent(group, "b");
  group.step("a", { type: "transfer" });
  group.settle();
  expect(group.leader).toBe("c");
});

test("promoting a voter or a non-member is invalid, not a matter of catching up", () => {
  const group = new CoreGroup();
  group.elect("a");
  for (const id of ["a", "b", "nobody"]) {
    expect(change(group, "a", { type: "promote", nodeId: nodeId(id) })).toMatchObject({
      outcome: "refused",
      reason: "invalid",
    });
  }
});

test("a learner catches up, and votes only once promoted (thesis §4.2.1)", () => {
  const group = new CoreGroup({ learners: ["d"] });
  group.elect("a");
  group.run(2);
  expect(change(group, "a", { type: "promote", nodeId: D })).toMatchObject({ outcome: "appended" });
  group.run(2);
  expect(
    group
      .core("b")
      .status()
      .members.find((member) => member.nodeId === "d")?.voter,
  ).toBe(true);
});

test("a leader that removes itself commits the change without its own vote, then steps down (thesis §4.2.2)", () => {
  const group = new CoreGroup();
  group.elect("a");
  change(group, "a", { type: "remove", nodeId: nodeId("a") });
  group.settle();
  group.run(3);
  expect(group.core("a").status().role).not.toBe("leader");
  expect(group.leader).toBeDefined();
  expect(group.leader).not.toBe("a");
});

test("a member that cannot campaign stops protecting a silent leader, and votes", () => {
  const group = new CoreGroup({ learners: ["d"] });
  group.elect("a");
  expect(group.core("d").status().leader).toBe("a");
  group.crash("a");
  for (let i = 0; i < 5 * ELECTION_TICKS; i++) {
    group.tick("d");
    if (i < 2 * ELECTION_TICKS) continue;
    expect(group.core("d").status()).toMatchObject({ role: "follower", leader: null });
    group.mail = [];
    group.receive("d", "b", {
      type: "PreVote",
      term: term(2),
      lastLogIndex: logIndex(1),
      lastLogTerm: term(1),
    });
    expect(group.mail.map(({ message }) => message)).toEqual([
      { type: "PreVoteReply", term: 2, granted: true },
    ]);
  }
});

test.each([
  ["a follower", "b", { type: "remove", nodeId: nodeId("c") }, "not-leader"],
  ["a member twice", "a", { type: "add-learner", nodeId: nodeId("b"), address: "b:1" }, "invalid"],
  ["a stranger", "a", { type: "remove", nodeId: D }, "invalid"],
  ["a promotion of a voter", "a", { type: "promote", nodeId: nodeId("b") }, "invalid"],
] as const)("%s cannot be changed", (_, id, what, reason) => {
  const group = new CoreGroup();
  group.elect("a");
  expect(change(group, id, what)).toMatchObject({ outcome: "refused", reason });
});

test("a demoted server campaigns until it sees its demotion committed", () => {
  const member = (id: string, voter: boolean) => ({ nodeId: nodeId(id), address: `${id}:1`, voter });
  const config = (index: number, ...members: ReturnType<typeof member>[]): Entry => ({
    ...(entriesOf([1], index - 1)[0] as Entry),
    type: "config",
    data: encodeConfiguration(configuration(members)),
  });
  // It joined a cluster, so it has no first members, and after its restart it knows of no commit.
  const core = new RaftCore(
    {
      nodeId: nodeId("d"),
      session: 1,
      bootstrap: NO_MEMBERS,
      random: seededRandom(1),
      electionTicks: ELECTION_TICKS,
      heartbeatTicks: 1,
      lostLeaderTicks: 3,
      appendBytesMax: 1 << 20,
      inflightMessagesMax: 64,
      inflightBytesMax: 4 << 20,
      uncommittedBytesMax: 16 << 20,
      stallTicks: 40,
      preVote: true,
      checkQuorum: true,
    },
    {
      hardState: { currentTerm: term(1), votedFor: null },
      base: { index: logIndex(0), term: term(0) },
      entries: [
        config(1, member("a", true), member("d", true)),
        config(2, member("a", true), member("d", false)),
      ],
    },
  );
  const asked = new Set<string>();
  for (let i = 0; i < 3 * ELECTION_TICKS; i++) {
    for (const { to, message } of core.step({ type: "tick" }).send) asked.add(`${message.type} ${to}`);
  }
  // The only remaining voter may have an older log, and then cannot win against this node.
  expect([...asked]).toEqual(["PreVote a"]);
});
