// Breaks from gambling. A break belongs to the account on which it was set, and holds for all accounts of that person.

import type { RejectionOf } from "../../kernel/base/rejections.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { DAY_MS } from "./limit-windows.ts";

export const BREAKS: TableDeclaration = { tag: 111, section: 91, digestPart: "accounts" };

/** With the rule `confirmLoosening`, a break of this length does not end by itself. */
export const LONG_BREAK_MS = 180 * DAY_MS;

/** Who has set a break: the customer, a member of staff, or the key of a program that reads a national register. */
export type BreakSource = "own" | "staff" | "register";

export interface Break {
  readonly by: BreakSource;
  /** A break from before version 4 has no known beginning. */
  readonly since?: UnixMillis;
  readonly until: UnixMillis;
  /** The break holds beyond `until`, until the customer confirms their return. */
  readonly waitsForReturn?: true;
}

/** The breaks that were set on this account and hold at that time, at most one of each source. */
export function breaksOn(state: BookState, account: number, at: number): Break[] {
  const stored = state.breaks.get(account) ?? [];
  const until = state.accounts.limits.get(account)?.current.excludedUntil;
  const isOlder = until !== undefined && !stored.some(({ by }) => by === "own");
  const all: readonly Break[] = isOlder ? [{ by: "own", until }, ...stored] : stored;
  return all.filter((each) => each.until > at || each.waitsForReturn);
}

/** The breaks that hold for the account's person. */
export function breaksOf(state: BookState, account: number, at: number): Break[] {
  return state.persons.accountsOf(account).flatMap((each) => breaksOn(state, each, at));
}

/** Until when the account's person is on a break, or undefined without a break. A past time waits for their return. */
export function exclusionOf(state: BookState, account: number, at: number): UnixMillis | undefined {
  // Most bets end here.
  if (state.persons.get(account) === undefined && state.breaks.get(account) === undefined) {
    const until = state.accounts.limits.get(account)?.current.excludedUntil;
    return until !== undefined && until > at ? until : undefined;
  }
  const ends = breaksOf(state, account, at).map(({ until }) => until);
  return ends.length === 0 ? undefined : trusted<UnixMillis>(Math.max(...ends));
}

/** The refusal of a bet or deposit, if a break holds. */
export function excluded(state: BookState, account: number, at: number): RejectionOf<"excluded"> | undefined {
  const excludedUntil = exclusionOf(state, account, at);
  if (excludedUntil === undefined) return undefined;
  return { code: "excluded", excludedUntil, ...(excludedUntil <= at && { waitsForReturn: true }) };
}

/** Starts a break, or lengthens the one of that source. @returns whether anything changed */
export function lengthenBreak(
  state: BookState,
  account: number,
  by: BreakSource,
  until: UnixMillis,
): boolean {
  const running = breaksOn(state, account, state.at).find((each) => each.by === by);
  if (until <= Math.max(state.at, running?.until ?? 0)) return false;
  const since = running?.since ?? state.at;
  const waits = running?.waitsForReturn === true || mustWait(state, since, until);
  replaceBreak(state, account, by, { by, since, until, ...(waits && { waitsForReturn: true }) });
  return true;
}

export function mustWait({ rules }: BookState, since: number, until: number): boolean {
  return rules?.confirmLoosening === true && until - since >= LONG_BREAK_MS;
}

/** @param next undefined ends the break of that source */
export function replaceBreak({ breaks }: BookState, account: number, by: BreakSource, next?: Break): void {
  const kept = [...(breaks.get(account) ?? []).filter((each) => each.by !== by), ...(next ? [next] : [])];
  if (kept.length === 0) breaks.remove(account);
  else breaks.put(account, kept);
}
