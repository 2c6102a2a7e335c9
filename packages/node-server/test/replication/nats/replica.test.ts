import { type Command, encodeCommand, minorUnits, SYSTEM, userId } from "@quorumbook/betting-core";
import { describe, expect, it } from "vitest";
import { BettingStateMachine } from "../../../src/replication/book/betting-state-machine.ts";
import { type BatchHead, encodeBatch } from "../../../src/replication/log/nats/batch-codec.ts";
import {
  Replica,
  type ReplicaState,
  StateDiverged,
  type StreamMessage,
} from "../../../src/replication/log/nats/replica.ts";
import { AWAY_MS } from "../../../src/replication/log/nats/roster.ts";
import { StreamUnusable } from "../../../src/replication/log/nats/stream-unusable.ts";

const openBook: Command = {
  type: "openBook",
  actor: SYSTEM,
  openingBankroll: minorUnits(1_000_000),
  welcomeBalance: minorUnits(10_000),
  refuseUnsafePricing: false,
};
const deposit: Command = { type: "deposit", actor: userId("ann"), amount: minorUnits(5) };

/** A stream under the test's hands, and any number of replicas that read it. */
function stream() {
  const messages: StreamMessage[] = [];
  const seqs = new Map<string, number>();
  return {
    messages,
    say(nodeId: string, at: number, commands: readonly Command[] = [], more: Partial<BatchHead> = {}) {
      const seq = (seqs.get(nodeId) ?? 0) + 1;
      seqs.set(nodeId, seq);
      const head = { nodeId, session: nodeId, seq, floor: 1, appliedIndex: 0, ...more };
      const data = encodeBatch({ head, commands: commands.map(encodeCommand) });
      messages.push({ seq: messages.length + 1, at, data });
    },
    again(seq: number) {
      const { at, data } = messages[seq - 1] ?? { at: 0, data: Buffer.alloc(0) };
      messages.push({ seq: messages.length + 1, at, data });
    },
  };
}

function follow(messages: readonly StreamMessage[]) {
  const machine = new BettingStateMachine();
  const replica = new Replica(machine);
  const taken = messages.flatMap((message) => replica.take(message) ?? []);
  return { machine, replica, taken };
}

/** Term and leader after each message. */
function leadersOf(messages: readonly StreamMessage[], state?: ReplicaState): string[] {
  const replica = new Replica(new BettingStateMachine(), state);
  return messages.map((message) => {
    replica.take(message);
    return `${replica.roster.term} ${replica.roster.leader}`;
  });
}

it("counts commands, whatever messages they came in", () => {
  const log = stream();
  log.say("node1", 1_000, [openBook, deposit]);
  log.say("node2", 1_001);
  log.say("node2", 1_002, [deposit]);
  const { replica, taken, machine } = follow(log.messages);
  expect(taken.map(({ results }) => results?.map(({ index }) => index))).toEqual([[1, 2], [], [3]]);
  expect(replica.index).toBe(3);
  expect(machine.book.account(userId("ann"))?.balance).toBe(10_010);
});

it("applies a duplicate message once", () => {
  const log = stream();
  log.say("node1", 1_000, [openBook, deposit]);
  log.again(1);
  const { replica, taken } = follow(log.messages);
  expect(taken[1]?.results).toBeUndefined();
  expect(replica.index).toBe(2);
});

it("skips foreign messages, and stops at a gap", () => {
  const log = stream();
  log.say("node1", 1_000, [openBook]);
  const { replica } = follow(log.messages);
  expect(replica.take({ seq: 2, at: 1_001, data: Buffer.from("hello") })).toMatchObject({ head: undefined });
  expect(() => replica.take({ seq: 4, at: 1_002, data: Buffer.from("hello") })).toThrow("continues at 4");
});

it("takes nothing twice from a server that begins too early, and stops at another stream's message", () => {
  const log = stream();
  log.say("node1", 2_000, [openBook]);
  log.say("node1", 1_000, [deposit]);
  const { replica } = follow(log.messages);
  const before = replica.state();
  const [first, last] = log.messages;
  if (first === undefined || last === undefined) throw new Error("two messages were said");
  const restored = new Replica(new BettingStateMachine(), JSON.parse(JSON.stringify(before)));
  const old = { ...before, stamp: undefined };
  for (const each of [replica, restored, new Replica(new BettingStateMachine(), old)]) {
    expect([each.take(first), each.take(last)]).toEqual([undefined, undefined]);
    expect(each.index).toBe(2);
  }
  expect(replica.state()).toEqual(before);
  for (const each of [replica, restored]) {
    expect(() => each.take({ ...last, at: 1_001 })).toThrow(StreamUnusable);
  }
});

it("never lets log time go back", () => {
  const log = stream();
  log.say("node1", 2_000, [openBook]);
  log.say("node1", 1_000, [deposit]);
  const { replica, machine } = follow(log.messages);
  expect(replica.at).toBe(2_000);
  expect(machine.book.at).toBe(2_000);
});

it("makes the first sender leader, and the next one when it is gone", () => {
  const log = stream();
  log.say("node2", 10_000);
  log.say("node1", 10_001);
  log.say("node1", 10_000 + AWAY_MS - 1);
  log.say("node1", 10_000 + AWAY_MS);
  log.say("node1", 10_001 + AWAY_MS, [], { leaving: true });
  log.say("node3", 10_002 + AWAY_MS);
  expect(leadersOf(log.messages)).toEqual([
    "1 node2",
    "1 node2",
    "1 node2",
    "2 node1",
    "2 undefined",
    "3 node3",
  ]);
  expect(follow(log.messages).replica.roster.members.map(({ nodeId }) => nodeId)).toEqual([
    "node1",
    "node2",
    "node3",
  ]);
});

it("never makes a node leader while it catches up", () => {
  const log = stream();
  log.say("node1", 10_000, [], { catchingUp: true });
  log.say("node2", 10_001);
  log.say("node2", 10_002, [], { catchingUp: true });
  log.say("node1", 10_003, [], { catchingUp: true });
  log.say("node1", 10_004);
  log.say("node2", 10_005);
  expect(leadersOf(log.messages)).toEqual([
    "0 undefined",
    "1 node2",
    "1 undefined",
    "1 undefined",
    "2 node1",
    "2 node1",
  ]);
});

it("replaces a leader that is gone also while log time stands still", () => {
  const log = stream();
  const wrongByAnHour = 3_600_000;
  log.say("node1", wrongByAnHour);
  log.say("node2", 1_000);
  log.say("node2", 1_000 + AWAY_MS - 1);
  log.say("node2", 1_000 + AWAY_MS);
  expect(leadersOf(log.messages)).toEqual(["1 node1", "1 node1", "1 node1", "2 node2"]);
});

it("restores a roster from a snapshot without a clock", () => {
  const members = [{ nodeId: "node1", at: 9_000, left: false, appliedIndex: 0 }];
  const roster = { leader: "node1", term: 1, members };
  const old = { position: 1, index: 0, at: 10_000, sessions: [], roster };
  const log = stream();
  for (const at of [0, 9_000 + AWAY_MS - 1, 9_000 + AWAY_MS]) log.say("node2", at);
  expect(leadersOf(log.messages.slice(1), old)).toEqual(["1 node1", "2 node2"]);
});

it("reaches the same state from a snapshot as from the beginning", async () => {
  const log = stream();
  log.say("node1", 1_000, [openBook, deposit]);
  log.say("node2", 1_001, [deposit]);
  const { machine, replica } = follow(log.messages);
  const chunks: Uint8Array[] = [];
  const state = JSON.parse(JSON.stringify(replica.state()));
  for await (const chunk of machine.snapshot().encode()) chunks.push(chunk.slice());
  log.again(2);
  log.say("node2", 1_002, [deposit]);

  const restoredMachine = new BettingStateMachine();
  await restoredMachine.restore(
    (async function* () {
      yield* chunks;
    })(),
  );
  const restored = new Replica(restoredMachine, state);
  for (const message of log.messages.slice(2)) restored.take(message);
  const whole = follow(log.messages);
  expect(restored.state()).toEqual(whole.replica.state());
  expect(restoredMachine.digest()).toBe(whole.machine.digest());
});

describe("nodes that have different books", () => {
  /** What a replica comes to that reads a book of 1100 commands, and then what these nodes say of theirs. */
  function hear(...said: readonly [nodeId: string, value: "right" | "wrong"][]) {
    const log = stream();
    const many = Array.from({ length: 1_100 }, () => deposit);
    log.say("node1", 1_000, [openBook, ...many]);
    const { value } = follow(log.messages).machine.lastDigest;
    const digests = { right: value, wrong: "wrong" };
    for (const [nodeId] of said) log.say(nodeId, 1_001);
    for (const [nodeId, which] of said) {
      log.say(nodeId, 1_002, [], { digest: { index: 1_000, value: digests[which] } });
    }
    return follow(log.messages).taken.map(({ differs }) => differs);
  }

  it("stop if most nodes have another book", () => {
    expect(() => hear(["node1", "wrong"], ["node2", "wrong"])).toThrow(StateDiverged);
    expect(() => hear(["node1", "right"], ["node2", "wrong"], ["node3", "wrong"])).toThrow(StateDiverged);
  });

  it("continue and report it if only one node differs, even the leader", () => {
    expect(hear(["node1", "wrong"]).at(-1)).toBe(true);
    expect(hear(["node1", "wrong"], ["node2", "right"]).slice(-2)).toEqual([true, false]);
    expect(hear(["node1", "wrong"], ["node1", "wrong"]).at(-1)).toBe(true);
  });

  it("continue in a tie", () => {
    const differ = hear(["node1", "wrong"], ["node2", "wrong"], ["node3", "right"], ["node4", "right"]);
    expect(differ.slice(-4)).toEqual([true, true, false, false]);
  });
});
