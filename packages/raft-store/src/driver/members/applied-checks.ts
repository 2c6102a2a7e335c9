// Asks a member whether it has applied the log. A learner that stores every entry may still fail on replay, and must
// not get a vote that the quorum would then depend on.
import { CAUGHT_UP_ENTRIES } from "../../core/membership.ts";
import type { NodeStatus } from "../../raft-node-options.ts";
import type { Scheduler } from "../../runtime.ts";
import type { AppliedCheck, AppliedCheckReply } from "../../transport/applied-messages.ts";
import type { LogIndex, NodeId } from "../../units.ts";

/** Under load every member is a little behind, so it gets this long to reach the index. */
const APPLY_WAIT_MS = 1000;
/** This leaves a second for the network, and is well within the default time-out of `promote`. */
const REPLY_WAIT_MS = APPLY_WAIT_MS + 1000;

export type AppliedState = "applied" | "behind" | "silent";

interface AppliedChecksHost {
  readonly nodeId: NodeId;
  readonly session: number;
  readonly scheduler: Scheduler;
  status(): Pick<NodeStatus, "lastIndex" | "halt" | "fork">;
  appliedAtLeast(index: LogIndex, timeoutMs: number): Promise<void>;
  isReachable(member: NodeId): boolean;
  send(to: NodeId, message: AppliedCheck | AppliedCheckReply): boolean;
}

export class AppliedChecks {
  readonly #host: AppliedChecksHost;
  readonly #waiting = new Map<number, { readonly member: NodeId; end(state: AppliedState): void }>();
  #requests = 0;

  constructor(host: AppliedChecksHost) {
    this.#host = host;
  }

  /** The member may be this node. Never rejects. */
  async check(member: NodeId, index: LogIndex): Promise<AppliedState> {
    const host = this.#host;
    if (member === host.nodeId) return (await this.#hasApplied(index)) ? "applied" : "behind";
    if (!host.isReachable(member)) return "silent";
    return await new Promise((resolve) => {
      const request = ++this.#requests;
      const timer = host.scheduler.after(REPLY_WAIT_MS, () => end("silent"));
      const end = (state: AppliedState): void => {
        timer.cancel();
        this.#waiting.delete(request);
        resolve(state);
      };
      this.#waiting.set(request, { member, end });
      if (!host.send(member, { type: "AppliedCheck", session: host.session, request, index })) end("silent");
    });
  }

  async onCheck(from: NodeId, { session, request, index }: AppliedCheck): Promise<void> {
    // A fenced node neither follows nor votes, so it counts as down.
    if (this.#host.status().fork !== undefined) return;
    const hasApplied = await this.#hasApplied(index);
    this.#host.send(from, { type: "AppliedCheckReply", session, request, hasApplied });
  }

  onReply(from: NodeId, { session, request, hasApplied }: AppliedCheckReply): void {
    const waiting = this.#waiting.get(request);
    if (session === this.#host.session && waiting?.member === from)
      waiting.end(hasApplied ? "applied" : "behind");
  }

  /** Ends the checks of a member whose connection is lost, or without one all checks. */
  abort(member?: NodeId): void {
    for (const waiting of this.#waiting.values())
      if (member === undefined || waiting.member === member) waiting.end("silent");
  }

  async #hasApplied(index: LogIndex): Promise<boolean> {
    if (this.#host.status().lastIndex + CAUGHT_UP_ENTRIES < index) return false;
    return await this.#host.appliedAtLeast(index, APPLY_WAIT_MS).then(
      () => this.#host.status().halt === undefined,
      () => false,
    );
  }
}
