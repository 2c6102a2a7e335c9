import { expect, test } from "vitest";
import { DEFAULT_TUNING, resolveTuning } from "../../src/config.ts";
import { type SentRound, startRound } from "../../src/core/lease.ts";
import type { RaftState } from "../../src/core/raft-state.ts";
import { nodeId, term } from "../../src/units.ts";
import { CoreGroup, ELECTION_TICKS, type GroupOptions } from "./core-group.ts";
import { mutatedGroup } from "./mutated-group.ts";

const LEASE_MS = 80;

/** A group with lease reads, led by a, whose rounds up to now were answered at 0 ms. */
function leased(options: GroupOptions = {}, Group = CoreGroup): CoreGroup {
  const group = new Group({ leaseMs: LEASE_MS, ...options });
  for (const id of group.nodes.keys()) group.tick(id, ELECTION_TICKS);
  group.elect("a");
  group.run(3);
  round(group, 0);
  group.settle();
  return group;
}

/** The leader's next heartbeats leave at `monotonicMs`. */
function round(group: CoreGroup, monotonicMs: number): void {
  for (let i = 0; i < ELECTION_TICKS && group.mail.length === 0; i++)
    group.step("a", { type: "tick", monotonicMs });
}

/** Whether a read asked at that time is answered at once, with no message to anybody. */
function answeredAtOnce(group: CoreGroup, monotonicMs: number): boolean {
  const { reads, send } = group.step("a", { type: "readIndex", id: 1, monotonicMs });
  return reads[0]?.outcome === "ready" && send.length === 0;
}

test("a leader with a lease serves reads at once, until the lease ends", () => {
  const group = leased();
  expect(answeredAtOnce(group, LEASE_MS - 1)).toBe(true);
  expect(answeredAtOnce(group, LEASE_MS)).toBe(false);
});

test("the lease counts from when a round was sent, not from when it was answered", () => {
  const group = leased();
  round(group, 50);
  // The answers take until 200.
  group.settle();
  expect(answeredAtOnce(group, 50 + LEASE_MS - 1)).toBe(true);
  expect(answeredAtOnce(group, 200)).toBe(false);
});

test("a lease needs the answers of a majority", () => {
  const group = leased({ ids: ["a", "b", "c", "d", "e"] });
  group.loses = ({ from, message }) => message.type === "AppendEntriesReply" && from !== "b";
  round(group, 50);
  group.settle();
  expect(answeredAtOnce(group, LEASE_MS + 1)).toBe(false);
});

test("a lease does not count a member that makes no promise", () => {
  const group = new CoreGroup({ leaseMs: LEASE_MS });
  group.alters = (mail) =>
    mail.message.type === "AppendEntriesReply"
      ? { ...mail, message: { ...mail.message, promisedMs: 0 } }
      : mail;
  for (const id of group.nodes.keys()) group.tick(id, ELECTION_TICKS);
  group.elect("a");
  round(group, 0);
  group.settle();
  expect(answeredAtOnce(group, 1)).toBe(false);
});

/** The leader has told b to campaign, and the message is on its way; then the transfer expires. */
function afterTransfer(Group = CoreGroup): CoreGroup {
  const group = leased({}, Group);
  group.loses = ({ message }) => message.type === "TimeoutNow";
  group.step("a", { type: "transfer", to: nodeId("b") });
  group.settle();
  for (let i = 0; i < 2 * ELECTION_TICKS; i++) {
    group.step("a", { type: "tick", monotonicMs: 1000 });
    group.settle();
  }
  expect(group.node("a").events).toContainEqual({ type: "TransferEnded", to: "b", reason: "expired" });
  return group;
}

test("a leader that has asked another to campaign never trusts its lease again in that term", async () => {
  expect(answeredAtOnce(afterTransfer(), 1001)).toBe(false);
  // The test must detect this mutant.
  expect(answeredAtOnce(afterTransfer(await mutatedGroup("lease-outlives-transfer")), 1001)).toBe(true);
});

/** Whether b votes for c when it restarts just after replying to the leader. */
function restartedVoterElects(Group = CoreGroup): boolean {
  const group = leased({}, Group);
  group.crash("b");
  group.restart("b");
  group.isolate("a");
  for (let i = 0; i < 5 * ELECTION_TICKS && group.leader === "a"; i++) {
    group.tick("c");
    group.settle();
  }
  return group.leader === "c";
}

test("a restarted voter grants no vote for one election time-out", async () => {
  expect(restartedVoterElects()).toBe(false);
  expect(restartedVoterElects(await mutatedGroup("lease-forgotten-on-restart"))).toBe(true);
});

/** Whether b, which has just answered the leader, votes for c after it has heard of another term. */
function votesAfterHigherTerm(group: CoreGroup, candidacy: number): boolean {
  const { lastIndex, term: current } = group.core("b").status();
  group.receive("b", "c", { type: "PreVoteReply", term: term(9), granted: false });
  expect(group.core("b").status()).toMatchObject({ term: 9, leader: null });
  group.mail = [];
  group.receive("b", "c", {
    type: "RequestVote",
    term: term(candidacy),
    lastLogIndex: lastIndex,
    lastLogTerm: current,
    transfer: false,
  });
  group.persist("b");
  return group.mail.some(({ message }) => message.type === "RequestVoteReply" && message.granted);
}

test.each([9, 10])(
  "a voter keeps its promise when it hears of a higher term: no vote in term %i",
  (candidacy) => {
    expect(votesAfterHigherTerm(leased(), candidacy)).toBe(false);
    const later = leased();
    later.tick("b", ELECTION_TICKS);
    expect(votesAfterHigherTerm(later, candidacy)).toBe(true);
  },
);

test("a restarted voter grants no vote in its current term either", () => {
  const group = leased();
  group.crash("b");
  group.restart("b");
  expect(votesAfterHigherTerm(group, 9)).toBe(false);
});

test("rounds are kept while they can extend the lease", () => {
  const state = { round: 0, monotonicMs: 0, options: { leaseMs: LEASE_MS }, roundsSent: [] as SentRound[] };
  for (; state.monotonicMs < 1000; state.monotonicMs += 10) startRound(state as unknown as RaftState);
  expect(state.roundsSent.map(({ at }) => at)).toEqual([920, 930, 940, 950, 960, 970, 980, 990]);
});

test("followers under a lease do not campaign early when the leader's connections close", () => {
  const group = leased();
  group.step("b", { type: "gone", nodeId: nodeId("a") });
  group.tick("b", ELECTION_TICKS - 1);
  expect(group.mail.filter(({ from }) => from === "b")).toEqual([]);
});

test("the tuning determines the lease, and is refused if it allows none", () => {
  expect(DEFAULT_TUNING.leaseReads).toBe(false);
  expect(() => resolveTuning({ leaseReads: true, checkQuorum: false })).toThrow("needs checkQuorum");
  expect(() => resolveTuning({ leaseReads: true, maxClockDriftPpm: 490_000 })).toThrow(
    "too short for a lease",
  );
});

test("a lease is as long as the voters promise, less the drift of the leader's clock", () => {
  const group = leased({ optionsOf: (id) => (id === "a" ? { leaseMs: 3000, clockDrift: 0.25 } : {}) });
  expect(answeredAtOnce(group, 0.75 * LEASE_MS - 1)).toBe(true);
  expect(answeredAtOnce(group, 0.75 * LEASE_MS)).toBe(false);
});

/** The ticks until a node campaigns, after its previous process promised its vote for 100. */
function ticksUntilCampaign(Group = CoreGroup): number {
  const group = new Group({ promisedTicksAtStart: 100 });
  let ticks = 0;
  for (; group.mail.length === 0; ticks++) group.tick("b");
  return ticks;
}

test("a node restarted with a shorter time-out does not even vote for itself before its promise ends", async () => {
  expect(ticksUntilCampaign()).toBe(100);
  expect(ticksUntilCampaign(await mutatedGroup("promise-shortened-by-restart"))).toBeLessThan(100);
  expect(ticksUntilCampaign(await mutatedGroup("own-vote-not-promised"))).toBeLessThan(100);
});
