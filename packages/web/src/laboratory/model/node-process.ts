// One life of a node, from its start until it is killed. Raft's core decides and the book prices; this shell carries out
// what the core asks for: write, send, apply. In a real node, raft-node.ts does that with files and sockets.
import {
  configuration,
  type Effects,
  type HardState,
  type Input,
  logIndex,
  type Message,
  nodeId,
  type Pending,
  type PersistOp,
  ProposalTracker,
  RaftCore,
  RaftInvariantError,
  type Random,
  term,
  unixMillis,
} from "@quorumbook/raft-store/core";
import { NodeBook, type Verdict } from "./book.ts";
import { answersEarly, asHeard, keyOf } from "./broken-rules.ts";
import type { Journal } from "./journal.ts";
import { bytesOf, type Logged, write } from "./logged.ts";
import { Narrator } from "./narrator.ts";
import type { Look } from "./network.ts";
import { nameOf, type Order, type Place, type Run } from "./run.ts";
import { APPLY_MS, CORE_TUNING, PATIENCE_MS, RESEND_TICKS } from "./tuning.ts";

/** All that survives a kill. */
export interface Disk {
  readonly writeMs: number;
  hardState: HardState;
  readonly log: Logged[];
}

/** A node's answer to a bet. */
export interface Reply {
  readonly order: Order;
  /** The entry that decided it. */
  readonly index: number;
  /** Undefined if the node has said "accepted" without waiting for its book. */
  readonly verdict: Verdict | undefined;
}

/** What a process needs of the machine that it runs on. */
export interface Host {
  readonly place: Place;
  readonly run: Pick<Run, "size" | "broken">;
  readonly disk: Disk;
  readonly random: Random;
  readonly journal: Journal;
  now(): number;
  /** The work waits while the process is paused, and is dropped if it is killed. */
  after(ms: number, work: () => void): void;
  send(to: Place, message: Message, look: Look): void;
  answer(reply: Reply): void;
  onApplied(): void;
  onHalted(): void;
}

export class NodeProcess {
  readonly core: RaftCore;
  readonly book = new NodeBook();
  /** The log in memory. Its end may not be on the disk yet. */
  readonly log: Logged[];
  /** What the book said to each applied entry; undefined for one without a bet. */
  readonly verdicts: (Verdict | undefined)[] = [];
  readonly #host: Host;
  readonly #narrator: Narrator;
  readonly #proposals: ProposalTracker<Order>;
  #ticks = 0;

  /** @param session differs from that of every other process of the run */
  constructor(host: Host, session: number) {
    const { place, run, disk, random, journal } = host;
    const members = Array.from({ length: run.size }, (_, position) => {
      const name = nameOf(position + 1);
      return { nodeId: nodeId(name), address: name, voter: true };
    });
    this.core = new RaftCore(
      { ...CORE_TUNING, nodeId: nodeId(nameOf(place)), session, random, bootstrap: configuration(members) },
      { hardState: disk.hardState, base: { index: logIndex(0), term: term(0) }, entries: [...disk.log] },
    );
    this.log = [...disk.log];
    this.#host = host;
    this.#narrator = new Narrator(journal, place);
    this.#proposals = new ProposalTracker(session);
  }

  tick(): void {
    this.#ticks += 1;
    this.#step({ type: "tick" });
    const { role, leader, currentTerm } = this.core.view();
    if (leader === null || role === "leader") return;
    const proposals = this.#proposals.takeResends(currentTerm, this.#ticks - RESEND_TICKS, this.#ticks);
    if (proposals.length > 0) this.#step({ ...this.#proposing(), proposals, resendIn: currentTerm });
  }

  receive(from: Place, message: Message): void {
    this.#narrator.heard(from, message);
    this.#step({
      type: "message",
      from: nodeId(nameOf(from)),
      message: asHeard(message, this.#host.run.broken),
      now: unixMillis(this.#host.now()),
    });
  }

  /** A bettor's request. It is answered once its entry is committed and applied here, or never. */
  submit(order: Order): void {
    this.#narrator.received(order, this.core.leader);
    const pending = this.#proposals.add(bytesOf(order), order);
    this.#host.after(PATIENCE_MS, () => this.#proposals.abandon(pending));
    this.#propose();
    if (answersEarly(this.#host.run.broken) && this.core.view().role === "leader") this.#answerEarly(pending);
  }

  #answerEarly(pending: Pending<Order>): void {
    this.#proposals.abandon(pending);
    this.#host.answer({ order: pending.owner, index: this.log.length, verdict: undefined });
  }

  #propose(): void {
    if (!this.#proposals.hasWaiting || this.core.leader === null) return;
    const proposals = this.#proposals.takeWaiting(this.#ticks);
    this.#step({ ...this.#proposing(), proposals });
  }

  #proposing() {
    const { settledBelow } = this.#proposals;
    return { type: "propose", settledBelow, now: unixMillis(this.#host.now()) } as const;
  }

  #step(input: Input): void {
    try {
      const effects = this.core.step(input);
      const isIdle = effects.persist === undefined && effects.committed.length + effects.events.length === 0;
      if (!isIdle || input.type === "persisted") this.#host.journal.changes += 1;
      this.#carryOut(effects);
    } catch (error) {
      // Only a broken rule leads here. A real node stops too, rather than go on with a wrong log.
      if (!(error instanceof RaftInvariantError)) throw error;
      this.#narrator.halts(error.message.replace(/ \(.*/s, ""));
      this.#host.onHalted();
      return;
    }
    // Bets wait in this process while it knows no leader.
    if (input.type !== "propose") this.#propose();
  }

  #carryOut({ events, persist, send, proposals, committed }: Effects): void {
    for (const event of events)
      if (event.type === "RoleChanged") this.#narrator.becomes(event.role, event.term);
    if (persist !== undefined) this.#write(persist);
    for (const { to, message } of send) {
      const place = Number(to.replace("node", ""));
      this.#host.send(place, message, this.#narrator.sends(place, message, this.log));
    }
    for (const outcome of proposals) this.#proposals.outcome(outcome);
    for (const { index } of committed) {
      const entry = this.log[index - 1] as Logged;
      this.#narrator.committed(entry);
      this.#host.after(APPLY_MS, () => this.#apply(entry));
    }
  }

  #write(op: PersistOp): void {
    const { disk } = this.#host;
    for (const entry of write(this.log, op).removed) this.#narrator.overwritten(entry);
    this.#host.after(disk.writeMs, () => {
      disk.hardState = op.hardState ?? disk.hardState;
      for (const entry of write(disk.log, op).added) this.#narrator.stored(entry);
      this.#step({ type: "persisted", opId: op.opId });
    });
  }

  #apply(entry: Logged): void {
    const { order, index } = entry;
    const verdict = order && this.book.place(order, keyOf(order, index, this.#host.run.broken), entry);
    this.verdicts.push(verdict);
    this.#host.journal.changes += 1;
    if (order && verdict) this.#narrator.applied(order, verdict);
    const settled = this.#proposals.applied(entry);
    if (settled?.outcome === "committed") this.#host.answer({ order: settled.owner, index, verdict });
    this.#host.onApplied();
    // An entry of a newer term shows that this node's older proposals were dropped, so they may be made again.
    this.#propose();
  }
}
