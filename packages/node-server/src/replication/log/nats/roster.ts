// Which game nodes are alive, and which one leads. There is no election: the roster is a function of the log, so all
// nodes agree.

import type { BatchHead } from "./batch-codec.ts";

export interface Heard {
  readonly nodeId: string;
  /** When its last batch came, on the roster's clock. */
  readonly at: number;
  /** The node has announced its shutdown. */
  readonly left: boolean;
  /** The node does not have the whole book yet, and cannot lead. */
  readonly catchingUp?: true;
  readonly appliedIndex: number;
  /** The newest version of the book that the node's program can run. */
  readonly knows?: number;
}

/** The roster as a snapshot holds it. */
export interface RosterRow {
  readonly leader: string | undefined;
  readonly term: number;
  readonly members: readonly Heard[];
  /** The roster's clock. Older snapshots lack it, and the log's time is taken instead. */
  readonly clock?: number;
}

/** The interval of heartbeats. */
export const HEARTBEAT_MS = 2_000;
/** A node that is silent for this long is away. If it led, the next sender leads. */
export const AWAY_MS = 3 * HEARTBEAT_MS;
/** A node that is away for this long stops being a member. */
const FORGOTTEN_MS = 24 * 3_600_000;

export class Roster {
  readonly #members = new Map<string, Heard>();
  #leader: string | undefined;
  #term: number;
  /**
   * The roster's own clock, in milliseconds. Log time stands still while the servers' clocks are behind it, possibly
   * for hours. This clock keeps running.
   */
  #clock: number;

  constructor({ leader, term, members, clock = 0 }: RosterRow) {
    this.#clock = clock;
    this.#leader = leader;
    this.#term = term;
    for (const member of members) this.#members.set(member.nodeId, member);
  }

  get leader(): string | undefined {
    return this.#leader;
  }

  /** The number of leader changes. */
  get term(): number {
    return this.#term;
  }

  get members(): readonly Heard[] {
    return [...this.#members.values()].toSorted((a, b) => (a.nodeId < b.nodeId ? -1 : 1));
  }

  /** Advances by the difference between two stamps. A negative one counts as 0. */
  pass(ms: number): void {
    this.#clock += Math.max(0, ms);
  }

  /**
   * Records a node's batch.
   *
   * @returns whether the leader or the members changed
   */
  note({ nodeId, appliedIndex, leaving, catchingUp, knows, follows }: BatchHead): boolean {
    const left = leaving === true;
    const before = this.#members.get(nodeId);
    const speaker: Heard = {
      nodeId,
      at: this.#clock,
      left,
      appliedIndex,
      ...(catchingUp === true && { catchingUp }),
      ...(knows !== undefined && { knows }),
    };
    // An idle leader writes nothing to the stream, so the sender reports when it last heard from it.
    const followed = follows && this.#members.get(follows.nodeId);
    if (follows && followed)
      this.#members.set(followed.nodeId, {
        ...followed,
        at: Math.max(followed.at, this.#clock - follows.agoMs),
      });
    this.#members.set(nodeId, speaker);
    const forgotten = [...this.#members.values()].filter(({ at }) => this.#clock - at >= FORGOTTEN_MS);
    for (const member of forgotten) this.#members.delete(member.nodeId);
    return this.#elect(speaker) || before?.left !== left || forgotten.length > 0;
  }

  /** The leader stays while it can. Otherwise the sender takes over. */
  #elect(speaker: Heard): boolean {
    const led = this.#leader === undefined ? undefined : this.#members.get(this.#leader);
    if (led !== undefined && this.#canLead(led)) return false;
    const next = this.#canLead(speaker) ? speaker.nodeId : undefined;
    if (next === this.#leader) return false;
    this.#leader = next;
    if (next !== undefined) this.#term += 1;
    return true;
  }

  #canLead(member: Heard): boolean {
    return this.isHere(member) && member.catchingUp !== true;
  }

  /** Whether a member is alive. @param sinceMs how long ago the stream's last message came */
  isHere({ at, left }: Heard, sinceMs = 0): boolean {
    return !left && this.#clock + sinceMs - at < AWAY_MS;
  }

  row(): RosterRow {
    return { leader: this.#leader, term: this.#term, members: this.members, clock: this.#clock };
  }
}
