import {
  type Configuration,
  decodeConfiguration,
  isConfiguration,
  memberOf,
  NO_MEMBERS,
} from "../../core/configuration.ts";
import type { RecoveredState } from "../../core/core-options.ts";
import { runsOf } from "../../core/run-list.ts";
import { checksum } from "../../encoding/checksum.ts";
import { RaftError } from "../../errors.ts";
import type { Identity } from "../../storage/identity.ts";
import type { NodeId } from "../../units.ts";

/** Maps ids to addresses, for the identity file. */
export function addressesOf({ members }: Configuration): Readonly<Record<NodeId, string>> {
  return Object.fromEntries(members.map(({ nodeId, address }) => [nodeId, address]));
}

/** A handshake refusal has room for two lists of this length. */
const LIST_CHARACTERS_MAX = 250;

/** The identity fields derived from the first members. An empty list means that the node joins. */
export function bootstrapIdentity(
  first: Configuration,
): Pick<Identity, "epoch" | "firstMembers" | "firstList"> {
  if (first.members.length === 0) return { epoch: null, firstMembers: {}, firstList: undefined };
  const ids = first.members.map(({ nodeId }) => nodeId).join(", ");
  const rest = ids.length > LIST_CHARACTERS_MAX ? `… (${checksum([Buffer.from(ids)])})` : "";
  return { epoch: "", firstMembers: addressesOf(first), firstList: ids.slice(0, LIST_CHARACTERS_MAX) + rest };
}

export interface FirstMembers {
  readonly configuration: Configuration;
  /** Whether they replace the first members in the identity file. */
  readonly areNew: boolean;
  /** A warning about the given list. */
  readonly warning?: string;
  /** The node is a cluster of one, although its options name members that it never had. */
  readonly mustNotLead?: true;
}

/**
 * The bootstrap configuration: the members that the node was created with, at the addresses in the current options. The
 * ids must not come from the options: an operator could then change the members without a log entry. During a rolling
 * restart, nodes would use two lists whose majorities need not overlap.
 *
 * @param given empty for a joining node
 * @throws RaftError `RAFT_CONFIG_INVALID` if a node created to join is given members before it has been added
 */
export function firstMembers(
  identity: Identity,
  given: Configuration,
  recovered: RecoveredState,
): FirstMembers {
  const { firstMembers: kept } = identity;
  if (kept === undefined) return { configuration: given, areNew: false };
  const addresses = Object.entries(kept) as [NodeId, string][];
  const ids = addresses.map(([id]) => id);
  // A node that was started without `join` by mistake may still join.
  if (given.members.length === 0)
    return { configuration: given, areNew: ids.length > 0 && isUntouched(recovered) };
  if (hasIds(given, ids)) return { configuration: given, areNew: false };
  const latest = latestInLog(recovered);
  const names = given.members.map(({ nodeId }) => nodeId).join(", ");
  if (ids.length === 0 && latest === undefined) {
    throw new RaftError(
      "RAFT_CONFIG_INVALID",
      `this node was created to join a cluster, but is now started as a first member of ${names}: set join again`,
    );
  }
  // A joiner reads the members from its log.
  if (ids.length === 0) return { configuration: NO_MEMBERS, areNew: false };
  // The list may be corrected until the node has a term or an entry.
  if (isUntouched(recovered)) return { configuration: given, areNew: true };
  const members = addresses.map(([nodeId, address]) => {
    return { nodeId, address: memberOf(given, nodeId)?.address ?? address, voter: true };
  });
  // If the members have changed since, the given list may be a later one, which is no mistake.
  if (latest !== undefined && !hasIds(latest, ids)) return { configuration: { members }, areNew: false };
  if (ids.length === 1 && !hasHadAny(identity, given, recovered)) {
    const warning =
      `this node began as a cluster of one, but is now started with the members ${names}. It does not serve, because ` +
      `it would acknowledge commands on one disk. To keep its data, list only ${ids.join()} and add the others as ` +
      "learners. To discard its data, start it with an empty directory";
    return { configuration: { members }, areNew: false, warning, mustNotLead: true };
  }
  const warning =
    `this node was created with the members ${ids.join(", ")}, and ignores the list ${names}: the members of a running ` +
    "cluster are changed by addLearner, promote and removeMember";
  return { configuration: { members }, areNew: false, warning };
}

/** Whether the list is merely out of date: another node in it was a member once, as far as the node's data can tell. */
function hasHadAny(
  { nodeId: self, epoch, peers }: Identity,
  given: Configuration,
  recovered: RecoveredState,
): boolean {
  const known = [
    ...(recovered.snapshot === undefined ? [] : [recovered.snapshot.configuration]),
    ...runsOf(recovered.entries).flatMap((run) =>
      isConfiguration(run.type) ? [decodeConfiguration(run.dataAt(0))] : [],
    ),
  ];
  // A recovery erases the traces of the lost members. It names the history after its epoch.
  if (epoch !== "" && (known.at(-1)?.history ?? epoch) === epoch) return true;
  const wasMember = (id: NodeId): boolean =>
    Object.hasOwn(peers, id) || known.some((each) => memberOf(each, id) !== undefined);
  return given.members.some(({ nodeId }) => nodeId !== self && wasMember(nodeId));
}

function isUntouched({ snapshot, entries, hardState }: RecoveredState): boolean {
  return snapshot === undefined && entries.length === 0 && hardState.currentTerm === 0;
}

function hasIds(configuration: Configuration, ids: readonly NodeId[]): boolean {
  return (
    ids.length === configuration.members.length &&
    ids.every((id) => memberOf(configuration, id) !== undefined)
  );
}

export function latestInLog({ snapshot, entries }: RecoveredState): Configuration | undefined {
  const run = runsOf(entries).findLast(({ type }) => isConfiguration(type));
  return run === undefined ? snapshot?.configuration : decodeConfiguration(run.dataAt(0));
}
