// Writes what happens in the cluster to this node's log: elections, peers, members and snapshots. These are no warnings,
// because the cluster deals with them by itself.
import type { LeaderLoss, RaftEvent, StoreStatus } from "@quorumbook/raft-store";

/** `facts.event` names the kind of line, for programs. */
export type OnClusterEvent = (
  facts: { readonly event: string } & Record<string, unknown>,
  message: string,
) => void;

type EventOf<Type> = Extract<RaftEvent, { readonly type: Type }>;

/** Each continues a sentence that begins with the former leader's name. */
const LOSSES: Record<LeaderLoss, string> = {
  disconnected: "was disconnected",
  silent: "stopped responding",
  transfer: "handed over",
  "newer-term": "was overtaken by a newer term",
  fenced: "lacks entries that this node has",
  "no-quorum": "lost its quorum",
  "slow-disk": "resigned because of its slow disk",
  removed: "is no longer a voter",
};

export class ClusterEvents {
  readonly #log: OnClusterEvent;
  readonly #now: () => number;
  readonly #lostAt = new Map<string, number>();
  #leader: string | null;
  /** The term of the last leader. */
  #term = 0;
  #members: string;
  /** The last leadership that has ended, and when. A silent leader's ends with its last message. */
  #ended: { readonly leader: string; readonly cause: LeaderLoss; readonly at: number } | undefined;

  constructor(
    { leader, term, members }: Pick<StoreStatus, "leader" | "term"> & Pick<EventOf<"membership">, "members">,
    log: OnClusterEvent,
    now = (): number => performance.now(),
  ) {
    this.#log = log;
    this.#now = now;
    this.#leader = leader;
    this.#members = namesOf(members);
    if (leader !== null) this.#logLeader(leader, term);
  }

  note(event: RaftEvent): void {
    if (event.type === "leader") this.#onLeader(event);
    else if (event.type === "reachable") this.#onPeer(event);
    else if (event.type === "membership") this.#onMembers(event);
    else if (event.type === "role" && event.role === "candidate")
      this.#log({ event: "candidate", term: event.term }, `this node asks for votes in term ${event.term}`);
    else if (event.type === "snapshot-taken")
      this.#log({ event: event.type, index: event.index }, `took a snapshot at entry ${event.index}`);
    else if (event.type === "snapshot-restored")
      this.#log(
        { event: event.type, index: event.index },
        `installed the leader's snapshot at entry ${event.index}`,
      );
  }

  #onLeader({ leader, term, loss }: EventOf<"leader">): void {
    const former = this.#leader;
    this.#leader = leader;
    if (former !== null && loss !== undefined) {
      const { reason: cause, silentMs } = loss;
      this.#ended = { leader: former, cause, at: this.#now() - (cause === "silent" ? silentMs : 0) };
      const since = cause === "silent" ? ` ${silentMs} ms ago` : "";
      if (leader === null)
        this.#log(
          { event: "leader-lost", former, cause },
          `this node has no leader: ${former} ${LOSSES[cause]}${since}`,
        );
    }
    if (leader !== null) this.#logLeader(leader, term);
  }

  #logLeader(leader: string, term: number): void {
    const facts = { event: "leader", leader, term };
    const leads = `${leader} leads in term ${term}`;
    const isSameTerm = term === this.#term;
    this.#term = term;
    if (isSameTerm)
      return this.#log(
        { ...facts, event: "leader-back" },
        `this node follows ${leader} again, still in term ${term}`,
      );
    if (this.#ended === undefined)
      return this.#log(facts, `${leads}; it is the first leader since this node started`);
    const { leader: former, cause, at } = this.#ended;
    // A node that has missed the election, as during a pause, knows neither its cause nor its duration.
    if (cause === "newer-term") return this.#log({ ...facts, former }, leads);
    const leaderlessMs = Math.round(this.#now() - at);
    this.#log(
      { ...facts, former, cause, leaderlessMs },
      `${leads} after ${former} ${LOSSES[cause]}; this node had no leader for ${leaderlessMs} ms`,
    );
  }

  #onPeer({ nodeId: peer, reachable }: EventOf<"reachable">): void {
    const lostAt = this.#lostAt.get(peer);
    if (!reachable) {
      this.#lostAt.set(peer, this.#now());
      this.#log({ event: "peer-lost", peer }, `lost the connection to ${peer}`);
    } else if (lostAt !== undefined) {
      this.#lostAt.delete(peer);
      const ms = Math.round(this.#now() - lostAt);
      this.#log({ event: "peer-back", peer, ms }, `connected to ${peer} again after ${ms} ms`);
    }
  }

  #onMembers({ index, members }: EventOf<"membership">): void {
    const names = namesOf(members);
    // A new cluster writes its first members several times.
    if (names === this.#members) return;
    this.#members = names;
    this.#log({ event: "members", index }, `from entry ${index}, the members are ${names}`);
  }
}

function namesOf(members: EventOf<"membership">["members"]): string {
  return members
    .map(({ nodeId, address, voter }) => `${nodeId} (${voter ? "voter" : "learner"} at ${address})`)
    .join(", ");
}
