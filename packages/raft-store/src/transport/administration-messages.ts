import type { MembershipChange } from "../core/effects.ts";
import type { LogIndex, NodeId } from "../units.ts";

/** What an operator may ask of the leader, from any node. */
export type AdministrationRequest =
  | Exclude<MembershipChange, { readonly type: "move" }>
  | { readonly type: "transfer"; readonly to?: NodeId }
  | { readonly type: "raise-version"; readonly version: number };

/**
 * How it ended: `done`, refused, or
 * - `transfer-failed`: the target did not take over;
 * - `superseded`: another leader's entry is committed in place of the change;
 * - `unknown`: the leader has seen neither.
 */
export type AdministrationOutcome =
  | "done"
  | "not-leader"
  | "in-progress"
  | "starting"
  | "invalid"
  | "not-caught-up"
  | "transferring"
  | "transfer-failed"
  | "superseded"
  | "unknown"
  | "unsupported";

/** Hands an operator's request to the leader. */
export interface Administer {
  readonly type: "Administer";
  /** Session and request number identify the call, so that a reply meant for an earlier process is ignored. */
  readonly session: number;
  readonly request: number;
  readonly operation: AdministrationRequest;
}

/** Sent once, when the outcome is known; never, if the leader's process ends first. */
export interface AdministerReply {
  readonly type: "AdministerReply";
  readonly session: number;
  readonly request: number;
  readonly outcome: AdministrationOutcome;
  /** The index of the committed configuration; 0 otherwise. */
  readonly index: LogIndex;
}
