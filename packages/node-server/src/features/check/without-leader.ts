// What a node says that finds no leader. It can see the rest of the cluster only through the store, and says no more than that shows.
import { type Item, itemOf, type Kind, spanOf } from "@quorumbook/server-kit";
import type { Sighting } from "../../backup/succession/lookout.ts";
import type { ClusterAnswer } from "../cluster/schemas.ts";
import { hasJoinedMachines, hasOneLauncher, type Member, stepsToRecover } from "./lost-machines.ts";

export interface Leaderless {
  readonly cluster: ClusterAnswer;
  /** Only the members of a Raft log have addresses. */
  readonly members?: readonly Member[];
  /** What the store shows of the book. Without it, the node has none. */
  readonly sighting?: Sighting | undefined;
}

const START =
  "Start the nodes that do not respond. If a majority is running already, repair the network between them.";
const DOWN = "There is no leader, so nobody can bet.";
const NONE_HERE = "There is no leader that this machine can reach, so it takes no bets.";
const ELSEWHERE = "Customers can bet only if the other machines still have a quorum.";

/** Each of these only follows from the missing leader, or is read from a book that is out of date. */
const CONSEQUENCES: ReadonlySet<string> = new Set<Kind>([
  "node-silent",
  "write-refused",
  "payouts-held",
  "another-store",
  "feed-stopped",
]);

export function noLeader({ cluster, members = [], sighting = { is: "hidden" } }: Leaderless): Item {
  const voters = cluster.nodes.filter(({ role }) => role !== "learner");
  const left = voters.filter(({ reachable }) => reachable).map(({ nodeId }) => nodeId);
  const itemWith = (text: string, remedy: string, effect = ELSEWHERE): Item => ({
    ...itemOf("no-leader", text, remedy),
    ...(text !== DOWN && { effect }),
  });
  if (sighting.is === "alive")
    return itemWith(
      "This machine is cut off, and finds no leader. The cluster is running: it still writes its heartbeats to the backup.",
      "Repair the network between this machine and the others, and change nothing else here. It then catches up automatically. For the state of the book, run quorumbook check on another machine.",
      "Customers can bet at the other machines.",
    );
  // Those that it cannot reach could not elect a leader without it.
  const isDown =
    voters.length - left.length <= voters.length / 2 || (members.length > 0 && hasOneLauncher(members));
  const text = isDown || sighting.is === "silent" ? DOWN : NONE_HERE;
  if (left.length > voters.length / 2 || members.every(({ address }) => address === undefined))
    return itemWith(text, START);
  if (sighting.is === "watched" && !isDown)
    return itemWith(
      text,
      `${START} This machine watches the backup for signs that the others are running without it. Check again in ${spanOf(sighting.leftMs + 3_000)}.`,
    );
  const doubt =
    text === DOWN
      ? ""
      : " This machine cannot see whether the others are running, so run quorumbook check there first.";
  const remedy = `${START}${doubt} No member can be replaced without a leader. Only if their disks are permanently lost, recover the book, which discards the bets that only they had.`;
  if (hasOneLauncher(members))
    return itemWith(text, `${remedy} For that, stop it, and run quorumbook recover in its folder.`);
  if (!hasJoinedMachines(members)) return itemWith(text, `${remedy} See quorumbook recover --help.`);
  const survivors = members.filter(({ nodeId }) => left.includes(nodeId));
  return {
    ...itemWith(text, `${remedy} These are the steps.`),
    details: stepsToRecover(survivors, voters.length - left.length),
  };
}

/** Leaves out what would send the operator of a machine without a leader the wrong way. Its own faults stay. */
export function withoutConsequences(items: readonly Item[], { cluster, sighting }: Leaderless): Item[] {
  if (cluster.leader !== null) return [...items];
  const mayLive = sighting?.is === "alive" || sighting?.is === "watched";
  return items.filter(({ kind, subject }) => {
    if (sighting?.is === "alive" && CONSEQUENCES.has(kind)) return false;
    // A machine that has missed a rotation can open neither the signing keys nor the book's notes at the store.
    return !mayLive || (kind !== "payouts-held" && !(kind === "job-fails" && subject === "keys"));
  });
}
