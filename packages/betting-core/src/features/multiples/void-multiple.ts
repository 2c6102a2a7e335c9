// An admin voids one multiple, also after its end, and from version 4 on after its sale.

import { fieldsOf, flag, number, optional, reason } from "../../base/bytes/layout.ts";
import type { Rejection } from "../../base/rejections.ts";
import { trusted } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { changeMultiple } from "./change-multiple.ts";
import { isFinal, type MultipleRecord } from "./multiple-record.ts";

/** Makes a multiple's payout equal to its cost. Later results do not change it. */
export interface VoidMultiple extends Envelope {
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
  body: fieldsOf({ multipleId: number, reason, publicReason: optional(reason), force: optional(flag) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: null,

  decide(state, { type, actor, multipleId, reason, publicReason, force }) {
    const multiple = state.multiples.held(multipleId);
    if (multiple === undefined) return { code: "bet_not_found", betId: trusted(multipleId) };
    const { account, parts, status, payout, cost } = multiple;
    const isSoldForGood = status === "cashedOut" && state.version < SINCE.salesCanBeUndone;
    if (status === "void" || isSoldForGood || isFinal(multiple, state.at)) {
      return { code: "bet_closed", betStatus: status };
    }
    const excess = excessOf(state, multiple);
    if (excess > 0 && force !== true) return { code: "margin_exceeded", excess: trusted(excess) };
    const change = {
      parts,
      status: "void",
      payout: cost,
      isVoidedByHand: true,
      correction: { reason: publicReason ?? null },
    } as const;
    state.multiplesFund.add({ paid: changeMultiple(state, multipleId, multiple, change) });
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
    if (code === "margin_exceeded") return { code, excess: trusted(excessOf(state, multiple)) };
    return { code: "bet_closed", betStatus: multiple.status };
  },
};

/** Returns how much less than its reserve the fund would have after the void. */
function excessOf(state: BookState, multiple: MultipleRecord): number {
  const { reserves } = state.multiplesIndex;
  const reserved = multiple.status === "open" ? reserves.without(multiple) : reserves.total;
  return Math.max(0, reserved - (state.multiplesFund.amount + multiple.payout - multiple.cost));
}
