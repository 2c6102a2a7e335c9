import type { MemberChange, Membership } from "../../supervisor/own-node.ts";
import type { Machine } from "./machine.ts";

/**
 * Returns the change that this machine still owes: its own vote, and then the removal of the member that it replaces.
 * The leader refuses the vote until the learner has caught up. A restart continues here.
 *
 * A join that got no answer can reach the log at any later time. Its learner can never start, because this machine has
 * its address, so that one is removed too.
 */
export function nextChange(
  { nodeId, replaces }: Machine,
  { members, leader }: Membership,
): MemberChange | undefined {
  const own = members.find((member) => member.nodeId === nodeId);
  if (own === undefined || leader === null) return undefined;
  if (!own.voter) return { type: "promote", nodeId };
  const old =
    members.find((member) => member.nodeId === replaces) ??
    members.find(({ address, voter, reachable }) => address === own.address && !voter && !reachable);
  return old && { type: "remove", nodeId: old.nodeId };
}

/** Returns what the machine should remember. A learner may still read old memberships, so it keeps what it was told. */
export function remembered(machine: Machine, { members, leader }: Membership): Machine {
  const voters = members.filter(({ voter }) => voter);
  if (leader === null || !voters.some(({ nodeId }) => nodeId === machine.nodeId)) return machine;
  const others = voters.filter(({ nodeId }) => nodeId !== machine.nodeId);
  return {
    ...machine,
    peers: Object.fromEntries(others.map(({ nodeId, address }) => [nodeId, address])),
    hasVoted: true,
  };
}
