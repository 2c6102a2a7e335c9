// Raft assumes that a sync is much shorter than the election time-out (§5.6). These two rules keep a cluster serving
// where it is not. They only decide when a node resigns or campaigns, so they cannot harm safety.
import type { CoreOptions } from "./core-options.ts";
import type { RaftState } from "./raft-state.ts";

/** A write may queue behind another sync, so even equal disks differ by a factor of two. */
const SLOWER_TIMES = 4;
/** However long all disks have stalled, the leader's may take only this much longer than another. In `stallTicks`. */
const LAG_STALLS_MAX = 15;
/** After a disk has hung for a minute, a lost vote must not delay the next election by minutes. In `stallTicks`. */
const PATIENCE_STALLS_MAX = 4;

/**
 * Whether the leader's disk has stalled while another voter's is much faster. Such a leader still sends heartbeats, so
 * it must resign by itself. If all disks are slow it stays, because no successor would do better.
 */
export function hasSlowerDisk({ out, voters, progress, ticks, options }: RaftState): boolean {
  const write = out.oldestPending;
  if (write === undefined) return false;
  out.noteCopied(Math.max(...voters.map((voter) => progress.get(voter)?.matchIndex ?? 0)), ticks);
  const copyTicks = (write.copiedAt ?? ticks) - write.issuedAt;
  const allowedTicks = Math.min(SLOWER_TIMES * copyTicks, copyTicks + LAG_STALLS_MAX * options.stallTicks);
  return ticks - write.issuedAt > Math.max(options.stallTicks, allowedTicks);
}

/**
 * An election takes two syncs in a row: the candidate's vote, and then the voters'. If those outlast the time-out, each
 * election is given up before it can succeed. So a node that has seen a slow vote holds its election timer for a while.
 */
export class ElectionPatience {
  readonly #options: CoreOptions;
  #holdTicks = 0;
  /** How long this node's term and vote have been waiting for its disk. */
  #syncTicks = 0;
  #candidateSince: number | undefined;
  /** How long a vote took that came after this node had given up its candidacy. */
  #lateVoteTicks = 0;

  constructor(options: CoreOptions) {
    this.#options = options;
  }

  /** Called at each tick. Returns whether the election timer stands still. */
  holdsTimer({ leader, out, electionTimeout }: RaftState): boolean {
    if (leader !== null) {
      this.#holdTicks = this.#syncTicks = this.#lateVoteTicks = 0;
      return false;
    }
    const { heartbeatTicks, electionTicks } = this.#options;
    this.#syncTicks = out.hardStateDurable ? 0 : this.#syncTicks + 1;
    // The others get two to four times as long. That is random, like the time-out, so that rivals do not meet again.
    if (this.#syncTicks > heartbeatTicks) this.#hold((2 * this.#syncTicks * electionTimeout) / electionTicks);
    return this.#holdTicks-- > 0;
  }

  beginCandidacy(tick: number): void {
    this.#candidateSince = tick;
    if (this.#lateVoteTicks > this.#options.electionTicks) this.#hold(1.5 * this.#lateVoteTicks);
    this.#lateVoteTicks = 0;
  }

  /** Only this shows a candidate with a fast disk that its voters have slow ones. */
  noteLateVote(tick: number): void {
    this.#lateVoteTicks = tick - (this.#candidateSince ?? tick);
  }

  #hold(ticks: number): void {
    const bounded = Math.min(Math.ceil(ticks), PATIENCE_STALLS_MAX * this.#options.stallTicks);
    this.#holdTicks = Math.max(this.#holdTicks, bounded);
  }
}
