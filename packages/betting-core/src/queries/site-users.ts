// What the servers read of a site's users.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { type Page, pageOf, type PageQuery } from "../features/lists/paging.ts";
import { isSiteUserId } from "../features/site-book/site-users.ts";
import type { UserId } from "../kernel/base/units.ts";

/** The key's account and the first admin's are among so many first accounts. */
const FIRST_ACCOUNTS = 1_000;

interface SiteUser {
  readonly name: string | null;
  readonly blocked: boolean;
}

/** It is undefined if the id has no account. */
export function siteUserOf(book: Book, id: UserId): SiteUser | undefined {
  const { accounts, disabledMembers, siteNames } = stateOf.get(book)!;
  const account = accounts.find(id);
  if (account === 0) return undefined;
  return { name: siteNames.get(account)?.name ?? null, blocked: disabledMembers.get(account) !== undefined };
}

export function siteUsersPage(book: Book, query: PageQuery): Page<SiteUser & { readonly userId: UserId }> {
  const { accounts, files } = stateOf.get(book)!;
  const before = (row: number): number => Math.min(row - 1, accounts.count);
  const view = (row: number) => {
    const userId = accounts.nameOf(row);
    return isSiteUserId(userId) ? { userId, ...siteUserOf(book, userId)! } : undefined;
  };
  return pageOf(files, query, accounts.count, before, view, before);
}

export function isSiteBook(book: Book): boolean {
  return stateOf.get(book)!.rules?.site !== undefined;
}

/** The accounts whose owners the user database must know, oldest first. Of a site's book, these are only its first staff. */
export function* loginIdsOf(book: Book): Generator<UserId, void, undefined> {
  if (!isSiteBook(book)) return yield* book.userIds();
  let left = FIRST_ACCOUNTS;
  for (const id of book.userIds()) {
    if (left-- === 0) return;
    if (!isSiteUserId(id)) yield id;
  }
}
