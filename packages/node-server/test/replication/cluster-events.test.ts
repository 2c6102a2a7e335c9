import { nodeId, type RaftEvent, term } from "@quorumbook/raft-store";
import { expect, test } from "vitest";
import { ClusterEvents } from "../../src/replication/log/cluster-events.ts";
import { SlowSyncs } from "../../src/replication/log/slow-syncs.ts";

const A = { nodeId: nodeId("a"), address: "a:1", voter: true };

/** The lines for events that come 100 ms apart. */
function linesFor(...events: readonly object[]): string[] {
  const lines: string[] = [];
  let now = 0;
  const status = { leader: A.nodeId, term: term(1), members: [A] };
  const log = new ClusterEvents(
    status,
    (_facts, line) => lines.push(line),
    () => now,
  );
  for (const event of events) {
    now += 100;
    log.note(event as RaftEvent);
  }
  return lines.slice(1);
}

const lost = (reason: string, silentMs = 0) => ({
  type: "leader",
  leader: null,
  term: 1,
  loss: { reason, silentMs },
});
const ELECTED = { type: "leader", leader: "b", term: 2 };

test("an election is logged with its term, its cause, and the time since the old leader's last message", () => {
  expect(linesFor(lost("silent", 600), ELECTED)).toEqual([
    "this node has no leader: a stopped responding 600 ms ago",
    "b leads in term 2 after a stopped responding; this node had no leader for 700 ms",
  ]);
});

test("a node that has missed an election claims no duration", () => {
  expect(linesFor(lost("newer-term"), ELECTED).at(-1)).toBe("b leads in term 2");
});

test("finding the same leader again is no election", () => {
  expect(linesFor(lost("disconnected"), { ...ELECTED, leader: "a", term: 1 }).at(-1)).toBe(
    "this node follows a again, still in term 1",
  );
});

test("peers and members are logged when they change", () => {
  const peer = (reachable: boolean) => ({ type: "reachable", nodeId: "b", reachable });
  const members = (...list: object[]) => ({ type: "membership", index: 9, members: list });
  expect(
    linesFor(
      peer(true),
      peer(false),
      peer(true),
      members(A),
      members(A, { nodeId: "b", address: "b:1", voter: false }),
    ),
  ).toEqual([
    "lost the connection to b",
    "connected to b again after 100 ms",
    "from entry 9, the members are a (voter at a:1), b (learner at b:1)",
  ]);
});

test("one slow sync is logged, and a disk that stays slow is reported until it recovers", () => {
  const lines: string[] = [];
  let now = 0;
  const syncs = new SlowSyncs(
    { dataDir: "/book", onEvent: (_facts, line) => lines.push(line), onWarning: (line) => lines.push(line) },
    () => now,
  );
  const sync = (ms: number): void => {
    now += ms;
    for (let write = 0; write < 10; write++) syncs.note(ms);
  };
  for (const ms of [499, 600, 2, 600, 600, 600]) sync(ms);
  expect([syncs.slowMs, ...lines.splice(0)]).toEqual([undefined, "a write took 600 ms to sync"]);
  for (const ms of [600, 700]) sync(ms);
  expect([syncs.slowMs, ...lines]).toEqual([700, expect.stringContaining("the disk of /book is slow")]);
  sync(2);
  expect(syncs.slowMs).toBeUndefined();
});
