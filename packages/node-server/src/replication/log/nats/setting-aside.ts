// A node's part in setting an entry aside on NATS. It looks ahead for verdicts when it starts, rebuilds the book after a
// failure, and then waits for an operator. docs/internals/design.md has the argument.
import { setTimeout as sleep } from "node:timers/promises";
import { isSameFailure } from "@quorumbook/raft-store";
import type { BettingStateMachine } from "../../book/betting-state-machine.ts";
import { Deadline } from "../deadline.ts";
import type { LogHalt } from "../log-administration.ts";
import { LogError } from "../replicated-log.ts";
import type { BatchHead } from "./batch-codec.ts";
import { type Failed, HaltWatch, StreamVerdicts } from "./halt-watch.ts";
import type { Sent } from "./outbox.ts";
import type { Presence } from "./presence.ts";
import { batchIn, EntryFailed, type Replica, type StreamMessage } from "./replica.ts";
import type { BookStream } from "./stream.ts";

const LOOK_EVERY_MS = 50;

export interface AsideHost {
  readonly nodeId: string;
  readonly session: string;
  readonly machine: BettingStateMachine;
  readonly presence: Presence;
  readonly replica: () => Replica;
  /** Applies messages up to the one before `seq`, or for ever. @throws EntryFailed, and has reset the machine then */
  readonly applyBefore: (stream: BookStream, seq: number) => Promise<void>;
  /** Loads the node's snapshot again. */
  readonly reload: () => Promise<void>;
  /** A message was read without being applied. */
  readonly onLookedAt: (message: StreamMessage, head: BatchHead | undefined) => void;
  /** Stores a message of its own, but only right behind the message `after`. */
  readonly sendBehind: (
    after: number,
    says: Pick<BatchHead, "setsAside">,
    timeoutMs: number,
  ) => Promise<Sent>;
  readonly onChanged: () => void;
  readonly onWarning: (message: string) => void;
}

export class SettingAside {
  readonly verdicts = new StreamVerdicts();
  readonly #host: AsideHost;
  #watch: HaltWatch | undefined;

  constructor(host: AsideHost) {
    this.#host = host;
  }

  /** Whether the node neither applies nor takes commands. */
  get isHalted(): boolean {
    return this.#watch !== undefined || this.#host.machine.isRebuilding;
  }

  get halt(): LogHalt | undefined {
    return this.#watch?.halt;
  }

  get maySnapshot(): boolean {
    return !this.#host.machine.isRebuilding && !this.verdicts.isOpen(this.#host.replica());
  }

  /** Reads the verdicts up to the first message of this process. An operator's later one cannot overlook this node. */
  async lookAhead(stream: BookStream): Promise<void> {
    const { replica, session } = this.#host;
    let { position } = replica();
    await stream.read(
      () => position,
      (message) => {
        position = Math.max(position, message.seq);
        return this.#look(message)?.session === session ? "enough" : undefined;
      },
    );
  }

  /** Applies the stream until it is closed. @throws if the node must stop */
  async follow(stream: BookStream): Promise<void> {
    for (;;) {
      const failed = await this.#failureBefore(stream, Number.POSITIVE_INFINITY);
      if (failed === undefined) return;
      await this.#rebuild(stream, failed);
      if (this.#host.replica().index < failed.index) await this.#awaitVerdict(stream, failed);
    }
  }

  /** An operator's decision. @throws LogError */
  async order(index: number, timeoutMs: number): Promise<void> {
    const deadline = new Deadline(timeoutMs);
    let why = "the servers did not confirm it";
    for (; this.verdicts.at(index) === undefined; await sleep(LOOK_EVERY_MS)) {
      const leftMs = deadline.within(timeoutMs);
      if (leftMs === 0) throw new LogError("outcome_unknown", `no decision was committed in time: ${why}`);
      const watch = this.#watch;
      if (watch?.failed.index !== index) {
        const what = this.#host.replica().index >= index ? "has passed" : "has not failed at";
        throw new LogError("membership_invalid", `this node ${what} entry ${index}`);
      }
      const signs = this.#host.presence.all(performance.now());
      const passer = watch.passer ?? signs.find(({ appliedIndex }) => appliedIndex >= index)?.nodeId;
      if (passer !== undefined)
        throw new LogError("membership_invalid", `${passer} has passed entry ${index}`);
      const awaited = watch.awaited[0] ?? signs.find(({ nodeId }) => !watch.hasHalted(nodeId))?.nodeId;
      if (awaited !== undefined)
        why = `${awaited} runs, and has not reached the entry yet. Wait for it, or stop it`;
      else if ((await this.#send(watch, leftMs)) === "stored") return;
    }
  }

  #send({ position, failed: { index, failure } }: HaltWatch, timeoutMs: number): Promise<Sent> {
    return this.#host.sendBehind(position, { setsAside: { index, ...failure } }, timeoutMs);
  }

  /** Tries the entry again on a rebuilt book, and then rebuilds the book to the message before it. */
  async #rebuild(stream: BookStream, first: Failed): Promise<void> {
    const { machine, replica, reload, applyBefore, onChanged, onWarning } = this.#host;
    onWarning(`the book has thrown, and is rebuilt from its snapshot and the stream: ${first.failure.error}`);
    await reload();
    const again = await this.#failureBefore(stream, first.seq + 1);
    // If the stream was cut meanwhile, the node has loaded another's snapshot, which is past the entry.
    if (replica().position <= first.seq) {
      if (again?.index !== first.index || !isSameFailure(again.failure, first.failure)) throw first.cause;
      await reload();
      await applyBefore(stream, first.seq);
    }
    machine.resume();
    onChanged();
  }

  async #awaitVerdict(stream: BookStream, failed: Failed): Promise<void> {
    const { nodeId, replica, onChanged, onWarning } = this.#host;
    const members = replica().roster.members.flatMap((member) => (member.left ? [] : member.nodeId));
    const watch = new HaltWatch(nodeId, failed, members);
    this.#watch = watch;
    onChanged();
    onWarning(`entry ${failed.index} cannot be applied, and waits for an operator: run quorumbook set-aside`);
    await stream.read(
      () => watch.position,
      (message) => {
        // A message is missing, so the stream was cut behind a snapshot that is past the entry.
        if (message.seq > watch.position + 1) return "enough";
        watch.note(message.seq, message.at, this.#look(message));
        if (this.verdicts.at(failed.index) !== undefined) return "enough";
        // This node fails alone.
        if (watch.passer !== undefined) throw failed.cause;
        return undefined;
      },
    );
    this.#watch = undefined;
    onChanged();
  }

  async #failureBefore(stream: BookStream, seq: number): Promise<Failed | undefined> {
    try {
      await this.#host.applyBefore(stream, seq);
      return undefined;
    } catch (error) {
      if (error instanceof EntryFailed) return error.failed;
      throw error;
    }
  }

  #look(message: StreamMessage): BatchHead | undefined {
    const head = batchIn(message.data)?.head;
    if (head !== undefined) this.verdicts.note(message.seq, head);
    this.#host.onLookedAt(message, head);
    return head;
  }
}
