// Whether this node can serve requests. A node that is cut off cannot see that locally. So it keeps asking the leader
// for read points, and is ready while a recent one is applied.
import type { Permissions } from "../../permissions/permissions.ts";
import { LogError, type ReplicatedLog } from "./replicated-log.ts";

export type Readiness =
  | "ready"
  /** The node has not yet applied what was committed when it started, the book is not open, or it has no token keys. */
  | "starting"
  /** The node refuses new requests. */
  | "stopping"
  /** The node knows no leader that a majority follows. */
  | "cut-off"
  /** The node cannot apply an entry, is fenced, is behind its backup, or cannot upgrade its book. It waits for a decision, or only stores and votes. */
  | "halted"
  /** The node has a leader, and does not keep up with it, or it rebuilds its book. */
  | "behind";

/** The node asks for this many read points within `outageMsMax`. */
const ASKED_IN_AN_OUTAGE = 6;

export interface ReadinessOptions {
  readonly log: ReplicatedLog;
  readonly permissions: Permissions;
  readonly hasTokenKeys: () => boolean;
  /** Whether an outdated book needs a person. */
  readonly isUpgradeHeldUp?: () => boolean;
  readonly onChange: (readiness: Readiness) => void;
}

export class ReadinessWatch {
  readonly #options: ReadinessOptions;
  /** When this node asked for the newest read point that it has reached, on the monotonic clock, in milliseconds. */
  #currentAt = Number.NEGATIVE_INFINITY;
  #reported: Readiness = "starting";
  #timer: NodeJS.Timeout | undefined;
  #watching = false;
  #stopped = false;

  constructor(options: ReadinessOptions) {
    this.#options = options;
  }

  get readiness(): Readiness {
    const { log, permissions, hasTokenKeys } = this.#options;
    if (this.#stopped) return "stopping";
    const { ready, leader, halt } = log.status();
    const refusal = permissions.refusal("ready");
    if (halt !== undefined || refusal === "aheadOfLeader" || refusal === "behindBackup") return "halted";
    if (refusal === "outdated" && this.#options.isUpgradeHeldUp?.() === true) return "halted";
    if (refusal === "rebuilding") return "behind";
    if (refusal !== undefined || !ready || !hasTokenKeys()) return "starting";
    // Before the first check, only the log's own status is known.
    if (!this.#watching || performance.now() - this.#currentAt < log.outageMsMax) return "ready";
    return leader === undefined ? "cut-off" : "behind";
  }

  start(): void {
    this.#watching = true;
    this.#currentAt = performance.now();
    void this.#ask();
    this.#timer = setInterval(() => void this.#ask(), this.#options.log.outageMsMax / ASKED_IN_AN_OUTAGE);
  }

  stop(): void {
    this.#watching = false;
    this.#stopped = true;
    clearInterval(this.#timer);
  }

  /** The requests overlap, so that a busy node stays ready while it reaches each read point a second or two late. */
  async #ask(): Promise<void> {
    const askedAt = performance.now();
    try {
      const { log } = this.#options;
      await (log.keepsUp?.(log.outageMsMax) ?? log.barrier(log.outageMsMax));
      this.#currentAt = Math.max(this.#currentAt, askedAt);
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
    }
    if (!this.#watching) return;
    const now = this.readiness;
    if (now !== this.#reported) this.#options.onChange(now);
    this.#reported = now;
  }
}
