// Applies the stream's messages to the book. The result depends only on the stream, so all nodes get the same indexes,
// times and digests. It does not depend on NATS.
import { type Applied, type Command, decodeCommand } from "@quorumbook/betting-core";
import type { BettingStateMachine, DigestPoint, LogEntry } from "../../book/betting-state-machine.ts";
import { type BatchHead, BatchDamage, decodeBatch } from "./batch-codec.ts";
import { Roster, type RosterRow } from "./roster.ts";
import { type SessionRow, Sessions } from "./sessions.ts";
import { StreamReverted, StreamUnusable } from "./stream-unusable.ts";
import type { StreamRollback } from "../replicated-log.ts";
import { namingEntry } from "../../naming-entry.ts";
import { BOOK_VERSIONS } from "../../book-versions.ts";
import { type Failed, StreamVerdicts } from "./halt-watch.ts";
import { RecentCommands } from "./recent-commands.ts";

/** The state that a snapshot holds in addition to the book. */
export interface ReplicaState {
  /** Sequence, in the stream, of the last message that was taken. */
  readonly position: number;
  /** The `at` of that message, by which a restarted node recognises it. Older snapshots lack it. */
  readonly stamp?: number | undefined;
  /** Commands taken so far: the log index of the last one. */
  readonly index: number;
  /** The latest time of any message. */
  readonly at: number;
  /** The version that the log was raised to, if any. */
  readonly version?: number;
  readonly rollback?: StreamRollback;
  readonly sessions: readonly SessionRow[];
  readonly roster: RosterRow;
}

/** A message as the stream gives it. */
export interface StreamMessage {
  readonly seq: number;
  /** When the stream's leader took it, in milliseconds since 1970. */
  readonly at: number;
  readonly data: Uint8Array;
}

/** The result of a message. */
export interface Taken {
  /** The head is undefined for a message that no game node wrote. */
  readonly head: BatchHead | undefined;
  /** Each command's result and index; undefined for a duplicate batch. */
  readonly results: readonly { readonly index: number; readonly applied: Applied }[] | undefined;
  /** Whether the leader or the members changed. */
  readonly rosterChanged: boolean;
  /** Whether the sender has another book at the same index. */
  readonly differs: boolean;
}

/** This node's book differs from that of most nodes at the same index. */
export class StateDiverged extends Error {
  constructor(others: readonly string[], theirs: DigestPoint, ours: string) {
    super(
      `the book has the digest ${ours} at index ${theirs.index}, and ${others.join(" and ")} have ${theirs.value}`,
    );
    this.name = "StateDiverged";
  }
}

/** A rule has thrown, and its entry may be set aside. The book and the replica are of no use any more. */
export class EntryFailed extends Error {
  readonly failed: Failed;

  constructor(failed: Failed) {
    super(`${failed.failure.error} (entry ${failed.index} cannot be applied)`, { cause: failed.cause });
    this.name = "EntryFailed";
    this.failed = failed;
  }
}

/** A digest of this book, and what other nodes have said of theirs at the same index. */
interface Compared extends DigestPoint {
  readonly said: Map<string, string>;
}

/**
 * The replica remembers this many digests, one for each thousand entries, because other nodes report theirs some
 * batches late.
 */
const DIGESTS_MAX = 16;
/** This many nodes must agree on another book. A single one may itself be wrong. */
const AGAINST_MIN = 2;

export const EMPTY: ReplicaState = {
  position: 0,
  index: 0,
  at: 0,
  sessions: [],
  roster: { leader: undefined, term: 0, members: [] },
};

export class Replica {
  readonly #machine: BettingStateMachine;
  readonly #sessions: Sessions;
  readonly #digests: Compared[] = [];
  readonly roster: Roster;
  #position: number;
  #stamp: number | undefined;
  #index: number;
  #at: number;
  #version: number;
  #rollback: StreamRollback | undefined;
  readonly #verdicts: StreamVerdicts;
  readonly #obeyed = new Set<number>();
  readonly recent = new RecentCommands((index) => this.#verdicts.at(index));

  /**
   * @param state the state that was stored with the book that the machine has
   * @param verdicts those that the node has found by reading ahead
   */
  constructor(machine: BettingStateMachine, state: ReplicaState = EMPTY, verdicts = new StreamVerdicts()) {
    this.#verdicts = verdicts;
    this.#machine = machine;
    this.#sessions = new Sessions(state.sessions);
    this.roster = new Roster({ clock: state.at, ...state.roster });
    this.#position = state.position;
    this.#stamp = state.stamp;
    this.#index = state.index;
    this.#at = state.at;
    this.#rollback = state.rollback;
    this.#version = state.version ?? 1;
    machine.onVersion(this.#version);
  }

  get position(): number {
    return this.#position;
  }

  get index(): number {
    return this.#index;
  }

  /** Time of the last message; never goes back. */
  get at(): number {
    return this.#at;
  }

  /** When the servers took the last message, by the clock of the one that led then. */
  get stamp(): number {
    return this.#stamp ?? this.#at;
  }

  /** Of all reports that the stream was reverted, the one whose node had got furthest. */
  get rollback(): StreamRollback | undefined {
    return this.#rollback;
  }

  /**
   * Applies the next message.
   *
   * @returns undefined for a message that was already applied
   * @throws if messages are missing, changed or unreadable, or most nodes have another book; the node must then stop
   * @throws EntryFailed
   */
  take({ seq, at, data }: StreamMessage): Taken | undefined {
    if (seq <= this.#position) {
      if (seq === this.#position && at !== (this.#stamp ?? at)) {
        throw new StreamReverted(`its message ${seq} differs from the one that this node has applied`);
      }
      return undefined;
    }
    if (seq > this.#position + 1) {
      throw new Error(
        `the stream continues at ${seq} instead of ${this.#position + 1}: messages are missing`,
      );
    }
    const batch = batchIn(data);
    this.#position = seq;
    this.roster.pass(at - this.stamp);
    this.#stamp = at;
    this.#at = Math.max(this.#at, at);
    if (batch === undefined) {
      return { head: undefined, results: undefined, rosterChanged: false, differs: false };
    }
    const { head, commands } = batch;
    // No snapshot lies between an entry and its verdict, so this very replica must have obeyed it.
    if (head.setsAside !== undefined && !this.#obeyed.has(head.setsAside.index))
      throw passedError(head.setsAside.index);
    const isNew = this.#sessions.note(head.session, head.seq, head.floor);
    const rosterChanged = isNew && this.roster.note(head);
    const differs = this.#compare(head);
    if (head.lostUntil !== undefined && head.lostUntil > (this.#rollback?.lastAt ?? 0))
      this.#rollback = { nodeId: head.nodeId, lastAt: head.lostUntil };
    if (head.raisesTo !== undefined) this.#raise(head.raisesTo);
    if (isNew) this.recent.add({ first: this.#index + 1, at: this.#at, version: this.#version, commands });
    const results = isNew ? commands.map((command) => this.#apply(command)) : undefined;
    return { head, results, rosterChanged, differs };
  }

  state(): ReplicaState {
    return {
      position: this.#position,
      stamp: this.#stamp,
      index: this.#index,
      at: this.#at,
      ...(this.#version > 1 && { version: this.#version }),
      ...(this.#rollback && { rollback: this.#rollback }),
      sessions: this.#sessions.rows(),
      roster: this.roster.row(),
    };
  }

  #raise(version: number): void {
    if (version > BOOK_VERSIONS.max)
      throw new StreamUnusable(
        `the stream raises the book to version ${version}, which this program does not know: upgrade it`,
      );
    this.#version = Math.max(this.#version, version);
    this.#machine.onVersion(this.#version);
  }

  #apply(bytes: Uint8Array): { index: number; applied: Applied } {
    this.#index += 1;
    const index = this.#index;
    const applied = this.#decide({
      index,
      at: this.#at,
      version: this.#version,
      command: commandAt(index, bytes),
    });
    const digest = this.#machine.lastDigest;
    if (digest.index > 0 && digest.index !== this.#digests.at(-1)?.index) {
      this.#digests.push({ ...digest, said: new Map() });
      if (this.#digests.length > DIGESTS_MAX) this.#digests.shift();
    }
    return { index, applied };
  }

  #decide(entry: LogEntry): Applied {
    const { index } = entry;
    const setAside = this.#verdicts.at(index);
    if (setAside !== undefined) {
      this.#obeyed.add(index);
      return this.#machine.setAside(entry, setAside.subject);
    }
    try {
      return this.#machine.apply(entry);
    } catch (cause) {
      const failure = this.#machine.failureOf(cause);
      throw failure === undefined ? cause : new EntryFailed({ index, seq: this.#position, failure, cause });
    }
  }

  #compare({ nodeId, digest }: BatchHead): boolean {
    const ours = this.#digests.find(({ index }) => index === digest?.index);
    if (digest === undefined || ours === undefined) return false;
    ours.said.set(nodeId, digest.value);
    if (digest.value === ours.value) return false;
    const against = [...ours.said].flatMap(([other, value]) => (value === digest.value ? [other] : []));
    const here = this.roster.members.filter((member) => this.roster.isHere(member)).length;
    if (against.length >= AGAINST_MIN && against.length > here / 2) {
      throw new StateDiverged(against, digest, ours.value);
    }
    return true;
  }
}

function passedError(index: number): Error {
  return new Error(
    `an operator has set entry ${index} aside, but this node has applied it, so its answers from there on are void. ` +
      "Start it with an empty data folder",
  );
}

function commandAt(index: number, bytes: Uint8Array): Command {
  try {
    return decodeCommand(bytes);
  } catch (error) {
    throw namingEntry(error, index);
  }
}

/** Decodes a batch. It returns undefined for a message that no game node wrote; every node skips that. */
export function batchIn(data: Uint8Array): ReturnType<typeof decodeBatch> | undefined {
  try {
    return decodeBatch(data);
  } catch (error) {
    if (error instanceof BatchDamage) return undefined;
    throw error;
  }
}
