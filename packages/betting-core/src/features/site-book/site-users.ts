// The users of a site's book. Each has the account under the site's own id, and no login.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";

/** Rows are accounts. */
export const SITE_NAMES: TableDeclaration = {
  tag: 247,
  section: 247,
  digestPart: "accounts",
  isPacked: true,
};

/**
 * The id of a login is a time in milliseconds, which has 13 digits, and the servers act under reserved names. The characters
 * are those that can stand in a path as they are.
 */
const SITE_USER_ID = /^(?!\d{13}$|system$|quorumbook:|\.+$)[\w.:@|+=~-]{1,64}$/;
export const SITE_USER_ID_FORM =
  'must have 1 to 64 of A-Z a-z 0-9 _ . : @ | + = ~ -. Numbers of exactly 13 digits, "system" and "quorumbook:…" belong to staff and servers, so put a prefix such as "u" before all your ids if they can look like that';

export function isSiteUserId(id: string): boolean {
  return SITE_USER_ID.test(id);
}

/** In a site's book, only the site's users can get coins or bet, and only while they are not blocked. */
export function refuseBlocked(state: BookState, account: number): Rejection | undefined {
  if (state.rules?.site === undefined || account === 0) return undefined;
  const mayPlay =
    state.disabledMembers.get(account) === undefined && isSiteUserId(state.accounts.nameOf(account));
  return mayPlay ? undefined : { code: "user_blocked" };
}
