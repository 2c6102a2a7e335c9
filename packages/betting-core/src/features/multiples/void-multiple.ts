// An admin voids one multiple, also after its end, and from version 4 on after its sale.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, flag, number, optional, reason } from "../../kernel/base/bytes/layout.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { factsOf } from "../due/facts.ts";
import { asDue, changeMultiple, shortfallAfter } from "./change-multiple.ts";
import { isFinal, type MultipleRecord } from "./multiple-record.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";

/** Makes a multiple's payout equal to its cost. Later results do not change it. */
export interface VoidMultiple extends Envelope, Part {
  readonly type: "voidMultiple";
  readonly multipleId: number;
  readonly reason: string;
  /** The customer may read this reason. */
  readonly publicReason?: string;
  /** If set, the void proceeds even if the fund then has less than it reserves. */
  readonly force?: boolean;
}

export const voidMultiple: Declaration<VoidMultiple, { readonly multipleId: number }> = {
  type: "voidMultiple",
  since: 3,
  actor: "any",
  body: fieldsOf({
    multipleId: number,
    reason,
    publicReason: optional(reason),
    force: optional(flag),
    partOf,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ multipleId }) => [{ kind: "multiple", id: multipleId }],

  hasTrial: true,
  decide(state, { type, actor, multipleId, reason, publicReason, force }, trialAt) {
    const multiple = state.multiples.held(multipleId);
    if (multiple === undefined) return { code: "bet_not_found", betId: trusted(multipleId) };
    const { account, status, payout, cost } = multiple;
    const isSoldForGood = status === "cashedOut" && state.version < SINCE.salesCanBeUndone;
    // A multiple that facts have voided would come back with their correction.
    const isVoid = state.version < SINCE.dueFromFacts ? status === "void" : multiple.isVoidedByHand;
    if (isVoid || isSoldForGood || isFinal(multiple, state.at)) {
      return { code: "bet_closed", betStatus: status };
    }
    const due = voided(state, multiple);
    const excess = shortfallAfter(state, multiple, due);
    if (excess > 0 && force !== true) return { code: "margin_exceeded", excess: trusted(excess) };
    if (trialAt !== undefined) return 0;
    state.multiplesFund.add({
      paid: changeMultiple(state, multipleId, multiple, due, { reason: publicReason ?? null }),
    });
    state.note(type, {
      actor,
      userId: state.accounts.nameOf(account),
      reason,
      before: { multipleId, status, payout },
      after: { multipleId, status: "void", payout: cost, ...(excess > 0 && { marginExceededBy: excess }) },
    });
    state.emitBook();
    return multipleId;
  },

  answer: (_state, _command, { reference }) => ({ multipleId: reference }),

  refusal(state, { multipleId }, code): Rejection | undefined {
    const multiple = state.multiples.held(multipleId);
    if (multiple === undefined || code === "bet_not_found")
      return { code: "bet_not_found", betId: trusted(multipleId) };
    if (code === "margin_exceeded")
      return { code, excess: trusted(shortfallAfter(state, multiple, voided(state, multiple))) };
    return { code: "bet_closed", betStatus: multiple.status };
  },
};

function voided(state: BookState, multiple: MultipleRecord): MultipleRecord {
  return asDue({ ...multiple, isVoidedByHand: true }, factsOf(state));
}
