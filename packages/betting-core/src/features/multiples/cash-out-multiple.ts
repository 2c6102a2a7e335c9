// Sells an open multiple, or a part of it, back to the fund.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { added, fieldsOf, money, number } from "../../kernel/base/bytes/layout.ts";
import { acceptPolicy, isAccepted } from "../../kernel/base/codes.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type MinorUnits, type Sequence, trusted, type UserId } from "../../kernel/base/units.ts";
import type { AcceptPolicy, Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { partNotOffered, partToSell } from "../cash-outs/part-to-sell.ts";
import { unsoldOf } from "../due/unsold.ts";
import { changeMultiple } from "./change-multiple.ts";
import type { MultipleRecord } from "./multiple-record.ts";
import { saleOf, type SaleOffer } from "./sale-price.ts";

/** Sells the actor's open multiple for its current price. */
export interface CashOutMultiple extends Envelope {
  readonly type: "cashOutMultiple";
  readonly multipleId: number;
  /** The customer has seen this price. */
  readonly price: MinorUnits;
  readonly accept: AcceptPolicy;
  /** The bound of `CashOut`, which both kinds of sale share; from version 4 on. */
  readonly gainMax?: MinorUnits;
  /** Sells only this much of each line's stake; from version 5 on. By default it sells all that is left. */
  readonly stake?: MinorUnits;
}

/** A multiple, and its owner's money right after the command. `book.multiples` shows the multiple. */
export interface MultipleBooked {
  readonly multipleId: number;
  readonly balance: MinorUnits;
  readonly seq: Sequence;
}

export const cashOutMultiple: Declaration<CashOutMultiple, MultipleBooked, false> = {
  type: "cashOutMultiple",
  since: 3,
  actor: "customer",
  body: fieldsOf({
    multipleId: number,
    price: money,
    accept: acceptPolicy,
    gainMax: added(SINCE.salesByWorth, money),
    stake: partToSell,
  }),
  request: ({ gainMax: _bound, ...asked }) => asked,
  keyLifetime: (_command, version) => (version < SINCE.lastingKeys ? "day" : "permanent"),
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: ({ multipleId }) => [{ kind: "multiple", id: multipleId }],

  decide(state, command) {
    const { multipleId, accept } = command;
    const sale = saleFor(state, command);
    if ("code" in sale) return sale;
    const { price, after } = sale;
    if (!isAccepted(accept, command.price, price))
      return { code: "price_changed", currentPrice: trusted(price) };
    state.multiplesFund.add({
      paid: changeMultiple(state, multipleId, state.multiples.held(multipleId)!, after),
    });
    state.emitBook();
    // Later rows can follow that of the sale, so a repeat needs the row. It is always above the multiple's id.
    return state.version >= SINCE.salesCanBeUndone ? state.multiples.held(multipleId)!.lastRow : multipleId;
  },

  answer: (state, { actor, multipleId }, { reference }) =>
    bookedAt(state, actor, multipleId, ({ lastRow }) => (reference === multipleId ? lastRow : reference)),

  refusal(state, command, code) {
    const sale = saleFor(state, command);
    if (code === "price_changed") return { code, currentPrice: "code" in sale ? null : trusted(sale.price) };
    if (code === "part_not_offered") {
      const multiple = state.multiples.held(command.multipleId);
      return partNotOffered(multiple === undefined ? 0 : unsoldOf(multiple).stake);
    }
    if (code === "bet_not_found") return { code, betId: trusted(command.multipleId) };
    return "code" in sale && sale.code === code ? sale : undefined;
  },
};

export function bookedAt(
  state: BookState,
  actor: UserId,
  multipleId: number,
  rowOf: (multiple: MultipleRecord) => number,
): MultipleBooked {
  const account = state.accounts.find(actor);
  const multiple = state.multiples.held(multipleId);
  // Two users' keys can collide, and after a long outage a key can outlive its multiple in memory.
  const row = multiple?.account === account ? rowOf(multiple) : state.accounts.lastPosting.get(account);
  return { multipleId, balance: trusted(state.ledger.balanceAfter(account, row)), seq: trusted(row) };
}

function saleFor(
  state: BookState,
  { multipleId: id, actor, gainMax, stake }: CashOutMultiple,
): SaleOffer | Rejection {
  return saleOf(
    state,
    { id, multiple: state.multiples.held(id), account: state.accounts.find(actor), stake },
    state.at,
    gainMax,
  );
}
