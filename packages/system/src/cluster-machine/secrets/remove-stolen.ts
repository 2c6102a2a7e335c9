// Takes a stolen machine out of the cluster, through this machine's node. It needs no account, because those are in doubt.
import type { ClusterValues, View } from "../shared-values/cluster-values.ts";
import { addressIn } from "../join/addresses.ts";
import { readMarker } from "../../data-folder/data-folder.ts";
import { membersOf } from "../../data-folder/members.ts";
import { OwnNode } from "../../supervisor/own-node.ts";
import { portsFrom } from "../../config/ports.ts";
import { readRunningSystem } from "../../data-folder/running-system.ts";
import { CommandError } from "../../lib/command-error.ts";
import { endJoinSecret } from "./join-secret.ts";
import { departed, type Holder, holdersIn, withHolders } from "./secrets.ts";

/** The others may have to copy the archive first. */
const REMOVAL_MS = 600_000;

/** @param name an id, IP address or host name, also of a machine that was removed before. @throws CommandError */
export async function removeStolen(
  cluster: ClusterValues,
  name: string,
  say: (line: string) => void,
): Promise<void> {
  const { id } = stolenIn(await cluster.require(), name);
  await cluster.change((values, { members }) => withHolders(values, members));
  // It may have been replaced as a lost disk, which ends nothing.
  await endJoinSecret(cluster, id);
  let lastDetail = "";
  await cluster.insist(async ({ members }) => {
    if (!members.some((member) => member.id === id)) return true;
    const refusal = await ownNode(cluster.dataDir).change({ type: "remove", nodeId: id });
    if (refusal?.code === "membership_invalid")
      throw new CommandError(`${id} cannot be removed: ${refusal.detail}`);
    if (refusal !== undefined && refusal.detail !== lastDetail)
      say(`waiting: ${(lastDetail = refusal.detail)}`);
    return undefined;
  }, REMOVAL_MS);
  say(`${id} is no longer a member`);
}

/** A successor may have the stolen machine's address, so a name that fits two machines is refused. */
function stolenIn({ self, members, values }: View, name: string): Holder {
  const known = [...members, ...departed(values, members), ...holdersIn(values).former];
  const [only, other] = known.filter(({ id, address }) =>
    [id, address, addressIn(address).host].includes(name),
  );
  if (only === undefined || other !== undefined) {
    const list = known.map(
      ({ id, address }, at) => `${id} at ${address}${at < members.length ? "" : " (removed)"}`,
    );
    const fault =
      only === undefined ? `no machine is called "${name}"` : `several machines have had the address ${name}`;
    throw new CommandError(
      `${fault}. Nothing was changed. Give --stolen one of these ids:\n  ${list.join("\n  ")}`,
    );
  }
  if (only.id === self) throw new CommandError(`${name} is this machine. Run the command on another member`);
  return only;
}

function ownNode(dataDir: string): OwnNode {
  const [marker, system] = [readMarker(dataDir), readRunningSystem(dataDir)];
  if (marker === undefined || system === undefined) throw new CommandError(`no book runs in ${dataDir}`);
  return new OwnNode(
    portsFrom(system.entryPort).nodeHttp(membersOf(marker)[0]?.number ?? 1),
    marker.clusterSecret,
  );
}
