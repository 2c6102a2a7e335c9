// Anyone may read the state of a cluster, so that has no addresses. They come from the node of the machine on which the
// command runs, which needs neither a sign-in nor a leader.
import type { Cluster } from "@quorumbook/client";
import { portsFrom } from "../../config/ports.ts";
import { readDataDir } from "../../config/settings.ts";
import { isClusterFolder, readMarker } from "../../data-folder/data-folder.ts";
import { membersOf } from "../../data-folder/members.ts";
import { readRunningSystem } from "../../data-folder/running-system.ts";
import { type Membership, OwnNode } from "../../supervisor/own-node.ts";

/** Maps each member's id to its address. It is empty unless this is a machine of that cluster. */
export async function memberAddresses(
  { nodes }: Cluster,
  env: NodeJS.ProcessEnv,
): Promise<ReadonlyMap<string, string>> {
  // A folder that this user cannot read must not fail a command that does not need it.
  const { members = [] } = (await ownMembership(env).catch(() => undefined)) ?? {};
  const addresses = new Map(members.map(({ nodeId, address }) => [nodeId, address]));
  const isSame = nodes.length === addresses.size && nodes.every(({ nodeId }) => addresses.has(nodeId));
  return isSame ? addresses : new Map();
}

async function ownMembership(env: NodeJS.ProcessEnv): Promise<Membership | undefined> {
  const dataDir = readDataDir(env);
  if (!isClusterFolder(dataDir)) return undefined;
  const [marker, system] = [readMarker(dataDir), readRunningSystem(dataDir)];
  if (marker === undefined || system === undefined) return undefined;
  const port = portsFrom(system.entryPort).nodeHttp(membersOf(marker)[0]?.number ?? 1);
  return await new OwnNode(port, marker.clusterSecret).members();
}
