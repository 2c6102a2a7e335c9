// Tells a dead leader from a busy one. Both send no messages, but a busy leader's pulses continue, because a thread of
// their own sends them. When both stop, the core gets a hint, and begins PreVote before its election time-out. A wrong
// hint costs an election at most, so nothing here affects safety.
//
// Once a follower's wait for the next pulse reaches the election time-out, it ignores the pulses. It counts only the
// time in which it was running itself. If an election ends before a stalled leader returns, the followers do not wait
// longer next time, because waiting would have paused bets for longer.
//
// A follower relies on a leader's pulses only after it has received 12, or when another node has lost that leader too.
import type { ResolvedTuning } from "../../config.ts";
import type { Runtime } from "../../runtime.ts";
import type { Transport } from "../../transport/transport.ts";
import type { NodeId } from "../../units.ts";

/** The next two times hold up to this election time-out. They grow with a longer one, which asks for more patience. */
const BASE_TIMEOUT_MS = 500;
/** Each pulse wakes a thread on every node, which is what an idle cluster spends its CPU time on. */
const LEADER_EVERY_MS = 40;
/** A container that has used up its CPU quota stands still for up to 100 ms, which must not count as its death. */
const WAIT_MS_MIN = 140;
/** The other nodes' pulses only show whether the network lets them through. */
const FOLLOWER_EVERY_MS = 1_000;
const MISSING_AFTER_MS = 5 * FOLLOWER_EVERY_MS;
/** The absence of pulses means something only after so many have arrived, and have shown how regular they are. */
const TRUSTED_AFTER_PULSES = 12;
/** A follower allows the next pulse this many times the longest recent delay of one. A lost pulse is a delay of one interval. */
const WAIT_PER_DELAY = 4;
/** A delay counts half after this time, a third after twice this time, and so on. */
const DELAY_FADES_MS = 30_000;
/** However late a tick is, it counts as at most this many. */
const TICKS_COUNTED_MAX = 1.25;

export interface PulseWatchOptions {
  readonly nodeId: NodeId;
  readonly runtime: Runtime;
  readonly transport: Pick<Transport, "sendPulses">;
  readonly tuning: Pick<ResolvedTuning, "tickMs" | "electionTimeoutMs">;
  readonly onSilent: (leader: NodeId) => void;
}

/** The last leader that this node has followed. */
interface Watched {
  readonly nodeId: NodeId;
  /** The time of its last pulse or message. */
  heardAt: number;
  pulsedAt: number | undefined;
  /** Pulses since they last failed. */
  pulses: number;
  /** Whether another node has begun PreVote since the last pulse. */
  isMissedByOthers: boolean;
}

export class PulseWatch {
  readonly #options: PulseWatchOptions;
  readonly #scale: number;
  /** For each connected peer, the time of its last pulse, or of the connection if none has come yet. */
  readonly #peers = new Map<NodeId, { at: number; hasPulsed: boolean }>();
  #watched: Watched | undefined;
  #leads = false;
  #delay = { ms: 0, at: 0 };
  #tickedAtMs: number;
  #awakeMs = 0;

  constructor(options: PulseWatchOptions) {
    this.#options = options;
    this.#scale = Math.max(1, options.tuning.electionTimeoutMs / BASE_TIMEOUT_MS);
    this.#tickedAtMs = options.runtime.clock.monotonicMs();
    options.transport.sendPulses(FOLLOWER_EVERY_MS);
  }

  /**
   * A lost leader stays watched until there is another. If its pulse returns first, the alarm was false, and that delay
   * makes the next wait longer. If it returns later, the election has ended the outage sooner than waiting would have.
   */
  onLeader(leader: NodeId | null): void {
    const { nodeId, transport } = this.#options;
    if (this.#leads !== (leader === nodeId)) {
      this.#leads = !this.#leads;
      transport.sendPulses(this.#leads ? LEADER_EVERY_MS * this.#scale : FOLLOWER_EVERY_MS);
    }
    if (leader === null || leader === this.#watched?.nodeId) return;
    this.#watched = this.#leads
      ? undefined
      : { nodeId: leader, heardAt: this.#now(), pulsedAt: undefined, pulses: 0, isMissedByOthers: false };
  }

  onReachable(peer: NodeId, reachable: boolean): void {
    if (reachable) this.#peers.set(peer, { at: this.#now(), hasPulsed: false });
    else this.#peers.delete(peer);
  }

  onPulse(from: NodeId): void {
    const now = this.#now();
    if (this.#peers.has(from)) this.#peers.set(from, { at: now, hasPulsed: true });
    const watched = this.#watched;
    if (watched?.nodeId !== from) return;
    const gapMs = Math.min(now - (watched.pulsedAt ?? now), this.#options.tuning.electionTimeoutMs);
    const delayMs = gapMs - LEADER_EVERY_MS * this.#scale;
    if (delayMs > this.#longestDelayMs(now)) this.#delay = { ms: delayMs, at: now };
    watched.heardAt = now;
    watched.pulsedAt = now;
    watched.pulses += 1;
    watched.isMissedByOthers = false;
  }

  /**
   * A node that has just returned has seen few pulses. If the leader dies now, that node would protect it for a whole
   * election time-out, and among three nodes nobody could win. So a peer's PreVote makes up for the missing pulses.
   */
  onPreVote(): void {
    if (this.#watched !== undefined) this.#watched.isMissedByOthers = true;
  }

  onMessage(from: NodeId): void {
    const watched = this.#watched;
    if (watched?.nodeId !== from || watched.pulsedAt === undefined) return;
    watched.heardAt = this.#now();
    // Messages without pulses: something drops the pulses, so the leader's next long task would look like its death.
    const gapMs = watched.heardAt - watched.pulsedAt;
    if (gapMs >= WAIT_MS_MIN * this.#scale) watched.pulses = 0;
    // A gap of this length comes from a firewall or a change of the secret, and must not lengthen the wait for later pulses.
    if (gapMs >= this.#options.tuning.electionTimeoutMs) watched.pulsedAt = undefined;
  }

  tick(): void {
    const { clock, scheduler } = this.#options.runtime;
    this.#awakeMs = this.#now();
    this.#tickedAtMs = clock.monotonicMs();
    if (this.#silentLeader() === undefined) return;
    // A timer runs before the sockets are read, and they may hold a pulse.
    scheduler.endOfTurn(() => {
      const leader = this.#silentLeader();
      if (leader === undefined) return;
      leader.pulses = 0;
      this.#options.onSilent(leader.nodeId);
    });
  }

  /** Whether this peer's pulses arrive. Undefined if it is not connected, or only since a moment ago. */
  hasPulse(peer: NodeId): boolean | undefined {
    const last = this.#peers.get(peer);
    if (last === undefined) return undefined;
    if (this.#now() - last.at > MISSING_AFTER_MS) return false;
    return last.hasPulsed ? true : undefined;
  }

  #silentLeader(): Watched | undefined {
    const watched = this.#watched;
    if (watched === undefined) return undefined;
    if (watched.pulses < (watched.isMissedByOthers ? 1 : TRUSTED_AFTER_PULSES)) return undefined;
    const now = this.#now();
    const learnedMs = LEADER_EVERY_MS * this.#scale + WAIT_PER_DELAY * this.#longestDelayMs(now);
    const waitMs = Math.max(WAIT_MS_MIN * this.#scale, learnedMs);
    const silentMs = now - watched.heardAt;
    // The election timer runs for up to twice the time-out. An alarm in that span would add elections on a bad network.
    return silentMs >= waitMs && silentMs < this.#options.tuning.electionTimeoutMs ? watched : undefined;
  }

  #longestDelayMs(now: number): number {
    return this.#delay.ms / (1 + (now - this.#delay.at) / DELAY_FADES_MS);
  }

  /** A clock that stands still while this node does, so that it does not take its own pause for the leader's. */
  #now(): number {
    const { runtime, tuning } = this.#options;
    const sinceTickMs = runtime.clock.monotonicMs() - this.#tickedAtMs;
    return this.#awakeMs + Math.min(sinceTickMs, TICKS_COUNTED_MAX * tuning.tickMs);
  }
}
