// Takes a request of the inbox through its steps. The log puts an approval and a withdrawal in order, so only one of them wins.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, flag, label, number, oneOf, optional, word } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type ApprovalRecord, lastsAt, MINUTES_15 } from "./approvals-table.ts";
import { isOutdated } from "./stamp.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";

const GONE = invalid("id", "The request was withdrawn, or has expired. Ask for a new one.");
const OUTDATED = invalid("id", "The request has ended, because its match has changed. Ask for a new one.");
const ASKED_AGAIN = invalid("id", "The request was made again since you read it. Look at it once more.");
const DECIDED = invalid("id", "An admin has approved this request already.");

/**
 * `approve` comes before the request itself is sent, and `finish` or `refuse` after its answer. The caller checks who may
 * take a step.
 */
export interface DecideApproval extends Envelope, Part {
  readonly type: "decideApproval";
  readonly step: "approve" | "finish" | "refuse" | "withdraw";
  readonly id: number;
  /** `finish` also ends an equal request that was made meanwhile. */
  readonly fingerprint?: string;
  /** The asking that is approved. */
  readonly askedIndex?: number;
  /** The approver has read the request in the inbox, so only its latest asking counts, and only while it waits. */
  readonly fromInbox?: boolean;
  readonly refusal?: string;
}

export const decideApproval: Declaration<DecideApproval, { readonly changed: boolean }, false> = {
  type: "decideApproval",
  since: SINCE.inbox,
  actor: "any",
  body: fieldsOf({
    step: oneOf(["approve", "finish", "refuse", "withdraw"], {
      approve: 4,
      finish: 4,
      refuse: 4,
      withdraw: 4,
    }),
    id: number,
    fingerprint: optional(word),
    askedIndex: optional(number),
    fromInbox: optional(flag),
    refusal: optional(label),
    partOf,
  }),
  trace: { reference: ({ askedIndex = 0 }) => askedIndex },
  keyLifetime: "hour",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide: (state, command) => state.decisionHooks.following(state, () => takeStep(state, command)),

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};

function takeStep(state: BookState, command: DecideApproval): Rejection | number {
  const { approvals, at } = state;
  const { step, id, fingerprint, refusal } = command;
  const lasting = [...approvals.entries()].filter(([, each]) => lastsAt(each, at));
  if (step === "finish") {
    const ended = lasting.filter(
      ([, each]) =>
        (each.state !== "done" || each.protects !== undefined) &&
        (each.id === id || each.fingerprint === fingerprint),
    );
    for (const [place, each] of ended) approvals.put(place, done(state, each));
    return Number(ended.length > 0);
  }
  const [place = 0, entry] = lasting.find(([, each]) => each.id === id) ?? [];
  if (entry === undefined) return step === "approve" ? GONE : 0;
  const isInTime = entry.expiresAt > at;
  if (step === "approve") return isInTime ? approve(state, place, entry, command) : GONE;
  const isUnderWay = entry.state === "approved" || (entry.state === "done" && entry.protects !== undefined);
  if (step === "refuse") {
    if (!isUnderWay) return 0;
    approvals.put(place, { ...entry, state: "refused", ...present("refusal", refusal) });
    return 1;
  }
  if (isInTime && (isUnderWay || entry.state === "done")) return 0;
  approvals.remove(place);
  return 1;
}

function approve(
  state: BookState,
  place: number,
  entry: ApprovalRecord,
  { askedIndex, fromInbox }: DecideApproval,
): Rejection | number {
  const isLatest = askedIndex === entry.askedIndex;
  if (isOutdated(state, entry)) return OUTDATED;
  if (fromInbox === true && (entry.state === "done" || entry.state === "refused")) return DECIDED;
  if (fromInbox === true && !isLatest) return ASKED_AGAIN;
  if (entry.state !== "open") return 0;
  // An earlier asking runs under another key, so the latest must not be carried out as well. It protects until then.
  const { request, protects } = entry;
  const replaced = { ...done(state, entry), ...(protects && { request, protects }) };
  state.approvals.put(place, isLatest ? { ...entry, state: "approved" } : replaced);
  return 1;
}

/** The row stays as long as an approval in a header can be repeated. */
function done(
  { at }: BookState,
  { watched: _watched, protects: _protects, ...entry }: ApprovalRecord,
): ApprovalRecord {
  return { ...entry, request: "", expiresAt: trusted(at + MINUTES_15), state: "done" };
}
