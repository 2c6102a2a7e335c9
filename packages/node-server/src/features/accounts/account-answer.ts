// An account's money and statement, for its owner and for admins.
import type { Book, TransactionView, UserId } from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";

export function balanceAnswer(book: Book, userId: UserId) {
  const { balance = 0, withdrawable = 0, openStake = 0, seq = 0 } = book.account(userId) ?? {};
  // A lost bet advances the account's `seq`, but has no row in the statement.
  const [newest] = book.transactions(userId, { limit: 1 }).items;
  return { userId, balance, withdrawable, openStake, seq: newest?.seq ?? seq };
}

export function transactionAnswer(row: TransactionView) {
  return { ...row, at: timeToWire(row.at) };
}
