import type { NodeId } from "../../units.ts";

interface Member {
  readonly nodeId: NodeId;
  readonly address: string;
}

/**
 * The nodes to dial, with their addresses: the members, and all nodes in the options, because an old configuration may
 * lack the leader. An address is a hint: if it does not respond, or a different node does, the next is tried.
 *
 * A node of the options whose address now belongs to a member was replaced, and is left out. If it is the newer of the
 * two after all, it calls this node, and the transport dials every caller.
 *
 * @param members of the configuration in force
 * @param named the addresses from the options
 */
export function peersOf(
  members: readonly Member[],
  named: ReadonlyMap<NodeId, string>,
): ReadonlyMap<NodeId, readonly string[]> {
  const peers = new Map<NodeId, readonly string[]>();
  for (const [nodeId, address] of named)
    if (!members.some((member) => member.address === address && member.nodeId !== nodeId))
      peers.set(nodeId, [address]);
  for (const { nodeId, address } of members) {
    const given = named.get(nodeId);
    peers.set(nodeId, given === undefined || given === address ? [address] : [address, given]);
  }
  return peers;
}
