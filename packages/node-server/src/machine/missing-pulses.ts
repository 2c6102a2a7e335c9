import { type Item, itemOf } from "@quorumbook/server-kit";
import type { LogStatus } from "../replication/log/replicated-log.ts";

const OR_OFF = "To do without pulses, set QUORUMBOOK_RAFT_PULSES=0 on every machine.";

/** Advice for a node that would notice the silent death of a leader only at the election time-out. */
export function missingPulses({
  nodeId,
  members,
  pulseFailure,
}: Pick<LogStatus, "nodeId" | "members" | "pulseFailure">): Item[] {
  if (pulseFailure !== undefined) {
    const text = `The node ${nodeId} runs without pulses, because ${pulseFailure}.`;
    return [itemOf("no-pulses", text, `Remove that cause, and restart the node. ${OR_OFF}`, nodeId)];
  }
  const silent = members.filter(({ voter, hasPulse }) => voter && hasPulse === false);
  if (silent.length === 0) return [];
  const text = `The node ${nodeId} receives no pulses from ${silent.map((member) => member.nodeId).join(" and ")}.`;
  const address = members.find((member) => member.nodeId === nodeId)?.address ?? "its Raft port";
  const remedy = `Let UDP from the other machines through to ${address}. A node of an older release sends no pulses, and nor does one that has them turned off. ${OR_OFF}`;
  return [itemOf("no-pulses", text, remedy, nodeId)];
}
