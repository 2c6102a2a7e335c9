// Takes a request of the inbox through its steps. The log puts an approval and a withdrawal in order, so only one of them wins.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import {
  added,
  fieldsOf,
  flag,
  label,
  number,
  oneOf,
  optional,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type ApprovalRecord, lastsAt, MINUTES_15 } from "./approvals-table.ts";
import { isOutdated } from "./stamp.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";

/**
 * Where a request stands. The first four are stored. An open one is `outdated` once its match has changed. A `superseded`
 * one is done by an earlier asking that is still being carried out, and protects until then. An `expired` one is still
 * there only because it protects.
 */
type Standing = ApprovalRecord["state"] | "outdated" | "superseded" | "expired" | "gone";

/** The next state, or a refusal. A step that has no entry changes nothing. */
type Move = "approved" | "refused" | "removed" | keyof typeof SENTENCES;

/**
 * A `press` is an approval of what the inbox shows. An approval in a header may be repeated, because its request runs
 * under the same key and finds the first outcome. `finish` is in no row: it ends every request that is not done.
 */
const MOVES: Readonly<Record<Standing, { readonly [Step in "press" | DecideApproval["step"]]?: Move }>> = {
  open: { press: "approved", approve: "approved", withdraw: "removed" },
  outdated: { press: "request_outdated", approve: "request_outdated", withdraw: "removed" },
  approved: { refuse: "refused" },
  superseded: { press: "request_done", refuse: "refused" },
  done: { press: "request_done" },
  refused: { press: "request_refused", withdraw: "removed" },
  expired: { press: "request_gone", approve: "request_gone", withdraw: "removed" },
  gone: { press: "request_gone", approve: "request_gone" },
};

/** Before version 10, each of these refusals is `invalid_request`. */
const SENTENCES = {
  request_gone: "The request was withdrawn, or has expired. Ask for a new one.",
  request_outdated: "The request has ended, because its match has changed. Ask for a new one.",
  request_replaced: "The request was made again since you read it. Look at it once more.",
  request_done: "An admin has approved this request already.",
  request_refused: "An admin has approved this request already.",
};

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
  /** With `refuse`: a part of the request was carried out; from version 10 on. */
  readonly isBegun?: boolean;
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
    isBegun: added(SINCE.givingUp, flag),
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
  const { step, id, fingerprint, refusal, isBegun } = command;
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
  const move = moveOf(state, entry, command);
  switch (move) {
    case undefined:
      return 0;
    case "removed":
      approvals.remove(place);
      return 1;
    case "refused":
      approvals.put(place, {
        ...entry!,
        state: move,
        ...present("refusal", refusal),
        ...(isBegun && { isBegun }),
      });
      return 1;
    case "approved": {
      // An earlier asking runs under another key, so the latest must not be carried out as well. It protects until then.
      const { refusal: _earlier, ...asked } = entry!;
      const { request, protects, askedIndex } = asked;
      const superseded = { ...done(state, asked), ...(protects && { request, protects }) };
      approvals.put(place, command.askedIndex === askedIndex ? { ...asked, state: move } : superseded);
      return 1;
    }
    case "request_gone":
    case "request_outdated":
    case "request_replaced":
    case "request_done":
    case "request_refused":
      return state.version < SINCE.approvalCodes ? invalid("id", SENTENCES[move]) : { code: move };
  }
}

function moveOf(
  state: BookState,
  entry: ApprovalRecord | undefined,
  { step, fromInbox, askedIndex }: DecideApproval,
): Move | undefined {
  const standing = standingOf(state, entry, step);
  if (step !== "approve") return MOVES[standing][step];
  // The cause of a refusal can pass, as a freeze does. So a repeated approval may work, and has no outcome yet.
  const isTriedAgain =
    standing === "refused" && askedIndex === entry?.askedIndex && state.version >= SINCE.givingUp;
  if (fromInbox !== true) return isTriedAgain ? "approved" : MOVES[standing].approve;
  const isWaiting = standing === "open" || standing === "approved";
  return isWaiting && askedIndex !== entry?.askedIndex ? "request_replaced" : MOVES[standing].press;
}

function standingOf(
  state: BookState,
  entry: ApprovalRecord | undefined,
  step: DecideApproval["step"],
): Standing {
  if (entry === undefined) return "gone";
  // A request that was approved in time can still be refused after its expiry.
  if (entry.expiresAt <= state.at && step !== "refuse") return "expired";
  if (isOutdated(state, entry)) return "outdated";
  return entry.state === "done" && entry.protects !== undefined ? "superseded" : entry.state;
}

/** The row stays as long as an approval in a header can be repeated. */
function done(
  { at }: BookState,
  { watched: _watched, protects: _protects, ...entry }: ApprovalRecord,
): ApprovalRecord {
  return { ...entry, request: "", expiresAt: trusted(at + MINUTES_15), state: "done" };
}
