// Tells the operator which machine a finding is about.
import type { Item } from "@quorumbook/server-kit";
import type { LogMember } from "../../replication/log/replicated-log.ts";

/** Lists each finding once. One that only some members have names them. */
export function merged(byNode: ReadonlyMap<string, readonly Item[]>): Item[] {
  const distinct = new Map([...byNode.values()].flat().map((finding) => [finding.id, finding]));
  return [...distinct.values()].map((finding) => {
    const at = [...byNode].flatMap(([nodeId, found]) =>
      found.some(({ id }) => id === finding.id) ? [nodeId] : [],
    );
    return at.length === byNode.size
      ? finding
      : { ...finding, text: `At ${at.join(" and ")}: ${finding.text}` };
  });
}

/** Adds the address of each member that a finding names, because nobody knows a machine by its node's id. */
export function withAddresses(
  findings: readonly Item[],
  members: readonly Pick<LogMember, "nodeId" | "address">[],
): readonly Item[] {
  if (members.length < 2) return findings;
  return findings.map((finding) => {
    const words = new Set(`${finding.text} ${finding.remedy}`.split(/[.,:]?(?:\s|$)/));
    const places = members
      .filter(({ nodeId, address }) => address !== undefined && words.has(nodeId))
      .map(({ nodeId, address }) => ` ${nodeId} is at ${address}.`);
    if (places.length === 0) return finding;
    // A remedy may end with a command, which must not run into the next sentence.
    return { ...finding, remedy: finding.remedy.replace(/(?<=[^.])$/, ".") + places.join("") };
  });
}
