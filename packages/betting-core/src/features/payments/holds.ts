// A hold keeps a withdrawal from every payer until an admin releases it. Each cause holds a withdrawal once, so a release is
// final, and it ends no hold of another cause. A decision that waits holds money too: see `protections/held-money.ts`.

import type { BookState } from "../../all-features/book-state.ts";
import { type Layout, oneOf } from "../../kernel/base/bytes/layout.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { SYSTEM, type UnixMillis, type UserId } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { PaymentRecord } from "./payments-table.ts";

/** `upgrade`: a program without claims may have sent it. The others say why a person must look at it first. */
export type HoldCause = "upgrade" | "disabled" | "playMoney" | "gift";
export const HOLD_CAUSES: readonly HoldCause[] = ["upgrade", "disabled", "playMoney", "gift"];

export const holdCause: Layout<HoldCause> = oneOf(HOLD_CAUSES, {
  upgrade: SINCE.holds,
  disabled: SINCE.holds,
  playMoney: SINCE.holds,
  gift: SINCE.holds,
});

export const HOLD_TEXTS: Readonly<Record<HoldCause, string>> = {
  upgrade:
    "A program that makes no claims may have sent this withdrawal before the upgrade. Ask the provider.",
  disabled: "The customer's account was disabled, so somebody else may have asked for this withdrawal.",
  playMoney: "The customer has held play money in this book.",
  gift: "The customer has made no deposit, so this money comes from the welcome gift.",
};

/** Why a withdrawal waits for an admin's release. */
export interface PaymentHold {
  readonly cause: HoldCause;
  /** Who has reported the cause. It is `system` for the book itself, and for a node. */
  readonly owner: UserId;
  readonly since: UnixMillis;
}

export interface StoredHold extends PaymentHold {
  readonly isReleased?: true;
}

export function newHold({ at }: BookState, cause: HoldCause, owner: UserId = SYSTEM): StoredHold {
  return { cause, owner, since: at };
}

/** Oldest first. */
export function standingHolds({ holds = [] }: Pick<PaymentRecord, "holds">): StoredHold[] {
  return holds.filter(({ isReleased }) => isReleased !== true);
}

export function hasHadHold({ holds = [] }: PaymentRecord, cause: HoldCause): boolean {
  return holds.some((hold) => hold.cause === cause);
}

/** Somebody may be sending such a withdrawal, so it must not go back to the balance either. */
export function mayHaveBeenSent(payment: PaymentRecord): boolean {
  return standingHolds(payment).some(({ cause }) => cause === "upgrade");
}

/** Why nobody gets leave to send the withdrawal. */
export function holdRefusal(payment: PaymentRecord): Rejection | undefined {
  if (standingHolds(payment).length === 0) return undefined;
  return mayHaveBeenSent(payment) ? { code: "payment_claimed" } : { code: "review_required" };
}
