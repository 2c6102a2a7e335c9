import type { Member } from "../core/configuration.ts";
import type { CoreEvent } from "../core/effects.ts";
import type { Fork } from "../core/fork.ts";
import type { LeaderLoss } from "../core/leader-loss.ts";
import type { Role } from "../core/role.ts";
import type { LogIndex, NodeId, Term } from "../units.ts";

/** The events that a node emits. */
export type RaftEvent =
  | { readonly type: "role"; readonly role: Role; readonly term: Term }
  | {
      readonly type: "leader";
      readonly leader: NodeId | null;
      readonly term: Term;
      /** If the node had a leader before: why that has ended, and how long it had received nothing from it. */
      readonly loss?: { readonly reason: LeaderLoss; readonly silentMs: number };
    }
  | { readonly type: "membership"; readonly index: LogIndex; readonly members: readonly Member[] }
  /** The node has applied all entries that were committed at its start. Emitted once. */
  | { readonly type: "ready"; readonly index: LogIndex }
  | { readonly type: "reachable"; readonly nodeId: NodeId; readonly reachable: boolean }
  /** This node's machine was written to disk up to `index`. */
  | { readonly type: "snapshot-taken"; readonly index: LogIndex }
  /** This node's machine was replaced by the leader's, as of `index`. */
  | { readonly type: "snapshot-restored"; readonly index: LogIndex }
  /** Entries, or a term and vote, were written to disk and synced; `ms` is the time from request to completion. */
  | {
      readonly type: "persisted";
      readonly ms: number;
      /** The part of `ms` during which this process ran. A pause says nothing about the disk. */
      readonly runningMs?: number;
    }
  /** A message for the operator. */
  /** The code `tls` says that a connection has failed in its TLS handshake. */
  | { readonly type: "warning"; readonly message: string; readonly code?: "tls" }
  /** The node has stopped permanently. The process should end. */
  | { readonly type: "fatal"; readonly error: Error };

/** Called with each event, in order, within the step that caused it. Must not throw. */
export type RaftListener = (event: RaftEvent) => void;

const REASONS = {
  expired: "has timed out: this node still leads",
  impossible: "is not possible: it needs another voter that answers",
};

/** Converts a core event to a public one. What needs nobody's attention has none. */
export function raftEventOf(
  event: Exclude<CoreEvent, { type: "DigestsTied" }>,
  { tickMs, isClosing }: { readonly tickMs: number; readonly isClosing: boolean },
): RaftEvent | undefined {
  switch (event.type) {
    case "RoleChanged":
      return { type: "role", role: event.role, term: event.term };
    case "LeaderChanged":
      return {
        type: "leader",
        leader: event.leader,
        term: event.term,
        ...(event.loss && { loss: { reason: event.loss.reason, silentMs: event.loss.silentTicks * tickMs } }),
      };
    case "ConfigurationChanged":
      return { type: "membership", index: event.index, members: event.configuration.members };
    case "ForkFound":
      return { type: "warning", message: forkText(event) };
    case "LogRegressed":
      return { type: "warning", message: regressedText(event.nodeId, event.matchIndex) };
    case "SnapshotRefused":
      return undefined;
    case "TransferEnded":
      // When a whole cluster stops, nobody is left to take over.
      if (event.reason === "done" || isClosing) return undefined;
      return {
        type: "warning",
        message: `the transfer of leadership to ${event.to} ${REASONS[event.reason]}`,
      };
    default:
      return event satisfies never;
  }
}

export function forkText({ leader, commitIndex }: Omit<Fork, "lastAt">): string {
  return (
    `${leader} has led without entries that this node has, whose log is committed up to ${commitIndex} at least: other members' disks were reverted. ` +
    "This node keeps its files and serves nothing. Recover the cluster from it, or accept the loss and replace it"
  );
}

function regressedText(node: NodeId, matchIndex: LogIndex): string {
  return (
    `${node} has forgotten entries that it had acknowledged, up to ${matchIndex}: its disk was put back to an earlier state. ` +
    "The leader sends them again. Never restore a member's disk: remove the member, and add a new one"
  );
}
