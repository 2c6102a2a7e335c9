// Rollbacks that the cluster finds without its backup: of the user database, and of the disks of most members.
import { type AccountsRecord, type Item, itemOf, type Kind, minuteOf } from "@quorumbook/server-kit";
import {
  type Fence,
  type FenceSources,
  isAccepted,
  unacceptedFences,
} from "../../replication/log/fenced-nodes.ts";
import { accountsRecordOf } from "../../security/accounts-witness.ts";
import type { ClusterAnswer } from "../cluster/schemas.ts";
import { revertedStream } from "./judge-stream.ts";
import { hasJoinedMachines, type Member, stepsToReplace } from "./lost-machines.ts";

/** A fenced node causes these, and their advice would be wrong. */
const CONSEQUENCES: ReadonlySet<string> = new Set<Kind>([
  "no-leader",
  "node-lags",
  "digests-differ",
  "write-refused",
]);

/** Adds the rollbacks to the list, and takes out what only follows from them. */
export function withRollbacks(
  items: readonly Item[],
  sources: FenceSources,
  cluster: ClusterAnswer,
  members: readonly Member[],
): Item[] {
  const { book } = sources.machine;
  const reported = cluster.nodes.flatMap(({ nodeId, fork }): Fence[] => (fork ? [{ nodeId, ...fork }] : []));
  const byNode = new Map([...reported, ...unacceptedFences(sources)].map((fence) => [fence.nodeId, fence]));
  const fenced = [...byNode].map(([nodeId, fork]) => {
    if (cluster.stream !== undefined) return revertedStream(fork);
    const text = `${nodeId} has entries up to ${minuteOf(fork.lastAt)} that the leader ${fork.leader} lacked, so the other nodes' disks were reverted. It keeps its files, and serves nothing.`;
    const itemWith = (remedy: string): Item => itemOf("node-fenced", text, remedy, nodeId);
    if (!isAccepted(book, fork))
      return itemWith(
        `Keep the folder of ${nodeId}. To get its entries back, stop all nodes, and restore the backup or run quorumbook recover on ${nodeId}. To continue without them, run quorumbook accept-store --discard-missing-entries on another server, and then quorumbook check there.`,
      );
    const accepted = `The loss of these entries was accepted. Stop ${nodeId}, keep a copy of its folder, and replace it`;
    return hasJoinedMachines(members)
      ? { ...itemWith(`${accepted} by these steps.`), details: stepsToReplace(nodeId) }
      : itemWith(`${accepted}, as docs/operate/disaster-recovery.md says.`);
  });
  // The advice for a silent node is to replace it, which would destroy the entries.
  const silences = new Set([...byNode.keys()].map((nodeId) => itemOf("node-silent", "", "", nodeId).id));
  const others = items.filter(
    ({ kind, id }) => !silences.has(id) && (reported.length === 0 || !CONSEQUENCES.has(kind)),
  );
  return [...fenced, ...judgeAccounts(accountsRecordOf(book, sources.clusterId)), ...others];
}

function judgeAccounts(record: AccountsRecord | undefined): Item[] {
  if (record?.loss === undefined) return [];
  const locked =
    record.loss === "revocation"
      ? " Revoked credentials would work again, so sign-ins, sign-ups and API keys are refused."
      : "";
  return [
    itemOf(
      "accounts-reverted",
      `The user database was reverted: it lacks changes up to ${minuteOf(record.position.change?.at ?? 0)}.${locked}`,
      "Stop the book, run quorumbook restore BACKUP_URL --accounts --key FILE --overwrite-accounts on a server, and start it again. If there is no newer copy, run quorumbook accept-lost-accounts, and repeat the lost revocations.",
    ),
  ];
}
