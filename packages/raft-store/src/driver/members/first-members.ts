import { type Configuration, isConfiguration, memberOf } from "../../core/configuration.ts";
import type { RecoveredState } from "../../core/core-options.ts";
import { checksum } from "../../encoding/checksum.ts";
import { RaftError } from "../../errors.ts";
import type { Identity } from "../../storage/identity.ts";
import type { NodeId } from "../../units.ts";

/** As the identity keeps them: ids to addresses. */
export function addressesOf({ members }: Configuration): Readonly<Record<NodeId, string>> {
  return Object.fromEntries(members.map(({ nodeId, address }) => [nodeId, address]));
}

/** A refusal in a greeting has room for two lists of this length. */
const LIST_CHARACTERS_MAX = 250;

/** What the first members decide in a new identity. Without members the node joins. */
export function foundedBy(first: Configuration): Pick<Identity, "epoch" | "firstMembers" | "firstList"> {
  if (first.members.length === 0) return { epoch: null, firstMembers: {}, firstList: undefined };
  const ids = first.members.map(({ nodeId }) => nodeId).join(", ");
  const rest = ids.length > LIST_CHARACTERS_MAX ? `… (${checksum([Buffer.from(ids)])})` : "";
  return { epoch: "", firstMembers: addressesOf(first), firstList: ids.slice(0, LIST_CHARACTERS_MAX) + rest };
}

export interface FirstMembers {
  readonly configuration: Configuration;
  /** They take the place of those that the identity has. */
  readonly areNew: boolean;
  /** What the operator has to be told. */
  readonly warning?: string;
}

/**
 * The members before any that the log names: those that the node was begun with, at the addresses that it is given now.
 * Were they those that it is given now, an operator could change the members with no entry for it, and nodes restarted one after
 * another would go by two lists, whose majorities need not meet.
 *
 * @param given no members: the node joins, and waits to be told by whoever leads
 * @throws RaftError `RAFT_CONFIG_INVALID` if a node that was begun to join is given members, though nobody let it in
 */
export function firstMembers(
  { firstMembers: kept }: Identity,
  given: Configuration,
  recovered: RecoveredState,
): FirstMembers {
  if (kept === undefined) return { configuration: given, areNew: false };
  const addresses = Object.entries(kept) as [NodeId, string][];
  const ids = addresses.map(([id]) => id);
  // A node that was started without `join` by mistake may still join.
  if (given.members.length === 0)
    return { configuration: given, areNew: ids.length > 0 && isUntouched(recovered) };
  const same = ids.length === given.members.length && ids.every((id) => memberOf(given, id) !== undefined);
  if (same) return { configuration: given, areNew: false };
  const names = given.members.map(({ nodeId }) => nodeId).join(", ");
  if (ids.length === 0 && !namesMembers(recovered)) {
    throw new RaftError(
      "RAFT_CONFIG_INVALID",
      `this node was begun to join a cluster, and is now given the members ${names}: start it as before`,
    );
  }
  // Of a node that has promised nothing yet the list may be put right.
  if (ids.length > 0 && isUntouched(recovered)) return { configuration: given, areNew: true };
  const members = addresses.map(([nodeId, address]) => {
    return { nodeId, address: memberOf(given, nodeId)?.address ?? address, voter: true };
  });
  // Where the log names members the list may well be a later one, which a careful operator has written.
  if (namesMembers(recovered)) return { configuration: { members }, areNew: false };
  const warning =
    `this node was begun with the members ${ids.join(", ")}, and goes by them, not by ${names}: the members of a running ` +
    "cluster are changed by addLearner, promote and removeMember";
  return { configuration: { members }, areNew: false, warning };
}

function isUntouched({ snapshot, entries, hardState }: RecoveredState): boolean {
  return snapshot === undefined && entries.length === 0 && hardState.currentTerm === 0;
}

function namesMembers({ snapshot, entries }: RecoveredState): boolean {
  if (snapshot !== undefined) return true;
  for (const { type } of entries) if (isConfiguration(type)) return true;
  return false;
}
