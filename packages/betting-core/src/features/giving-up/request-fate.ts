// What has become of the request with a given idempotency key, as far as the book has a record of it.

import type { BookState } from "../../all-features/book-state.ts";
import type { CommandType } from "../../all-features/commands.ts";
import { REQUEST_RESULTS, RESULT } from "../../kernel/base/codes.ts";
import type { RejectionCode } from "../../kernel/base/rejections.ts";
import type { UserId } from "../../kernel/base/units.ts";
import { findKey, findTrace } from "../../kernel/keys/parts.ts";
import { type ApprovalRecord, MINUTES_15 } from "../inbox/approvals-table.ts";
import { isOutdated } from "../inbox/stamp.ts";

/** What has become of a request. */
export interface RequestFate {
  /**
   * A request is `waiting` while a later entry will decide it, and `filed` while it waits for a second admin. Of a `begun`
   * one, such as a list, at least one part was accepted.
   */
  readonly status: "accepted" | "rejected" | "waiting" | "filed" | "begun" | "unknown";
  /** Why it was rejected. A rejected approval has none. */
  readonly code?: RejectionCode;
}

/** The items of lists, and the steps that come before a draw or a new season. */
const ITEMS: readonly CommandType[] = [
  "setPrices",
  "putFixture",
  "recordFacts",
  "closeGame",
  "voidBet",
  "voidMultiple",
];

/** The inbox can call a request done just before its command, or the note of its end, reaches the log. */
const CARRIED_OUT_WITHIN_MS = 10_000;

/** @returns undefined if nothing stands or waits under this key */
export function fateOf(state: BookState, actor: UserId, key: string, at: number): RequestFate | undefined {
  const { requests, freezes } = state;
  const traceOf = (type: CommandType): number | undefined => {
    const slot = findTrace(state, actor, key, type, at);
    return slot === 0 ? undefined : requests.recordOf(slot).reference;
  };
  // The release of the freeze will carry it out.
  if (freezes.all.some((each) => each.actor === actor && each.key === key && each.protection !== undefined))
    return { status: "waiting" };
  if (traceOf("releaseFreeze") !== undefined) return { status: "accepted" };
  const slot = findKey(state, actor, key, at);
  const own = slot === 0 ? undefined : fateOfResult(requests.recordOf(slot).result);
  const [filed, approved] = [traceOf("askApproval"), traceOf("decideApproval")];
  const approval =
    approved === undefined ? undefined : fateOfApproval(entryOf(state, "askedIndex", approved), at);
  // Only a refused approval is closed after it has arrived, and its answer must outlast its entry.
  if (approval !== undefined && filed === undefined)
    return own?.code === "given_up" ? { status: "rejected" } : approval;
  // A node notes with this command that an approved request is done, also if it ran under the key of an adopting admin.
  if (traceOf("openAccount") !== undefined) return { status: "accepted" };
  if (own !== undefined) return own;
  if (ITEMS.some((type) => traceOf(type) !== undefined)) return { status: "begun" };
  const entry = entryOf(state, "id", filed);
  if (entry !== undefined && mayBeCarriedOut(state, entry, at)) return { status: "filed" };
  // An adopted request was approved, and may have run under the admin's key although no node has noted that.
  return approval === undefined || approval.status === "rejected" ? undefined : { status: "unknown" };
}

export function fateOfResult(result: number): RequestFate {
  if (result === RESULT.accepted) return { status: "accepted" };
  if (result === RESULT.waiting) return { status: "waiting" };
  return { status: "rejected", code: REQUEST_RESULTS[result] as RejectionCode };
}

function entryOf(
  { approvals }: BookState,
  field: "id" | "askedIndex",
  value: number | undefined,
): ApprovalRecord | undefined {
  return value === undefined
    ? undefined
    : [...approvals.entries()].find(([, each]) => each[field] === value)?.[1];
}

/** An approval runs under the key of its request's author, so only the inbox knows how it has ended. */
function fateOfApproval(entry: ApprovalRecord | undefined, at: number): RequestFate {
  if (entry?.state === "done") return { status: "accepted" };
  if (entry?.state === "refused") return { status: entry.isBegun ? "begun" : "rejected" };
  // If its node has failed while it carried the request out, nothing ends the entry before it expires.
  return { status: entry?.state === "approved" && at < entry.expiresAt ? "waiting" : "unknown" };
}

function mayBeCarriedOut(state: BookState, entry: ApprovalRecord, at: number): boolean {
  if (entry.state === "done") return at < entry.expiresAt - MINUTES_15 + CARRIED_OUT_WITHIN_MS;
  if (entry.state === "refused" || entry.expiresAt <= at) return false;
  return entry.state === "approved" || !isOutdated(state, entry);
}
