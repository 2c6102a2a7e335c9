// When the book's record of a fenced node begins and ends.
import { type Command, SYSTEM } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import { BettingStateMachine } from "../../src/replication/book/betting-state-machine.ts";
import { fenceRecorder, unacceptedFences } from "../../src/replication/log/fenced-nodes.ts";

const FORK = { leader: "a", commitIndex: 9, lastAt: 1_000 };

/** A book whose leader has received the report of the fenced node c. */
function reported(version = 9) {
  const machine = new BettingStateMachine();
  const apply = (command: object) =>
    machine.apply({
      index: machine.book.index + 1,
      at: 2_000,
      version,
      command: { actor: SYSTEM, ...command } as Command,
    });
  const rename = (bookId: string) =>
    apply({ type: "nameBook", bookId, completeUntil: 0, dropped: [], droppedCount: 0 });
  apply({ type: "openBook", openingBankroll: 1_000, welcomeBalance: 0, refuseUnsafePricing: false });
  rename("a".repeat(16));
  function start(nodeId: string, fork?: typeof FORK) {
    const status = { nodeId, role: nodeId === "a" ? "leader" : "follower", ready: true, fork };
    const reports = new Map<string, { fork?: typeof FORK }>();
    const sources = { machine, clusterId: "ours", peerReports: () => reports };
    const submit = async (command: Command) => ({ applied: apply(command) });
    const record = fenceRecorder({ status: () => status, subscribe() {}, submit } as never, sources);
    return { status, reports, record, fenced: () => unacceptedFences(sources).map((one) => one.nodeId) };
  }
  const leader = start("a");
  leader.reports.set("c", { fork: FORK });
  return { machine, apply, rename, start, leader };
}

test.each([9, 10])(
  "in version %i, a fence outlasts restarts and the loss of the node's folder",
  async (version) => {
    const { machine, start, leader } = reported(version);
    await leader.record();
    expect(machine.book.clusterRecords()).toMatchObject([
      { name: "fences", text: '[{"nodeId":"c","leader":"a","commitIndex":9,"lastAt":1000}]' },
    ]);
    const [restarted, emptied] = [start("a"), start("c")];
    restarted.reports.set("c", {});
    for (const node of [leader, restarted, emptied]) await node.record();
    expect([restarted.fenced(), emptied.fenced(), machine.book.index]).toEqual([["c"], ["c"], 3]);
  },
);

test("a new book id ends the fence, although the node still reports it", async () => {
  const { machine, rename, leader } = reported();
  await leader.record();
  rename("b".repeat(16));
  expect(leader.fenced()).toEqual([]);
  await leader.record();
  expect(machine.book.clusterRecords()).toEqual([]);
});

test("a node that finds its entries in the log ends its own fence, and no other", async () => {
  const { start, leader } = reported();
  leader.reports.set("d", { fork: FORK });
  await leader.record();
  const node = start("c", FORK);
  await node.record();
  expect(node.fenced()).toEqual(["c", "d"]);
  node.status.fork = undefined;
  await node.record();
  expect(node.fenced()).toEqual(["d"]);
});

test("a record that the book refuses is sent only once", async () => {
  const { machine, apply, leader } = reported();
  for (let name = 0; name < 64; name++)
    apply({ type: "putRecord", cluster: "ours", name: `r${name}`, ifIndex: 0, text: "1" });
  const { index } = machine.book;
  await leader.record();
  await leader.record();
  expect([leader.fenced(), machine.book.index]).toEqual([["c"], index + 1]);
});

test("a reverted NATS stream is a fence until the book gets a new id", () => {
  const { machine, rename } = reported();
  const log = { rollback: { nodeId: "c", lastAt: 1_000 } };
  const sources = { machine, clusterId: "ours", peerReports: () => new Map(), log };
  expect(unacceptedFences(sources)).toMatchObject([log.rollback]);
  rename("b".repeat(16));
  expect(unacceptedFences(sources)).toEqual([]);
});
