import type { LogMember } from "../replicated-log.ts";
import type { Presence } from "./presence.ts";
import type { Replica } from "./replica.ts";

/**
 * The nodes that this one knows of, from their messages in the stream and their signs of life outside it.
 *
 * @param own `now` is this node's estimate of log time
 */
export function membersOf(
  { nodeId, leads, now }: { readonly nodeId: string; readonly leads: boolean; readonly now: number },
  { index, roster, stamp }: Replica,
  presence: Presence,
): LogMember[] {
  const known = new Map(roster.members.map((member) => [member.nodeId, member]));
  const others = [...new Set([...known.keys(), ...presence.nodeIds])].filter((id) => id !== nodeId);
  return [
    { nodeId, voter: true, reachable: true, ...(leads && { matchIndex: index, lagMs: 0 }) },
    ...others.map((id) => {
      const [member, sign] = [known.get(id), presence.of(id, performance.now())];
      return {
        nodeId: id,
        voter: true,
        reachable: sign !== undefined || (member !== undefined && roster.isHere(member, now - stamp)),
        bookVersionMax: (sign ?? member)?.knows ?? 1,
        ...(leads && { matchIndex: Math.max(member?.appliedIndex ?? 0, sign?.appliedIndex ?? 0) }),
      };
    }),
  ].toSorted((a, b) => (a.nodeId < b.nodeId ? -1 : 1));
}
