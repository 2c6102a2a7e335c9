import type { CopiedAccounts } from "@quorumbook/auth-server";
import type { Book } from "@quorumbook/betting-core";
import { loginIdsOf } from "@quorumbook/betting-core/internal";
import { decimalText } from "@quorumbook/server-kit";

export interface AccountsSummary {
  readonly json: {
    readonly at: string;
    readonly users: number;
    /** Customers of the book who are not in the accounts. */
    readonly withoutUser: readonly { readonly userId: string; readonly balance: number }[];
  };
  readonly lines: readonly string[];
}

const LISTED_MAX = 20;

export function describeAccounts({ at, userIds }: CopiedAccounts, book?: Book): AccountsSummary {
  const withoutUser = [...(book ? loginIdsOf(book) : [])]
    .filter((userId) => !userIds.has(userId))
    .map((userId) => ({ userId, balance: book?.account(userId)?.balance ?? 0 }));
  const json = { at: new Date(at).toISOString(), users: userIds.size, withoutUser };
  const lines = [`accounts: ${json.users} ${json.users === 1 ? "user" : "users"}, as of ${json.at}`];
  if (book === undefined || withoutUser.length === 0) return { json, lines };
  const { exponent } = book.rules().currency;
  lines.push(
    `${withoutUser.length} ${withoutUser.length === 1 ? "customer" : "customers"} of the book registered after that; see quorumbook recreate-user --help:`,
    ...withoutUser
      .slice(0, LISTED_MAX)
      .map(({ userId, balance }) => `  user ${userId}, balance ${decimalText(balance, exponent)}`),
    ...(withoutUser.length > LISTED_MAX ? ["  … --json lists all"] : []),
  );
  return { json, lines };
}
