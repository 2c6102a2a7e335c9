// Replaces a user's limits. Tighter limits hold at once, looser ones after 24 hours. Self-exclusion is never shortened.
// A request that changes nothing stores nothing.

import { fieldsOf, wholeOrNone } from "../../base/bytes/layout.ts";
import type { LimitKind } from "../../base/rejections.ts";
import { AMOUNT_MAX, type MinorUnits, trusted, type UnixMillis } from "../../base/units.ts";
import type { Envelope, Limits, LimitWindows } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { LimitsRecord } from "../../state/tables/accounts-table.ts";
import type { Changed } from "../../state/views/answers.ts";
import type { LimitsView } from "../../views.ts";
import { DAY_MS, LIMIT_WINDOWS } from "./limit-windows.ts";
import { limitsView } from "./limits-view.ts";
import { laterOf, limitsAt } from "./limits.ts";
import { accountOf } from "./open-account.ts";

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
  subjects: null,

  decide(state, command) {
    const existing = state.accounts.find(command.actor);
    const account = accountOf(state, command.actor);
    if (existing === 0) {
      state.emitBalance(account, "welcome");
      state.emitBook();
    }
    const before = limitsAt(state.accounts.limits.get(account), state.at);
    const after = replaced(before, canonical(command.limits), state.at);
    // Both have their fields in the same order.
    const changed = existing === 0 || JSON.stringify(after) !== JSON.stringify(before);
    if (changed) {
      state.accounts.setLimits(account, after);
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

  answer: ({ accounts, at }, { actor }, { reference }) => ({
    limits: limitsView(accounts.limits.get(accounts.find(actor)), at),
    changed: reference !== UNCHANGED,
  }),
};

function replaced(before: LimitsRecord, asked: Limits, at: number): LimitsRecord {
  const excludedUntil = laterOf(before.current.excludedUntil, asked.excludedUntil);
  const exclusion = excludedUntil === undefined ? {} : { excludedUntil };
  const current: Limits = {
    deposit: tighter(before.current.deposit, asked.deposit),
    stake: tighter(before.current.stake, asked.stake),
    loss: tighter(before.current.loss, asked.loss),
    ...exclusion,
  };
  if (LIMIT_KINDS.every((kind) => sameWindows(current[kind], asked[kind]))) return { current };
  const limits: Limits = { deposit: asked.deposit, stake: asked.stake, loss: asked.loss, ...exclusion };
  // Repeating a pending request does not restart the 24 hours.
  const pending = before.pending;
  const again =
    pending !== undefined && LIMIT_KINDS.every((kind) => sameWindows(pending.limits[kind], limits[kind]));
  return { current, pending: { limits, at: again ? pending.at : at + DAY_MS } };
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
