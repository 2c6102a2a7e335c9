// Which limits hold for an account now, and whether an amount would pass one. All accounts of a person have the same
// limits, which count their sum.

import { CAUSE } from "../../kernel/base/codes.ts";
import { DEPOSITS_MAX } from "../../kernel/base/money.ts";
import type { LimitKind, RejectionOf } from "../../kernel/base/rejections.ts";
import { type MinorUnits, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { Limits } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { Owed } from "../../kernel/settlement/pending-settlements.ts";
import { owedTo } from "../../kernel/settlement/unwritten-rows.ts";
import type { LimitsRecord } from "../../kernel/accounts/accounts-table.ts";
import type { Gain } from "./limit-usage.ts";
import { DAY_MS, LIMIT_WINDOWS } from "./limit-windows.ts";

/** Once deposits fill half of the book's capacity, one account may deposit this share of the rest in a day. */
const DAILY_SHARE = 1 / 10_000;
/** An account with more rows than this in a day gets sliding sums. */
const LOOKS_MAX = 16;
const RECENT_MS = 60_000;

export const NO_LIMITS: Limits = { deposit: {}, stake: {}, loss: {} };

/** The record as it stands at that time: pending limits whose time has come are in force. */
export function limitsAt(record: LimitsRecord | undefined, at: number): LimitsRecord {
  if (record === undefined) return { current: NO_LIMITS };
  const { pending } = record;
  if (pending === undefined || pending.at > at || pending.needsConfirmation) return record;
  const excludedUntil = laterOf(record.current.excludedUntil, pending.limits.excludedUntil);
  return { current: { ...pending.limits, ...(excludedUntil === undefined ? {} : { excludedUntil }) } };
}

/** Deposits that wait count already. @param counted how much of them is this very one */
export function depositLimitReached(
  state: BookState,
  account: number,
  amount: number,
  counted = 0,
): RejectionOf<"limit_reached"> | undefined {
  const record = state.accounts.limits.get(account);
  const own =
    record === undefined
      ? undefined
      : reached(state, account, record, "deposit", amount, state.at, requestedBy(state, account) - counted);
  const { deposits } = state.counters;
  const { isFull } = state;
  if (own !== undefined || (deposits + amount <= DEPOSITS_MAX / 2 && !isFull)) return own;
  const mostInADay = Math.floor((DEPOSITS_MAX - deposits) * DAILY_SHARE);
  const remaining = isFull ? 0 : Math.max(0, mostInADay - depositedInADay(state, account));
  return amount <= remaining
    ? undefined
    : { code: "limit_reached", limit: "deposit", window: "day", remaining: trusted<MinorUnits>(remaining) };
}

function requestedBy({ persons, payments }: BookState, account: number): number {
  return persons.accountsOf(account).reduce((sum, each) => sum + payments.waitingSumOf(each, "deposit"), 0);
}

/** Only busy accounts get sliding sums, to save memory. */
function depositedInADay({ accounts, archive, ledger, limitUsage, at }: BookState, account: number): number {
  let deposited = 0;
  let row = account === 0 ? 0 : accounts.lastPosting.get(account);
  for (let looks = 0; looks < LOOKS_MAX; looks++) {
    if (row > 0 && row <= archive.floor.ledger && archive.floor.at > at - DAY_MS) break;
    if (!ledger.isNewerThan(row, at - DAY_MS)) return deposited;
    if (ledger.cause.get(row) === CAUSE.deposit) deposited += ledger.amountOf(row);
    row = ledger.previous.get(row);
  }
  return limitUsage.used(account, "deposit", "day", at);
}

export function betLimitReached(
  state: BookState,
  account: number,
  stake: number,
  at: number,
): RejectionOf<"limit_reached"> | undefined {
  const record = state.accounts.limits.get(account);
  if (record === undefined) return undefined;
  const held = heldByPerson(state, account);
  return (
    reached(state, account, record, "stake", stake, at, held) ??
    reached(state, account, record, "loss", stake, at, held)
  );
}

/** The limit that leaves least for a bet, as the refusal of a larger stake. Undefined without such limits. */
export function tightestBetLimit(
  state: BookState,
  account: number,
  now: number,
): RejectionOf<"limit_reached"> | undefined {
  return tightest(state, now, (stake, at) => betLimitReached(state, account, stake, at));
}

/** The same for the customer's own limits on deposits. Those that wait count already. */
export function tightestDepositLimit(
  state: BookState,
  account: number,
  now: number,
): RejectionOf<"limit_reached"> | undefined {
  const record = state.accounts.limits.get(account);
  if (record === undefined) return undefined;
  const requested = requestedBy(state, account);
  return tightest(state, now, (amount, at) =>
    reached(state, account, record, "deposit", amount, at, requested),
  );
}

/** The book keeps its sums for its own time, which is recent unless the book is idle. */
export function timeOfSums({ at }: BookState, now: number): number {
  return now - at > RECENT_MS ? now : at;
}

function tightest(
  state: BookState,
  now: number,
  refusalOf: (amount: number, at: number) => RejectionOf<"limit_reached"> | undefined,
): RejectionOf<"limit_reached"> | undefined {
  const at = timeOfSums(state, now);
  const below = (amount: number): RejectionOf<"limit_reached"> | undefined => {
    const limit = refusalOf(amount, at);
    return limit && (below(limit.remaining) ?? limit);
  };
  return below(Number.POSITIVE_INFINITY);
}

function reached(
  state: BookState,
  account: number,
  record: LimitsRecord,
  limit: LimitKind,
  amount: number,
  at: number,
  promised: number,
): RejectionOf<"limit_reached"> | undefined {
  const windows = limitsAt(record, at).current[limit];
  const usage = state.limitUsage.forTime(at);
  const accounts = state.persons.accountsOf(account);
  const owed = state.settlements.isEmpty ? [] : accounts.map((each) => gainsOf(owedTo(state, each)));

  for (const window of LIMIT_WINDOWS) {
    const allowed = windows[window];
    if (allowed === undefined) continue;
    const used = accounts.reduce(
      (sum, each, place) => sum + usage.net(each, limit, window, at, owed[place]),
      0n,
    );
    let left = allowed - promised - (used > 0n ? Number(used) : 0);
    if (amount > left && limit === "stake" && state.version >= SINCE.returnedStakes)
      for (const each of accounts) left += usage.returned(each, window, at);
    const remaining = Math.max(0, left);
    if (amount > remaining) {
      return { code: "limit_reached", limit, window, remaining: trusted<MinorUnits>(remaining) };
    }
  }
  return undefined;
}

function gainsOf(owed: readonly Owed[]): Gain[] {
  return owed.map(({ settlement, gain }) => ({ at: settlement.at, amount: gain }));
}

export function laterOf(one: UnixMillis | undefined, other: UnixMillis | undefined): UnixMillis | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  return one > other ? one : other;
}

function heldByPerson({ persons, waiting }: BookState, account: number): number {
  return persons.accountsOf(account).reduce((sum, each) => sum + waiting.heldBy(each), 0);
}
