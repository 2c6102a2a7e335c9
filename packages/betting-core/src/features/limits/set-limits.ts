// Replaces the limits of all accounts of a person. Tighter limits hold at once, looser ones after 24 hours. Self-exclusion is never shortened.
// A request that changes nothing stores nothing.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { LimitsRecord } from "../../kernel/accounts/accounts-table.ts";
import { accountOf } from "../../kernel/accounts/open-account.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import { fieldsOf, wholeOrNone } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import type { LimitKind } from "../../kernel/base/rejections.ts";
import { AMOUNT_MAX, type MinorUnits, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope, Limits, LimitWindows } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { breaksOf, lengthenBreak } from "./breaks.ts";
import { DAY_MS, LIMIT_WINDOWS } from "./limit-windows.ts";
import { type LimitsView, limitsView } from "./limits-view.ts";
import { laterOf, limitsAt, NO_LIMITS } from "./limits.ts";

/** The reference of a request that changed nothing. */
const UNCHANGED = 1;
const LIMIT_KINDS: readonly LimitKind[] = ["deposit", "stake", "loss"];

/** Replaces the actor's limits as a whole. Tighter limits hold at once, looser ones after 24 hours. */
export interface SetLimits extends Envelope {
  readonly type: "setLimits";
  readonly limits: Limits;
}

const bound = wholeOrNone<MinorUnits>(AMOUNT_MAX);
const windows = fieldsOf<LimitWindows>({ day: bound, week: bound, month: bound });

export const setLimits: Declaration<SetLimits, Changed & { readonly limits: LimitsView }> = {
  type: "setLimits",
  since: 1,
  actor: "customer",
  body: fieldsOf({
    limits: fieldsOf<Limits>({
      deposit: windows,
      stake: windows,
      loss: windows,
      excludedUntil: wholeOrNone(),
    }),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "actor",

  decide(state, command) {
    const existing = state.accounts.find(command.actor);
    const account = accountOf(state, command.actor);
    if (existing === 0) {
      state.emitBalance(account, "welcome");
      state.emitBook();
    }
    const before = limitsAt(state.accounts.limits.get(account), state.at);
    const { excludedUntil, ...amounts } = canonical(command.limits);
    // Clients send back what they have read. That must not make the break of staff or of another account the customer's own.
    const isRead = breaksOf(state, account, state.at).some(({ until }) => until === excludedUntil);
    const ownBreak = isRead ? undefined : excludedUntil;
    const after = replaced(state, before, { ...amounts, ...present("excludedUntil", ownBreak) });
    // Both have their fields in the same order.
    const changed = existing === 0 || JSON.stringify(after) !== JSON.stringify(before);
    if (changed) {
      if (ownBreak !== undefined && state.version >= SINCE.persons)
        lengthenBreak(state, account, "own", ownBreak);
      for (const each of state.persons.accountsOf(account))
        state.accounts.setLimits(each, each === account ? after : withOwnBreak(state, each, after));
      state.note("setLimits", {
        actor: command.actor,
        userId: command.actor,
        before: { limits: before.current },
        after: {
          limits: after.current,
          ...(after.pending === undefined ? {} : { pending: after.pending.limits }),
        },
      });
    }
    return changed ? 0 : UNCHANGED;
  },

  answer: (state, { actor }, { reference }) => ({
    limits: limitsView(state, state.accounts.find(actor), state.at),
    changed: reference !== UNCHANGED,
  }),
};

/** The request as it is carried out late, when the customer may have chosen lower limits since. */
export function withoutLoosening({ accounts, at }: BookState, command: SetLimits): SetLimits {
  const { current } = limitsAt(accounts.limits.get(accounts.find(command.actor)), at);
  return { ...command, limits: { ...command.limits, ...lowest(current, command.limits) } };
}

/** Gives accounts that have just been linked the lowest of their limits. Looser limits that wait are dropped. */
export function shareLimits(state: BookState, accounts: readonly number[]): void {
  const records = accounts.flatMap((account) => state.accounts.limits.get(account) ?? []);
  if (records.length === 0) return;
  const current = records.map((record) => limitsAt(record, state.at).current).reduce(lowest, NO_LIMITS);
  for (const account of accounts)
    state.accounts.setLimits(account, withOwnBreak(state, account, { current }));
}

/** The amounts of the record, with the break that the account has itself. */
function withOwnBreak(
  { accounts }: BookState,
  account: number,
  { current, pending }: LimitsRecord,
): LimitsRecord {
  const exclusion = present("excludedUntil", accounts.limits.get(account)?.current.excludedUntil);
  const own = ({ deposit, stake, loss }: Limits): Limits => ({ deposit, stake, loss, ...exclusion });
  return { current: own(current), ...(pending && { pending: { ...pending, limits: own(pending.limits) } }) };
}

function replaced({ rules, at }: BookState, before: LimitsRecord, asked: Limits): LimitsRecord {
  const excludedUntil = laterOf(before.current.excludedUntil, asked.excludedUntil);
  const exclusion = excludedUntil === undefined ? {} : { excludedUntil };
  const current: Limits = { ...lowest(before.current, asked), ...exclusion };
  if (LIMIT_KINDS.every((kind) => sameWindows(current[kind], asked[kind]))) return { current };
  const limits: Limits = { deposit: asked.deposit, stake: asked.stake, loss: asked.loss, ...exclusion };
  // Repeating a pending request does not restart the 24 hours.
  const pending = before.pending;
  const again =
    pending !== undefined && LIMIT_KINDS.every((kind) => sameWindows(pending.limits[kind], limits[kind]));
  const asks = rules?.confirmLoosening === true && { needsConfirmation: true as const };
  return { current, pending: { limits, at: again ? pending.at : at + DAY_MS, ...asks } };
}

/** The lower of both in each window, without a break. */
export function lowest(one: Limits, other: Limits): Limits {
  return {
    deposit: tighter(one.deposit, other.deposit),
    stake: tighter(one.stake, other.stake),
    loss: tighter(one.loss, other.loss),
  };
}

/** The lower of both in each window. */
function tighter(one: LimitWindows, other: LimitWindows): LimitWindows {
  const windows: { -readonly [Window in keyof LimitWindows]: LimitWindows[Window] } = {};
  for (const window of LIMIT_WINDOWS) {
    const here = one[window];
    const there = other[window];
    const lower = here === undefined || (there !== undefined && there < here) ? there : here;
    if (lower !== undefined) windows[window] = lower;
  }
  return windows;
}

function sameWindows(one: LimitWindows, other: LimitWindows): boolean {
  return LIMIT_WINDOWS.every((window) => one[window] === other[window]);
}

/** Fields in a fixed order, whatever order the command had them in. */
function canonical(limits: Limits): Limits {
  const none: LimitWindows = {};
  return {
    deposit: tighter(none, limits.deposit),
    stake: tighter(none, limits.stake),
    loss: tighter(none, limits.loss),
    ...(limits.excludedUntil === undefined
      ? {}
      : { excludedUntil: trusted<UnixMillis>(limits.excludedUntil) }),
  };
}
