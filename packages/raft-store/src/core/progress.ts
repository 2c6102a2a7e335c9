// What a leader knows of one follower (§5.3 `nextIndex[]`, `matchIndex[]`), and how fast it may send to it.
import type { LogIndex } from "../units.ts";
import type { Sender } from "./effects.ts";
import type { LogPosition } from "./entry.ts";

/**
 * - `probe`: where the logs agree is not known; one append at a time;
 * - `replicate`: known; appends are pipelined, `nextIndex` running ahead of the acknowledgements;
 * - `snapshot`: the follower needs what has been compacted; nothing but heartbeats until it has the snapshot.
 */
export type ProgressState = "probe" | "replicate" | "snapshot";

export class Progress {
  state: ProgressState = "probe";
  nextIndex: LogIndex;
  matchIndex = 0 as LogIndex;
  /** In `probe`: one append is on its way; the next goes with the heartbeat or the answer. */
  probeSent = false;
  /** What it needs next is being read from the disk. */
  awaitsEntries = false;
  /** What comes before `nextIndex`, where the log in memory has forgotten it. */
  forgotten: LogPosition | undefined;
  /** In `snapshot`: the index the follower will have. */
  pendingSnapshot = 0 as LogIndex;
  /** It has answered since the last quorum check. A fresh leader gives everybody the benefit of the doubt. */
  active = true;
  /** The same, for the time before that check. */
  activeBefore = false;
  /** It has answered this leader. */
  answered = false;
  /** The round of its latest acknowledgement of all of `matchIndex`. */
  matchRound = 0;
  /** It has forgotten what it had acknowledged to this leader. */
  regressed = false;
  /** The highest round it has answered, and the highest it has been sent. */
  ackedRound = 0;
  sentRound = 0;
  /** The process that answered last. */
  sender: Sender | undefined;
  /** Until when it votes for nobody else, by the monotonic clock of the leader (lease.ts). */
  promisedUntilMs = Number.NEGATIVE_INFINITY;
  /** It says that its disk is nearly full. */
  lowSpace = false;
  /** The newest version of the machine that it says it can be; 0: it has not said. */
  machineVersion = 0;
  /** The highest commit index it has been sent. */
  sentCommit = 0 as LogIndex;

  #inflight: { readonly lastIndex: LogIndex; readonly bytes: number }[] = [];
  #inflightBytes = 0;

  constructor(nextIndex: LogIndex) {
    this.nextIndex = nextIndex;
  }

  /** It has answered within the last two election time-outs, or this leader has not led for so long. */
  get answers(): boolean {
    return this.active || this.activeBefore;
  }

  /** It has answered this leader, and lately. */
  get isThere(): boolean {
    return this.answered && this.answers;
  }

  get inflightMessages(): number {
    return this.#inflight.length;
  }

  get inflightBytes(): number {
    return this.#inflightBytes;
  }

  becomeProbe(): void {
    this.state = "probe";
    this.probeSent = false;
    this.nextIndex = (Math.max(this.matchIndex, this.pendingSnapshot) + 1) as LogIndex;
    this.pendingSnapshot = 0 as LogIndex;
    this.#clearInflight();
  }

  becomeReplicate(): void {
    this.state = "replicate";
    this.nextIndex = (this.matchIndex + 1) as LogIndex;
    // The follower may have ignored the commit index in refused probes.
    this.sentCommit = 0 as LogIndex;
    this.#clearInflight();
  }

  becomeSnapshot(index: LogIndex): void {
    this.state = "snapshot";
    this.pendingSnapshot = index;
    this.#clearInflight();
  }

  /** Entries up to `lastIndex` are on their way. */
  sent(lastIndex: LogIndex, bytes: number): void {
    if (this.state !== "replicate") {
      this.probeSent = true;
      return;
    }
    this.nextIndex = (lastIndex + 1) as LogIndex;
    this.#inflight.push({ lastIndex, bytes });
    this.#inflightBytes += bytes;
  }

  /** The follower's durable log equals ours up to `index`. False if that was known. */
  acknowledge(index: LogIndex): boolean {
    if (index <= this.matchIndex) return false;
    this.matchIndex = index;
    this.nextIndex = Math.max(this.nextIndex, index + 1) as LogIndex;
    for (;;) {
      const oldest = this.#inflight[0];
      if (oldest === undefined || oldest.lastIndex > index) return true;
      this.#inflight.shift();
      this.#inflightBytes -= oldest.bytes;
    }
  }

  /**
   * The follower refused an append after `rejectedIndex`; the logs can agree at `mayAgreeAt` at best. Nothing follows
   * from the refusal of something older than what is known by now.
   */
  reject(rejectedIndex: LogIndex, mayAgreeAt: LogIndex): void {
    if (this.state === "snapshot" || rejectedIndex <= this.matchIndex) return;
    if (this.state === "replicate") return this.becomeProbe();
    if (rejectedIndex !== this.nextIndex - 1) return;
    this.nextIndex = Math.max(this.matchIndex + 1, Math.min(rejectedIndex, mayAgreeAt + 1)) as LogIndex;
    this.probeSent = false;
  }

  /** Its disk is older than what it has acknowledged: nothing of that counts any more. */
  regress(mayAgreeAt: LogIndex): void {
    this.regressed = true;
    this.matchIndex = 0 as LogIndex;
    this.becomeProbe();
    this.nextIndex = (mayAgreeAt + 1) as LogIndex;
  }

  #clearInflight(): void {
    this.#inflight = [];
    this.#inflightBytes = 0;
  }
}
