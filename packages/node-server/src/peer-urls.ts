import type { LogMember, LogStatus } from "./replication/log/replicated-log.ts";

/**
 * Returns where the other members answer HTTP. A member that joined after this node started is not in the configured list.
 * If all listed members have the same distance between their Raft and HTTP ports, the new one is assumed to have it too.
 */
export function peerUrls(
  configured: ReadonlyMap<string, URL>,
  { nodeId, members }: Pick<LogStatus, "nodeId" | "members">,
): ReadonlyMap<string, URL> {
  const distances = members.flatMap((member) => {
    const url = configured.get(member.nodeId);
    return url ? [Number(url.port) - raftAddress(member).port] : [];
  });
  const [distance] = distances;
  if (distance === undefined || distances.some((other) => other !== distance)) return configured;
  const urls = new Map(configured);
  for (const member of members) {
    // Only a member that answers over Raft has shown that the address is its own.
    if (member.nodeId === nodeId || urls.has(member.nodeId) || !member.reachable) continue;
    const { host, port } = raftAddress(member);
    const url = URL.parse(`http://${host}:${port + distance}`);
    if (url) urls.set(member.nodeId, url);
  }
  return urls;
}

function raftAddress({ address = "" }: LogMember): { host: string; port: number } {
  const [, host = "", port] = /^(.+):(\d+)$/.exec(address) ?? [];
  return { host, port: Number(port) };
}
