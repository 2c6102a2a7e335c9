// Keeps the secrets with the members: a new one gets them, and a departure replaces them, whichever way it was removed.
import { ClusterValues } from "../shared-values/cluster-values.ts";
import { readHeld } from "../shared-values/held-files.ts";
import { readMarker } from "../../data-folder/data-folder.ts";
import type { Membership } from "../../supervisor/own-node.ts";
import { until } from "../../lib/until.ts";
import { departed, HOLDERS, secretsIn, withHolders } from "./secrets.ts";

/** Only the leader's machine acts. @returns the machines that it has shut out. @throws CommandError */
export async function followMembers(
  cluster: ClusterValues,
  seen: Membership,
  receiptKeyPath: string | undefined,
): Promise<string[]> {
  const { values, revision } = readHeld(cluster.dataDir);
  if (seen.leader !== seen.nodeId || revision === 0) return [];
  const members = seen.members.map(({ nodeId, address }) => ({ id: nodeId, address }));
  const gone = departed(values, members);
  if (gone.length > 0)
    await (await import("./rotate.ts")).rotate(cluster, { receiptKeyPath, onlyIfDue: true });
  else if (withHolders(values, members)[HOLDERS] !== values[HOLDERS])
    await cluster.change((present, view) => withHolders(present, view.members));
  return gone.map(({ id }) => id);
}

/**
 * Seals the values to a learner that has just been added. So it can follow a rotation that comes before its first start,
 * and nobody else can claim its id.
 *
 * @returns their record, unless the cluster has none yet. @throws CommandError
 */
export async function enrol(cluster: ClusterValues, id: string, key: string): Promise<string | undefined> {
  if (readHeld(cluster.dataDir).revision === 0 && (await cluster.look()) === undefined) return undefined;
  await cluster.insist(
    async (view) => (await cluster.put(view, `member/${id}`, { key, taken: 0, facts: {} })) || undefined,
  );
  await cluster.change((values, { members }) => withHolders(values, members));
  return await cluster.insist(({ sealed }) => sealed);
}

/** Waits for a rotation that is due or under way here, because it would end a token that was printed now. */
export async function untilRotated(dataDir: string): Promise<void> {
  const cluster = ClusterValues.at(dataDir);
  const isOver = async (): Promise<boolean> => {
    const view = await cluster.look();
    if (view === undefined) return true;
    const inUse = readMarker(cluster.dataDir)?.clusterSecret;
    return (
      departed(view.values, view.members).length === 0 &&
      (secretsIn(view.values)?.clusterSecret ?? inUse) === inUse
    );
  };
  await until(isOver, cluster.pace.patienceMs, cluster.pace.lookMs);
}
