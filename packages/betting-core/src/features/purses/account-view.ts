// An account as its owner sees it, with the parts of the balance that cannot be withdrawn.

import type { BookState } from "../../all-features/book-state.ts";
import { welcomeOf } from "../../kernel/accounts/open-account.ts";
import {
  type LogIndex,
  type MinorUnits,
  type Sequence,
  trusted,
  type UnixMillis,
  type UserId,
} from "../../kernel/base/units.ts";
import { accountNow } from "../../kernel/settlement/unwritten-rows.ts";
import { frozenAndHeld } from "./frozen-and-held.ts";
import { frozenMoneyOf } from "../freezes/frozen-money.ts";
import { heldGainsOf } from "./older-gain-rules/held-gains.ts";
import { pendingView } from "./pending-money.ts";
import { moneyOfPerson } from "./person-money.ts";
import { splitOf } from "./purses.ts";

/** An account, as its owner sees it. */
export interface AccountView {
  readonly userId: UserId;
  /** The balance is below zero only after a correction or a chargeback. Bets and withdrawals are refused then. */
  readonly balance: MinorUnits;
  /** The balance without what is left of the welcome gift, held gains, disputed money and the stakes of waiting bets; at least 0. */
  readonly withdrawable: MinorUnits;
  /** A decision that waits for staff would take this much back. Until then, it can be neither staked nor paid out. */
  readonly disputed?: MinorUnits;
  /** This part of the balance was gained by sales. It is withdrawable once their games have results, or at `until`. */
  readonly heldGains?: { readonly amount: MinorUnits; readonly until: UnixMillis };
  /** This much of the balance has come from cash-outs that can still be taken back, or from gains that wait for approval. */
  readonly pending?: PendingMoney;
  /** Sum of the stakes of open bets. */
  readonly openStake: MinorUnits;
  /** The sequence of the last change of balance or open stake. */
  readonly seq: Sequence;
  readonly openedAt: UnixMillis;
  /** Log index of the entry that opened it. */
  readonly openedIndex: LogIndex;
}

/** Money that cannot be withdrawn yet, and why. */
export interface PendingMoney {
  readonly amount: MinorUnits;
  /** At most one part for each reason. They add up to `amount`. */
  readonly parts: readonly PendingPart[];
}

/** An amount that cannot be withdrawn yet, and why. */
export interface PendingPart {
  /**
   * `result`: the matches have no results yet. `review`: the cash-out waits in the inbox. Both can be staked.
   * `approval`: the gain waits for an admin, and cannot be staked.
   */
  readonly reason: "result" | "review" | "approval";
  readonly amount: MinorUnits;
  /** With `result`: the wait ends by this time, also without results. */
  readonly until?: UnixMillis;
}

export function accountView(state: BookState, userId: UserId, at: number): AccountView | undefined {
  const row = state.accounts.find(userId);
  if (row === 0) return undefined;
  const { balance, openStake, seq } = accountNow(state, row);
  const welcome = welcomeOf(state, row);
  const { own, held, pending } = splitOf(state, row, at);
  const until = heldGainsOf(state, row, at).at(-1)?.until ?? at;
  const disputed = state.cashierHooks.disputed(state, row);
  const undisputed =
    disputed === 0
      ? Infinity
      : Math.max(0, balance - disputed - state.cashierHooks.owedToCorrections(state, row));
  return {
    userId,
    balance: trusted<MinorUnits>(balance),
    withdrawable: trusted<MinorUnits>(Math.min(withdrawableIn(state, row, own, at), undisputed)),
    ...(disputed > 0 && { disputed: trusted<MinorUnits>(disputed) }),
    ...(held > 0 && { heldGains: { amount: trusted<MinorUnits>(held), until: trusted<UnixMillis>(until) } }),
    ...(pending > 0 && { pending: pendingView(state, row, pending, at) }),
    openStake: trusted<MinorUnits>(openStake),
    seq: trusted<Sequence>(seq),
    openedAt: trusted<UnixMillis>(welcome.at),
    openedIndex: trusted<LogIndex>(welcome.index),
  };
}

/** @param own the part of the balance that is neither a gift nor held */
export function withdrawableIn(state: BookState, account: number, own: number, at: number): MinorUnits {
  const frozen = Math.max(0, frozenMoneyOf(state, account) - frozenAndHeld(state, account, at));
  return trusted(
    Math.max(
      0,
      Math.min(own - frozen, moneyOfPerson(state, account)) -
        state.cashierHooks.owedToCorrections(state, account),
    ),
  );
}
