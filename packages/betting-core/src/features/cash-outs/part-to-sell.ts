// A cash-out may sell only a part of a single or a multiple. The rest stays open, and can be sold later.

import type { BookState } from "../../all-features/book-state.ts";
import { added, type Layout, whole } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type MinorUnits, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { CashOutMade } from "../../kernel/bets/bet-history.ts";
import type { BetRecord } from "../due/due.ts";

/** Each cash-out stays in its bet's record, so their number has a bound. The rest can always be sold as a whole. */
const PARTS_MAX = 10;

/** The layout of a command's `stake`. */
export const partToSell: Layout<MinorUnits | undefined> = added(SINCE.partialCashOuts, whole(1));

/** Why so much of the stake that is left cannot be sold. @param asked undefined for all of it */
export function partFault(
  { version }: BookState,
  { cashOuts }: BetRecord<CashOutMade>,
  left: number,
  asked: number | undefined,
): Rejection | undefined {
  if (asked === undefined) return undefined;
  if (version < SINCE.partialCashOuts) return { code: "book_version", version, needs: SINCE.partialCashOuts };
  if (!Number.isInteger(asked) || asked < 1) return invalid("stake", "must be a whole amount of at least 1");
  const hasRoom = cashOuts.filter(({ isVoidedByHand }) => isVoidedByHand !== true).length < PARTS_MAX;
  return asked === left || (asked < left && hasRoom) ? undefined : partNotOffered(left);
}

export function partNotOffered(left: number): Rejection {
  return { code: "part_not_offered", stakeLeft: trusted(left) };
}
