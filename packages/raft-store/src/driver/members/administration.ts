import type { CoreEvent, Input, MembershipOutcome } from "../../core/effects.ts";
import type { LogPosition } from "../../core/entry.ts";
import { noLeaderError, RaftError, type RaftErrorCode } from "../../errors.ts";
import type {
  Administer,
  AdministerReply,
  AdministrationOutcome,
  AdministrationRequest,
} from "../../transport/administration-messages.ts";
import { logIndex, type LogIndex, type NodeId, type Term, type UnixMillis } from "../../units.ts";
import { Deadlines } from "../time/deadlines.ts";
import type { AppliedState } from "./applied-checks.ts";

/** The parts of the node that `Administration` uses. */
export interface AdministrationHost {
  readonly nodeId: NodeId;
  /** Identifies this process. */
  readonly session: number;
  leader(): NodeId | null;
  leads(): boolean;
  /** Whether the latest configuration has this node. */
  lists(node: NodeId): boolean;
  /** Asks a learner whether it has applied all that is committed. Returns undefined for any other node. */
  checkLearner(node: NodeId): Promise<AppliedState> | undefined;
  wallNow(): UnixMillis;
  step(input: Input): void;
  /** False if there is no connection to `to`: nothing was sent. */
  send(to: NodeId, message: Administer | AdministerReply): boolean;
}

/** A request of this process. */
interface PendingRequest {
  readonly operation: AdministrationRequest;
  readonly ticket: number;
  /** The request has been sent and may take effect. */
  sent: boolean;
  /** Why the last attempt is repeated. */
  retryReason?: "not-leader" | "starting";
  readonly resolve: (index: LogIndex) => void;
  readonly reject: (error: RaftError) => void;
}

type Answer = (outcome: AdministrationOutcome, index?: LogIndex) => void;

/** The error for each unsuccessful outcome. */
const ERRORS: Readonly<Record<Exclude<AdministrationOutcome, "done">, readonly [RaftErrorCode, string]>> = {
  "not-leader": ["RAFT_NOT_LEADER", "the request did not reach the leader: try again"],
  "in-progress": [
    "RAFT_CONFIG_IN_PROGRESS",
    "another change is under way, or the leader has committed nothing in its term yet",
  ],
  starting: [
    "RAFT_CONFIG_IN_PROGRESS",
    "the cluster is still starting: make sure that all members run, then try again",
  ],
  invalid: ["RAFT_MEMBERSHIP_INVALID", "the present members do not allow this change"],
  "not-caught-up": [
    "RAFT_NOT_CAUGHT_UP",
    "too few of the resulting voters respond, none of them applies the log, or the learner has not applied it yet",
  ],
  transferring: ["RAFT_TRANSFERRING", "leadership is being handed over"],
  "transfer-failed": ["RAFT_TRANSFER_FAILED", "the member asked to lead did not take over"],
  superseded: ["RAFT_NOT_LEADER", "the leader was replaced before the change was committed: it was dropped"],
  unsupported: [
    "RAFT_VERSION_UNSUPPORTED",
    "a member is down, is halted, or does not support this version: start or upgrade it first",
  ],
  unknown: ["RAFT_OUTCOME_UNKNOWN", "whether the change took effect is not known"],
};

/**
 * Carries operators' requests from any node to the leader. A membership change ends when its index is committed, a
 * transfer when a node leads.
 */
export class Administration {
  readonly #host: AdministrationHost;
  readonly #pending = new Map<number, PendingRequest>();
  readonly #deadlines = new Deadlines<number>();
  #nextRequest = 1;
  // Leader state.
  readonly #proposed = new Map<number, Answer>();
  #appended: { readonly index: LogIndex; readonly term: Term; readonly answer: Answer }[] = [];
  #transfer: { readonly to: NodeId | undefined; readonly answer: Answer; handedOver: boolean } | undefined;
  #nextChange = 1;

  constructor(host: AdministrationHost) {
    this.#host = host;
  }

  /** Resolves with the index of the committed configuration, or 0 for a transfer. */
  ask(operation: AdministrationRequest, deadlineMs: number): Promise<LogIndex> {
    const asked = new Promise<LogIndex>((resolve, reject) => {
      const request = this.#nextRequest++;
      const ticket = this.#deadlines.add(request, deadlineMs);
      this.#pending.set(request, { operation, ticket, sent: false, resolve, reject });
    });
    this.pump();
    return asked;
  }

  /** Sends the requests that have not reached a leader yet. */
  pump(): void {
    const leader = this.#host.leader();
    if (leader === null) return;
    for (const [request, pending] of this.#pending) {
      if (pending.sent) continue;
      pending.sent = true;
      if (leader === this.#host.nodeId) {
        this.#executeAsLeader(pending.operation, (outcome, index) => this.#settle(request, outcome, index));
      } else {
        const { session } = this.#host;
        pending.sent = this.#host.send(leader, {
          type: "Administer",
          session,
          request,
          operation: pending.operation,
        });
      }
    }
  }

  onRequest(from: NodeId, { session, request, operation }: Administer): void {
    const answer: Answer = (outcome, index = logIndex(0)) => {
      this.#host.send(from, { type: "AdministerReply", session, request, outcome, index });
    };
    // A removed node keeps its connection, and must not add itself again or remove the others.
    if (this.#host.lists(from)) this.#executeAsLeader(operation, answer);
    else answer("not-leader");
  }

  onReply({ session, request, outcome, index }: AdministerReply): void {
    if (session === this.#host.session) this.#settle(request, outcome, index);
  }

  /** Records the core's outcomes for proposed changes. */
  outcomes(outcomes: readonly MembershipOutcome[]): void {
    for (const outcome of outcomes) {
      const answer = this.#proposed.get(outcome.id);
      this.#proposed.delete(outcome.id);
      if (answer === undefined) continue;
      if (outcome.outcome === "refused") answer(outcome.reason);
      else this.#appended.push({ index: outcome.index, term: outcome.term, answer });
    }
  }

  /** An entry was applied here, and so is committed. */
  applied({ index, term }: LogPosition): void {
    if (this.#appended.length === 0) return;
    this.#finishChanges(
      (change) => change.index <= index,
      (change) => (change.term === term ? "done" : "superseded"),
    );
  }

  /** The log is committed up to `index`, but this node does not apply it. */
  committed(index: LogIndex, termAt: (index: LogIndex) => Term | undefined): void {
    this.#finishChanges(
      (change) => change.index <= index && termAt(change.index) !== undefined,
      (change) => (change.term === termAt(change.index) ? "done" : "superseded"),
    );
  }

  /** A snapshot has replaced the entries up to `index`. */
  restored({ index }: LogPosition): void {
    this.#finishChanges(
      (change) => change.index <= index,
      () => "unknown",
    );
  }

  onCoreEvent(event: CoreEvent): void {
    const transfer = this.#transfer;
    if (transfer === undefined) return;
    if (event.type === "TransferEnded") {
      if (event.reason === "done") transfer.handedOver = true;
      else this.#endTransfer(event.reason === "impossible" ? "invalid" : "transfer-failed");
    } else if (event.type === "LeaderChanged" && transfer.handedOver && event.leader !== null) {
      const wanted = transfer.to ?? event.leader;
      const failed = event.leader !== wanted || event.leader === this.#host.nodeId;
      this.#endTransfer(failed ? "transfer-failed" : "done");
    }
  }

  /** Rejects the requests whose deadline has passed. */
  expire(nowMs: number, leaderKnown: boolean): void {
    for (const request of this.#deadlines.expire(nowMs)) {
      const pending = this.#pending.get(request);
      this.#pending.delete(request);
      pending?.reject(timeoutError(pending, leaderKnown));
    }
  }

  /** Rejects all pending requests at shutdown. */
  stop(): void {
    for (const [request, pending] of this.#pending) {
      this.#deadlines.remove(request, pending.ticket);
      const stopped = new RaftError("RAFT_SHUTDOWN", "the node stopped before the leader was asked");
      pending.reject(pending.sent ? timeoutError(pending, true) : stopped);
    }
    this.#pending.clear();
  }

  #executeAsLeader(operation: AdministrationRequest, answer: Answer): void {
    if (!this.#host.leads()) return answer("not-leader");
    if (operation.type === "transfer") return this.#startTransfer(operation.to, answer);
    const check = operation.type === "promote" ? this.#host.checkLearner(operation.nodeId) : undefined;
    if (check === undefined) return this.#propose(operation, answer);
    // The core makes all its own checks afterwards.
    return void check.then((state) =>
      state === "applied" ? this.#propose(operation, answer) : answer("not-caught-up"),
    );
  }

  #propose(operation: Exclude<AdministrationRequest, { type: "transfer" }>, answer: Answer): void {
    const id = this.#nextChange++;
    this.#proposed.set(id, answer);
    const now = this.#host.wallNow();
    if (operation.type === "raise-version")
      return this.#host.step({ type: "raiseVersion", id, version: operation.version, now });
    return this.#host.step({ type: "changeMembership", id, change: operation, now });
  }

  #startTransfer(to: NodeId | undefined, answer: Answer): void {
    if (to === this.#host.nodeId) return answer("done");
    if (this.#transfer !== undefined) return answer("transferring");
    this.#transfer = { to, answer, handedOver: false };
    return this.#host.step(to === undefined ? { type: "transfer" } : { type: "transfer", to });
  }

  #endTransfer(outcome: AdministrationOutcome): void {
    const transfer = this.#transfer;
    this.#transfer = undefined;
    transfer?.answer(outcome);
  }

  #finishChanges(
    ended: (change: { index: LogIndex; term: Term }) => boolean,
    outcomeOf: (change: { index: LogIndex; term: Term }) => AdministrationOutcome,
  ): void {
    const finished = this.#appended.filter(ended);
    if (finished.length === 0) return;
    this.#appended = this.#appended.filter((change) => !ended(change));
    for (const change of finished) change.answer(outcomeOf(change), change.index);
  }

  #settle(request: number, outcome: AdministrationOutcome, index = logIndex(0)): void {
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    if (outcome === "not-leader" || outcome === "starting") {
      // The request had no effect, so it is retried until its deadline.
      pending.sent = false;
      pending.retryReason = outcome;
      return;
    }
    this.#pending.delete(request);
    this.#deadlines.remove(request, pending.ticket);
    if (outcome === "done") pending.resolve(index);
    else pending.reject(errorOf(outcome));
  }
}

function errorOf(outcome: Exclude<AdministrationOutcome, "done">): RaftError {
  const [code, message] = ERRORS[outcome];
  return new RaftError(code, message);
}

function timeoutError({ sent, retryReason }: PendingRequest, leaderKnown: boolean): RaftError {
  if (sent) return errorOf("unknown");
  if (retryReason !== undefined) return errorOf(retryReason);
  if (!leaderKnown) return noLeaderError();
  return new RaftError("RAFT_TIMEOUT", "the leader could not be reached before the deadline");
}
