import type { Clock } from "../../runtime.ts";
import type { WireMessage } from "../../transport/message-codec.ts";
import { type NodeId, type UnixMillis, unixMillis } from "../../units.ts";
import { ClusterTime } from "./cluster-time.ts";

/** How often this node reports its clock. */
const REPORT_MS = 1000;
/** How often the correction is recomputed. It is cached, because every message needs the time. */
const CHECK_MS = 100;
/** A clock is reported as ahead after so many checks in a row. Its stamps are corrected at once. */
const AHEAD_CHECKS = 3;

export interface StampClockHandler {
  /** The other voters. */
  voters(): Iterable<NodeId>;
  /** The other members that are connected. */
  reachable(): Iterable<NodeId>;
  send(to: NodeId, message: WireMessage): void;
  warn(message: string): void;
}

/** The clock for stamping entries. Exchanges clock reports with the members and feeds them to `ClusterTime`. */
export class StampClock {
  readonly #clock: Clock;
  readonly #skewMsMax: number;
  readonly #handler: StampClockHandler;
  readonly #time: ClusterTime;
  /** The cached correction to the local clock, and both clocks' readings when it was computed. */
  #shift = { checkedMs: Number.NEGATIVE_INFINITY, baseMs: 0, shiftMs: 0 };
  #reportedMs = Number.NEGATIVE_INFINITY;
  #aheadChecks = 0;
  #hasWarned = false;

  /** @param skewMsMax the tolerated clock skew; 0 disables the correction */
  constructor(clock: Clock, skewMsMax: number, handler: StampClockHandler) {
    this.#clock = clock;
    this.#skewMsMax = skewMsMax;
    this.#handler = handler;
    this.#time = new ClusterTime(skewMsMax);
  }

  get now(): UnixMillis {
    const ownMs = this.#clock.wallMs();
    if (this.#skewMsMax === 0) return unixMillis(ownMs);
    const nowMs = this.#clock.monotonicMs();
    const driftMs = Math.abs(ownMs - nowMs - this.#shift.baseMs);
    // Recompute early if the local clock jumps.
    if (nowMs - this.#shift.checkedMs >= CHECK_MS || driftMs >= CHECK_MS) {
      const shiftMs = this.#time.now(ownMs, nowMs, this.#handler.voters()) - ownMs;
      this.#shift = { checkedMs: nowMs, baseMs: ownMs - nowMs, shiftMs };
    }
    return unixMillis(ownMs + this.#shift.shiftMs);
  }

  /** The local clock minus the cluster's, in milliseconds. */
  get offsetMs(): number {
    return this.#time.offsetMs(this.#clock.wallMs(), this.#clock.monotonicMs(), this.#handler.voters());
  }

  receiveReport(from: NodeId, wallMs: number): void {
    this.#time.record(from, wallMs, this.#clock.monotonicMs());
  }

  /** Sends this node's wall clock to one member. */
  sendReport(to: NodeId): void {
    if (this.#skewMsMax > 0) this.#handler.send(to, this.#report());
  }

  /** Sends the periodic reports, and warns when this clock starts to exceed the tolerated skew. */
  tick(): void {
    const nowMs = this.#clock.monotonicMs();
    if (this.#skewMsMax === 0 || nowMs - this.#reportedMs < REPORT_MS) return;
    const hasStalled = nowMs - this.#reportedMs > 1.5 * REPORT_MS;
    this.#reportedMs = nowMs;
    for (const member of this.#handler.reachable()) this.sendReport(member);
    this.#checkSkew(nowMs, hasStalled);
  }

  /**
   * A report that has waited, as during a pause of this process, makes this clock look ahead. So only recent reports count,
   * and only while the process runs on time. No delay can make the clock look behind.
   */
  #checkSkew(nowMs: number, hasStalled: boolean): void {
    const offsetMs = this.offsetMs;
    if (Math.abs(offsetMs) <= this.#skewMsMax) {
      this.#aheadChecks = 0;
      this.#hasWarned = false;
      return;
    }
    const recentMs = this.#time.offsetMs(
      this.#clock.wallMs(),
      nowMs,
      this.#handler.voters(),
      1.5 * REPORT_MS,
    );
    if (!hasStalled && recentMs > this.#skewMsMax) this.#aheadChecks += 1;
    if (this.#hasWarned || (offsetMs > 0 && this.#aheadChecks < AHEAD_CHECKS)) return;
    this.#hasWarned = true;
    const which = offsetMs > 0 ? "ahead of" : "behind";
    this.#handler.warn(
      `this clock is ${Math.abs(Math.round(offsetMs))} ms ${which} the others': entries are stamped with the cluster's time. Correct this clock`,
    );
  }

  #report(): WireMessage {
    return { type: "ClockReport", wallMs: Math.max(0, this.#clock.wallMs()) };
  }
}
