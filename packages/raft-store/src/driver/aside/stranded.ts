import type { RaftCore } from "../../core/raft-core.ts";
import type { Failure, Halt } from "../../set-aside.ts";
import type { Report, SnapshotRange } from "../../transport/halt-message.ts";
import type { LogIndex, NodeId } from "../../units.ts";

export interface StrandedHost {
  readonly nodeId: NodeId;
  readonly core: RaftCore;
  /** An answer counts for so long, and a hand-over that has failed is repeated after so long. */
  readonly patienceMs: number;
  readonly nowMs: () => number;
  readonly ownReport: () => Report;
  readonly send: (to: NodeId, report: Report) => void;
  readonly transfer: (to: NodeId) => void;
}

interface Heard {
  readonly applied: number;
  readonly release: string | undefined;
  readonly atMs: number;
}

/**
 * A node is stranded if it cannot apply an entry that stands. It keeps asking the members how far they are, so that it can
 * hand the lead to one that applies, and go on from that one's snapshot.
 */
export class Stranded {
  readonly failure: Failure;
  readonly #host: StrandedHost;
  readonly #heard = new Map<NodeId, Heard>();
  #snapshotFrom: number;
  #handedOverMs = Number.NEGATIVE_INFINITY;

  constructor(failure: Failure, host: StrandedHost) {
    this.failure = failure;
    this.#host = host;
    this.#snapshotFrom = failure.index;
  }

  /** @param logged the release that the entry's verdict names */
  halt(logged: string | undefined): Halt {
    const releases = [logged, ...this.#passers().map(([, { release }]) => release)];
    // A member with our own release may have got past the entry by a snapshot.
    const appliedBy = releases.find((release) => release !== undefined && release !== this.failure.release);
    const known = appliedBy === undefined ? {} : { appliedBy };
    return { ...this.failure, obstacles: [], missing: [], stands: true, ...known };
  }

  /** The snapshots from which the node could go on. @param horizon the last entry that is committed and on its own disk */
  usefulSnapshots(horizon: number): SnapshotRange {
    return { from: this.#snapshotFrom, through: horizon };
  }

  /** This program cannot read the snapshot at `index`, so only a later one is worth sending. */
  skipSnapshot(index: LogIndex): void {
    this.#snapshotFrom = index + 1;
  }

  hear(from: NodeId, { applied, release }: Report): void {
    this.#heard.set(from, { applied, release, atMs: this.#host.nowMs() });
  }

  /** @param wants undefined while the node is too busy to take a snapshot */
  pump(wants: SnapshotRange | undefined): void {
    const { nodeId, core, ownReport, send } = this.#host;
    const { role, members } = core.status();
    const report: Report = { ...ownReport(), stranded: wants ? { wants } : {} };
    for (const member of members) if (member.nodeId !== nodeId) send(member.nodeId, report);
    if (role === "leader") this.#handOver(members.flatMap((member) => (member.voter ? member.nodeId : [])));
  }

  /** Each hand-over goes to a node that has applied more, so the lead cannot go round in circles. */
  #handOver(voters: readonly NodeId[]): void {
    const nowMs = this.#host.nowMs();
    const isRecent = (atMs: number): boolean => nowMs - atMs < this.#host.patienceMs;
    const successor = this.#passers().find(([member, { atMs }]) => voters.includes(member) && isRecent(atMs));
    if (successor === undefined || isRecent(this.#handedOverMs)) return;
    this.#handedOverMs = nowMs;
    this.#host.transfer(successor[0]);
  }

  /** The members that have applied the entry. The one that is furthest comes first. */
  #passers(): [NodeId, Heard][] {
    return [...this.#heard]
      .filter(([, { applied }]) => applied >= this.failure.index)
      .toSorted(([, a], [, b]) => b.applied - a.applied);
  }
}
