// A member decides on a request to join. Nothing leaves it before the log has the new learner.
//
// The token names the new node's id and the cluster's certificate authority. The log accepts each id once, so a token
// works once.
import { minuteOf } from "@quorumbook/server-kit";
import { isHost } from "../../config/host-name.ts";
import { seal } from "../shared-values/seal.ts";
import type {
  ChangeRefusal,
  ClusterMember,
  MemberChange,
  Membership,
  OwnNode,
} from "../../supervisor/own-node.ts";
import { CommandError } from "../../lib/command-error.ts";
import { until } from "../../lib/until.ts";
import { addressIn } from "./addresses.ts";
import type { IssuedTokens } from "./issued-tokens.ts";
import type { Grant, JoinRequest } from "./messages.ts";
import { tokenIn } from "./token.ts";

export interface Admitter {
  readonly node: Pick<OwnNode, "members" | "change">;
  readonly tokens: IssuedTokens;
  /** This member's Raft address. The log of a book that has just grown still has the one on loopback. */
  readonly address: string;
  readonly secrets: () => Omit<Grant, "peers" | "replaces">;
  /** Seals the cluster's values to the new learner, and returns them. */
  readonly enrol?: (nodeId: string, memberKey: string) => Promise<string | undefined>;
  /** How long an election or another change may delay a join. */
  readonly patienceMs: number;
}

const USED = "the token was used already. Print a new one";
const PASSING = new Set(["no_leader", "change_in_progress", "not_caught_up", "outcome_unknown"]);
/** Raft gives up a silent connection after two seconds. */
const NOTICE_DEATH_MS = 3_000;

/** Calls must not overlap. @throws CommandError with the refusal */
export async function admit(admitter: Admitter, request: JoinRequest): Promise<Grant> {
  const { tokens } = admitter;
  const token = tokenIn(request.token);
  const issued = token && tokens.find(token);
  if (token === undefined || issued === undefined)
    throw new CommandError("this member does not know the token: it was altered, or expired long ago");
  if (issued.isUsed === true) throw new CommandError(USED);
  if (issued.endsAt <= Date.now())
    throw new CommandError(`the token expired at ${minuteOf(issued.endsAt)}. Print a new one`);
  return await addLearner(admitter, token.nodeId, request, () => tokens.markUsed(token, issued));
}

/** Lets in a machine that has shown its right to join. @param onAdded is called once the log has it. @throws CommandError */
export async function addLearner(
  admitter: Admitter,
  nodeId: string,
  request: Omit<JoinRequest, "token">,
  onAdded?: () => void,
): Promise<Grant> {
  const { address, memberKey } = request;
  if (!isHost(addressIn(address).host))
    throw new CommandError(`${address} must be an IP address or a host name, and a port`);
  // Nothing could be sealed any more while a member has such a key.
  if (memberKey !== undefined && !(await seal({}, [memberKey]).catch(() => false)))
    throw new CommandError("the new machine's key is malformed");

  const seen = await membershipOf(admitter);
  if (seen.members.some((member) => member.nodeId === nodeId)) throw new CommandError(USED);
  const old = request.replaces === undefined ? undefined : named(seen.members, request.replaces);
  if (old !== undefined) await requireDead(admitter, old);
  const holders = seen.members.filter((member) => member.address === address && member !== old);
  const holder = holders.find(({ voter, reachable }) => voter || reachable);
  if (holder !== undefined) {
    throw new CommandError(
      `${holder.nodeId} has the address ${address}. If this machine takes its place, add: --replace ${holder.nodeId}`,
    );
  }
  // Reading them can fail, and must not cost the token.
  const secrets = admitter.secrets();
  // A learner that never came is left over from a join whose answer was lost.
  for (const leftover of holders) await commit(admitter, { type: "remove", nodeId: leftover.nodeId });
  await commit(admitter, { type: "add-learner", nodeId, address });
  onAdded?.();

  const peers = seen.members
    .filter((member) => member !== old && !holders.includes(member))
    .map(
      (member) => [member.nodeId, member.nodeId === seen.nodeId ? admitter.address : member.address] as const,
    );
  const takesAccounts = old !== undefined && old.nodeId === secrets.accountsAt;
  return {
    ...secrets,
    ...(memberKey !== undefined && { sealed: await admitter.enrol?.(nodeId, memberKey) }),
    peers: Object.fromEntries(peers),
    replaces: old?.nodeId,
    accountsAt: takesAccounts ? nodeId : secrets.accountsAt,
  };
}

/** @throws CommandError */
export async function membershipOf({ node, patienceMs }: Admitter): Promise<Membership> {
  const seen = await until(() => membersSeenBy(node), patienceMs);
  if (seen === undefined)
    throw new CommandError(
      "this member's node does not respond, has not caught up, or was removed. Ask another member for a token",
    );
  return seen;
}

/** A node that has just joined lists no members, or those of long ago. The new machine could not start with that list. */
async function membersSeenBy(node: Admitter["node"]): Promise<Membership | undefined> {
  const seen = await node.members();
  return seen?.members.some(({ nodeId }) => nodeId === seen.nodeId) === true ? seen : undefined;
}

function named(members: readonly ClusterMember[], name: string): ClusterMember {
  const byHost = members.filter(({ address }) => addressIn(address).host === name.toLowerCase());
  const voters = byHost.filter(({ voter }) => voter);
  const found = members.find(({ nodeId, address }) => nodeId === name || address === name);
  const [only, ...others] = found === undefined ? (voters.length > 0 ? voters : byHost) : [found];
  if (only !== undefined && others.length === 0) return only;
  const list = members.map(({ nodeId, address }) => `${nodeId} at ${address}`).join(", ");
  throw new CommandError(`--replace must name one member, not "${name}". The members are ${list}`);
}

/** A typo in the name must not remove a healthy machine. */
export async function requireDead({ node, patienceMs }: Admitter, { nodeId }: ClusterMember): Promise<void> {
  const isDead = async () =>
    (await node.members())?.members.every((member) => member.nodeId !== nodeId || !member.reachable);
  if ((await until(isDead, Math.min(patienceMs, NOTICE_DEATH_MS))) !== true)
    throw new CommandError(`${nodeId} still responds. Stop that machine first, or name the dead one`);
}

async function commit({ node, patienceMs }: Admitter, change: MemberChange): Promise<void> {
  const tries: (ChangeRefusal | undefined)[] = [];
  await until(async () => {
    const refusal = await node.change(change);
    tries.push(refusal);
    return refusal === undefined || !PASSING.has(refusal.code);
  }, patienceMs);
  const last = tries.at(-1);
  if (last === undefined) return;
  // The log refuses a repeat of a change that it has.
  const isRepeat = last.code === "membership_invalid" || last.code === "not_found";
  if (isRepeat && tries.some((refusal) => refusal?.code === "outcome_unknown")) return;
  if (isRepeat && change.type === "add-learner") throw new CommandError(USED);
  throw new CommandError(`the cluster cannot add a member now, because that needs a quorum. ${last.detail}`);
}
