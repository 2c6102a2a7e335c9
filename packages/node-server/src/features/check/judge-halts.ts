// What an operator must do about nodes that cannot apply an entry.
import { type Item, itemOf } from "@quorumbook/server-kit";
import type { LogHalt } from "../../replication/log/log-administration.ts";
import type { NodeAnswer } from "../cluster/schemas.ts";

type OwnHalt = Pick<LogHalt, "index" | "stands" | "appliedBy">;

/**
 * @param own the halt of the answering node, which knows from the log what members that are down have applied
 * @param setAside the entries that it has set aside
 */
export function judgeHalts(
  nodes: readonly NodeAnswer[],
  own: OwnHalt | undefined,
  setAside: readonly number[] = [],
): Item[] {
  const running = nodes.filter(({ reachable }) => reachable);
  // A learner cannot lead, so it takes no bets unless a voter applies too.
  const applying = running.filter(({ haltedAt, role }) => haltedAt === undefined && role !== "learner");
  return [...new Set(running.flatMap(({ haltedAt }) => haltedAt ?? []))].map((index) => {
    const halted = running.filter(({ haltedAt }) => haltedAt === index);
    const passers = nodes.filter(({ appliedIndex }) => (appliedIndex ?? 0) >= index);
    const logged = own?.index === index ? own : undefined;
    if (passers.length === 0 && logged?.stands !== true) return waiting(index, halted);
    // A node with the failing release may have got past the entry by a snapshot.
    const other = passers.find(({ release }) => halted.every((node) => node.release !== release));
    // A node also gets past an entry by setting it aside, and the others learn of that a moment later.
    if (setAside.includes(index) || (logged !== undefined && logged.stands !== true && other === undefined))
      return following(index, halted);
    const release = logged?.appliedBy ?? other?.release;
    const applier = release === undefined ? namesOf(passers) || "an earlier process" : `release ${release}`;
    return itemOf(
      "entry-stands",
      `Entry ${index} cannot be applied on ${namesOf(halted)}, but ${applier} has applied it. Halted nodes only store and vote.`,
      `${remedyOf(release, halted, passers)} ${warningOf(applying)}`.trim(),
      index,
    );
  });
}

function waiting(index: number, halted: readonly NodeAnswer[]): Item {
  return itemOf(
    "entry-waits",
    `Entry ${index} cannot be applied on ${namesOf(halted)}. Nobody can bet there until it is decided.`,
    "Start every member. If the entry still waits, run quorumbook set-aside, which says why and what it risks.",
    index,
  );
}

function following(index: number, halted: readonly NodeAnswer[]): Item {
  const text = `Another node has got past entry ${index}, which is still being decided on ${namesOf(halted)}.`;
  return itemOf("entry-waits", text, "Start every member, and check again in a moment.", index);
}

function remedyOf(
  release: string | undefined,
  halted: readonly NodeAnswer[],
  [passer]: readonly NodeAnswer[],
): string {
  const where = `on ${namesOf(halted)}, one machine at a time.`;
  if (release !== undefined) return `Install release ${release} ${where}`;
  if (passer === undefined) return `Install the release that ran before ${where}`;
  return `Install release ${passer.release ?? "of that node"}, exactly as ${passer.nodeId} has it, ${where}`;
}

function warningOf(applying: readonly NodeAnswer[]): string {
  if (applying.length === 0) return "Nobody can bet until a voter with that release runs.";
  return applying.length === 1
    ? `Do not stop or upgrade ${namesOf(applying)} before that, because it is the last node that takes bets.`
    : "";
}

function namesOf(nodes: readonly NodeAnswer[]): string {
  return nodes.map(({ nodeId }) => nodeId).join(", ");
}
