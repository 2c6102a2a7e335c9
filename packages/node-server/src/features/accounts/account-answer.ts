// An account's money and statement, for its owner and for admins.
import type { Book, PendingMoney, TransactionView, UnixMillis, UserId } from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";

export function balanceAnswer(book: Book, userId: UserId, now: UnixMillis) {
  const {
    balance = 0,
    withdrawable = 0,
    disputed,
    heldGains,
    pending,
    openStake = 0,
    seq = 0,
  } = book.account(userId, now) ?? {};
  // A lost bet advances the account's `seq`, but has no row in the statement.
  const [newest] = book.transactions(userId, { limit: 1 }).items;
  const held = heldGains && { heldGains: { amount: heldGains.amount, until: timeToWire(heldGains.until) } };
  const locked = {
    ...(disputed && { disputed }),
    ...held,
    ...(pending && { pending: pendingAnswer(pending) }),
  };
  const { payments, reviewProfit } = book.rules();
  const withoutReview =
    payments === "cashier" && reviewProfit ? book.reviews.mostWithoutReview(userId, now) : Infinity;
  const free = withoutReview < withdrawable && { withoutReview };
  return { userId, balance, withdrawable, ...free, ...locked, openStake, seq: newest?.seq ?? seq };
}

function pendingAnswer({ amount, parts }: PendingMoney) {
  return {
    amount,
    parts: parts.map(({ until, ...part }) => ({
      ...part,
      ...(until !== undefined && { until: timeToWire(until) }),
    })),
  };
}

export function transactionAnswer(row: TransactionView) {
  return { ...row, at: timeToWire(row.at) };
}
