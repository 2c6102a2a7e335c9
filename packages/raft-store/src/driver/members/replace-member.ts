// Adds or replaces a voter by ordinary membership changes. Each step follows from the committed members alone, so any node
// can continue what another has begun.
import { type Configuration, isVoter, memberOf } from "../../core/configuration.ts";
import { RaftError } from "../../errors.ts";
import type { Runtime } from "../../runtime.ts";
import type { AdministrationRequest } from "../../transport/administration-messages.ts";
import { logIndex, type LogIndex, type NodeId } from "../../units.ts";
import type { AppliedState } from "./applied-checks.ts";

const RETRY_MS = 100;
/** A request to a leader that has died gets no reply, so it must not take all the time of the call. */
const STEP_MS = 3000;

export interface Replacement {
  /** Without it, the cluster grows. */
  readonly old?: NodeId;
  readonly newcomer: NodeId;
  readonly address: string;
}

interface ReplacementHost {
  readonly runtime: Runtime;
  /** The latest members that this node knows to be committed. */
  committed(): Configuration;
  readBarrier(timeoutMs: number): Promise<LogIndex>;
  check(member: NodeId, index: LogIndex): Promise<AppliedState>;
  administer(change: AdministrationRequest, timeoutMs: number): Promise<unknown>;
}

/** Takes steps until the replacement is complete. At the deadline, it throws the error of the last attempt. */
export async function replaceMember(
  host: ReplacementHost,
  replacement: Replacement,
  timeoutMs: number,
): Promise<void> {
  refuseSwappedIds(host.committed(), replacement);
  const { clock, scheduler } = host.runtime;
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  for (;;) {
    try {
      if (await takeStep(host, replacement, Math.min(STEP_MS, timeoutMs))) return;
    } catch (error) {
      if (!(error instanceof RaftError) || error.retry === "no" || error.code === "RAFT_SHUTDOWN")
        throw error;
      // If this node is the one that was removed, it gets no more read barriers.
      if (error.code === "RAFT_NO_LEADER" && isComplete(host.committed(), replacement)) return;
      if (clock.monotonicMs() >= deadlineMs) throw error;
      await new Promise<void>((resolve) => {
        scheduler.after(RETRY_MS, resolve);
      });
    }
  }
}

/** @returns whether the replacement is complete */
async function takeStep(
  host: ReplacementHost,
  replacement: Replacement,
  timeoutMs: number,
): Promise<boolean> {
  const index = await host.readBarrier(timeoutMs);
  const members = host.committed();
  refuseTakenId(members, replacement);
  if (isComplete(members, replacement)) return true;
  const change = await nextChange(host, replacement, members, index);
  await host.administer(change, timeoutMs).catch((cause: RaftError) => {
    // The change was valid a moment ago, so an earlier attempt or another caller has changed the members.
    throw cause.code === "RAFT_MEMBERSHIP_INVALID"
      ? new RaftError("RAFT_CONFIG_IN_PROGRESS", "the members are changing: try again", { cause })
      : cause;
  });
  return change.type === "remove" && isVoter(members, replacement.newcomer);
}

function isComplete(members: Configuration, { old, newcomer }: Replacement): boolean {
  return isVoter(members, newcomer) && (old === undefined || memberOf(members, old) === undefined);
}

/** Without this, a new node that reuses a member's id would look like one that has been added. */
function refuseTakenId(members: Configuration, { old, newcomer, address }: Replacement): void {
  const known = memberOf(members, newcomer)?.address ?? address;
  if (old === undefined && known !== address)
    throw invalid(
      `${newcomer} is a member already, at ${known}: give that address, or a new id for a new node`,
    );
}

/**
 * With its ids swapped, a replacement looks complete before it has begun. Either sign alone also fits a retry: a member may
 * advertise another address, and the cluster has no record of a voter that never started.
 */
function refuseSwappedIds(members: Configuration, replacement: Replacement): void {
  const { old, newcomer, address } = replacement;
  if (old === undefined || !isComplete(members, replacement) || members.cluster?.bound.has(old)) return;
  const known = memberOf(members, newcomer)!.address;
  if (known !== address)
    throw invalid(
      `${old} is not a member, and ${newcomer} already votes at ${known}: name the old member first`,
    );
}

async function nextChange(
  host: ReplacementHost,
  { old, newcomer, address }: Replacement,
  members: Configuration,
  commitIndex: LogIndex,
): Promise<AdministrationRequest> {
  const [leaving, joining] = [
    old === undefined ? undefined : memberOf(members, old),
    memberOf(members, newcomer),
  ];
  if (old === newcomer) throw invalid(`${old} cannot replace itself: a new data directory needs a new id`);
  if (leaving?.voter === false) throw invalid(`${old} is a learner: use addLearner and removeMember`);
  if (joining === undefined) {
    if (old === undefined || leaving !== undefined) return { type: "add-learner", nodeId: newcomer, address };
    const ids = members.members.map(({ nodeId }) => nodeId).join(", ");
    throw invalid(`${old} is not among the members ${ids}: to add a voter, use addMember`);
  }
  // This check may wait for a time-out, so it comes first, and the newcomer's is fresh.
  const isOldDown = leaving !== undefined && (await host.check(leaving.nodeId, logIndex(0))) === "silent";
  const state = await host.check(newcomer, commitIndex);
  if (state === "silent" || state === "behind")
    throw new RaftError(
      "RAFT_NOT_CAUGHT_UP",
      `${newcomer} ${state === "silent" ? `does not respond at ${joining.address}` : "has not applied the log yet"}. ` +
        `Check its output, and call ${old === undefined ? "addMember" : "replaceMember"} again to continue, or removeMember("${newcomer}") to give up`,
    );
  // With a dead voter among four, the quorum would depend on the newcomer. A live one adds safety until the end.
  return old !== undefined && (joining.voter || isOldDown)
    ? { type: "remove", nodeId: old }
    : { type: "promote", nodeId: newcomer };
}

function invalid(message: string): RaftError {
  return new RaftError("RAFT_MEMBERSHIP_INVALID", message);
}
