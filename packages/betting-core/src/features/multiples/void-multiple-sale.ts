// An admin voids the cash-outs of a multiple. The multiple then is what the grades of its legs make it.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, flag, number, optional, publicReason, reason } from "../../kernel/base/bytes/layout.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Envelope, Explained } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { withoutCashOuts } from "../due/due.ts";
import { factsOf } from "../due/facts.ts";
import { asDue, changeMultiple, shortfallAfter } from "./change-multiple.ts";
import { isFinal, type MultipleRecord } from "./multiple-record.ts";

/** Takes the price of a sold multiple back. It is open again, or paid at once if its legs have ended it meanwhile. */
export interface VoidMultipleSale extends Envelope, Explained {
  readonly type: "voidMultipleSale";
  readonly multipleId: number;
  readonly reason: string;
  /** If set, the void proceeds even if the fund then has less than it reserves. */
  readonly force?: boolean;
}

export const voidMultipleSale: Declaration<VoidMultipleSale, { readonly multipleId: number }> = {
  type: "voidMultipleSale",
  since: SINCE.salesCanBeUndone,
  actor: "any",
  body: fieldsOf({ multipleId: number, reason, force: optional(flag), publicReason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ multipleId }) => [{ kind: "multiple", id: multipleId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, multipleId, reason, force } = command;
    const multiple = state.multiples.held(multipleId);
    if (multiple === undefined) return { code: "bet_not_found", betId: trusted(multipleId) };
    const { account, status, payout } = multiple;
    if (isFinal(multiple, state.at)) return { code: "bet_closed", betStatus: status };
    if (multiple.cashOuts.length === 0) return { code: "no_cash_out" };
    const excess = excessOfUndoing(state, multiple);
    if (excess > 0 && force !== true) return { code: "margin_exceeded", excess: trusted(excess) };
    if (trialAt !== undefined) return 0;
    undoMultipleSale(state, multipleId, command.publicReason);
    const now = state.multiples.held(multipleId)!;
    state.note(type, {
      actor,
      userId: state.accounts.nameOf(account),
      reason,
      before: { multipleId, status, payout },
      after: {
        multipleId,
        status: now.status,
        payout: now.payout,
        ...(excess > 0 && { marginExceededBy: excess }),
      },
    });
    state.emitBook();
    return multipleId;
  },

  answer: (_state, { multipleId }) => ({ multipleId }),

  refusal(state, { multipleId }, code): Rejection | undefined {
    const multiple = state.multiples.held(multipleId);
    if (multiple === undefined || code === "bet_not_found")
      return { code: "bet_not_found", betId: trusted(multipleId) };
    if (code === "bet_closed") return { code, betStatus: multiple.status };
    if (code !== "margin_exceeded") return undefined;
    return { code, excess: trusted(multiple.cashOuts.length > 0 ? excessOfUndoing(state, multiple) : 0) };
  },
};

/** Undoes the sale of a multiple without any test, and books the difference to the fund. The caller emits `bookChanged`. */
export function undoMultipleSale(state: BookState, id: number, reasonShown: string | undefined): void {
  const multiple = state.multiples.held(id)!;
  const due = asDue(withoutCashOuts(multiple), factsOf(state));
  state.multiplesFund.add({
    paid: changeMultiple(state, id, multiple, due, { reason: reasonShown ?? null }),
  });
}

function excessOfUndoing(state: BookState, sold: MultipleRecord): number {
  return shortfallAfter(state, sold, asDue(withoutCashOuts(sold), factsOf(state)));
}
