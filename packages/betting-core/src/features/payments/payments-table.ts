// Payments: money that enters or leaves the book through a cashier. A payment is the list of its steps, so every earlier
// answer can be given again. It leaves memory with the archive, 30 days after its last step.

import { ArchivedTable } from "../archived-rows/archived-table.ts";
import type { SegmentReader } from "../../kernel/archive/segment-reader.ts";
import { type Layout, oneOf } from "../../kernel/base/bytes/layout.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import type { PaymentState } from "../../kernel/base/refusal-details.ts";
import type { MinorUnits, Sequence, UnixMillis } from "../../kernel/base/units.ts";
import { Deadlines } from "../../kernel/games/deadlines.ts";
import { NONE } from "../../kernel/games/game-record.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { DAY_MS } from "../limits/limit-windows.ts";
import type { StoredHold } from "./holds.ts";
import { isUnderReview, OpenReviews } from "./open-reviews.ts";

export const PAYMENT_KINDS = ["deposit", "withdrawal", "chargeback"] as const;
/** The kind says which way the money of a payment moves. */
export type PaymentKind = (typeof PAYMENT_KINDS)[number];

/** The refusal that a deposit would have got, if money that has arrived could be refused. */
export type Breach = "excluded" | "not_verified" | "limit_reached";

/** One change of a payment's state. */
export interface PaymentStep {
  readonly state: PaymentState;
  /** The step's entry has this log time and index. */
  readonly at: UnixMillis;
  readonly index: number;
  readonly amount: MinorUnits;
  /** The account had this balance and sequence after the step. */
  readonly balance: MinorUnits;
  readonly seq: Sequence;
  /** Only the step `confirmed` has `reference` and `breach`. */
  readonly reference?: string;
  readonly breach?: Breach;
  readonly reason?: string;
}

/** A `cashier` is a program with a key, and a `person` an admin. */
export type Claimant = "cashier" | "person";
export const claimant: Layout<Claimant> = oneOf(["cashier", "person"], { cashier: 4, person: 4 });

/** The provider may have a withdrawal with a claim. With a `reference`, it has. */
export interface Claim {
  /** A `restore` claims the withdrawals that waited, because it may have lost their claims. */
  readonly by: Claimant | "restore";
  readonly at: UnixMillis;
  readonly reference?: string;
  /** The person or key that it belongs to, if its command named one. */
  readonly holder?: string;
}

export function isClaimOf({ by }: Claim, asker: Claimant): boolean {
  return asker === (by === "restore" ? "cashier" : by);
}

export interface PaymentRecord {
  readonly account: number;
  readonly kind: PaymentKind;
  /** This is the id of the account's payment before this one, or 0. */
  readonly previous: number;
  /** A payment has one to three steps, oldest first. */
  readonly steps: readonly PaymentStep[];
  /** Only a payment that was lost and entered again stores its lasting id. */
  readonly lastingId?: string;
  readonly claim?: Claim;
  /** This much of a withdrawal or chargeback is more than its account had paid in. */
  readonly profit?: number;
  readonly review?: PaymentReview;
  /** The holds that a withdrawal has had, oldest first; from version 10 on. */
  readonly holds?: readonly StoredHold[];
}

/** Staff must look at a payment. That is no state, because released cashiers know only four. */
interface PaymentReview {
  /** A withdrawal has passed the limit of a `person` or of the `week`, or a credited deposit has `failed`. */
  readonly cause: "person" | "week" | "failed";
  /** The provider has reported the failure under this reference. */
  readonly reference?: string;
  readonly ended?: { readonly at: number; readonly index: number };
}

/** An account that has had a payment has this row. */
export interface Payer {
  readonly newest: number;
  /** The account requested payments at these times in the last 24 hours. */
  readonly requestedAt: readonly number[];
  /** From version 10 on, in a book with a cashier. */
  readonly origin?: MoneyOrigin;
}

/** Where an account's money comes from. */
export interface MoneyOrigin {
  /** What all its payments have added to the balance. */
  readonly net: number;
  readonly hasDeposited: boolean;
  /** It has had play money, and no withdrawal that an admin has checked for that has been paid. */
  readonly hasPlayMoney: boolean;
}

/** After this time without a change a payment is closed for good. */
export const FINAL_AFTER_MS: number = 30 * DAY_MS;

export function lastStepOf({ steps }: PaymentRecord): PaymentStep {
  return steps.at(-1) as PaymentStep;
}

/** Its one row says until when the book had a cashier. */
export const FORMER_CASHIER: TableDeclaration = { tag: 241, section: 241, digestPart: "accounts" };

export class PaymentsTable extends ArchivedTable<PaymentRecord> {
  /** These are the sums of the payments that wait. They and the lists follow from the rows. */
  readonly waitingSums: Record<PaymentKind, number> = { deposit: 0, withdrawal: 0, chargeback: 0 };
  /** Requested deposits fail by themselves at these deadlines. */
  readonly expiring: Deadlines = new Deadlines((id) => {
    const payment = this.#waiting.get(id);
    return payment?.kind === "deposit" ? lastStepOf(payment).at + DAY_MS : NONE;
  });
  readonly reviews: OpenReviews = new OpenReviews();
  /** These are the deposits in memory that have a `breach`, by their ids. */
  readonly breaches: Map<number, PaymentRecord> = new Map();
  readonly #waiting = new Map<number, PaymentRecord>();
  readonly #waitingByAccount = new Map<number, readonly number[]>();

  constructor(hasher: Hasher, files: SegmentReader) {
    super(hasher, files, {
      tag: 44,
      section: 24,
      digestPart: "ledger",
      endedAt: (payment) =>
        lastStepOf(payment).state === "requested" || isUnderReview(payment)
          ? undefined
          : Math.max(lastStepOf(payment).at, payment.review?.ended?.at ?? 0),
      finalAfterMs: FINAL_AFTER_MS,
      onLeave: ({ payments }, id) => void payments.breaches.delete(id),
    });
  }

  /** Returns the ids of the payments that wait, oldest first. */
  waiting(account?: number): Iterable<number> {
    return account === undefined ? this.#waiting.keys() : (this.#waitingByAccount.get(account) ?? []);
  }

  waitingSumOf(account: number, kind: PaymentKind): number {
    let sum = 0;
    for (const id of this.waiting(account)) {
      const payment = this.#waiting.get(id) as PaymentRecord;
      if (payment.kind === kind) sum += lastStepOf(payment).amount;
    }
    return sum;
  }

  override put(id: number, payment: PaymentRecord): void {
    super.put(id, payment);
    this.#index(id, payment);
  }

  override restore(id: number, row: object): void {
    super.restore(id, row);
    if (id > 0) this.#index(id, row as PaymentRecord);
  }

  /** A payment waits from its first step to its second one. */
  #index(id: number, payment: PaymentRecord): void {
    const { account, kind, steps } = payment;
    this.reviews.follow(id, payment);
    if (lastStepOf(payment).breach !== undefined) this.breaches.set(id, payment);
    const waits = lastStepOf(payment).state === "requested";
    if (waits === this.#waiting.has(id)) return;
    const others = [...this.waiting(account)].filter((each) => each !== id);
    this.waitingSums[kind] += (waits ? 1 : -1) * (steps[0] as PaymentStep).amount;
    if (waits) this.#waiting.set(id, payment);
    else this.#waiting.delete(id);
    if (waits || others.length > 0) this.#waitingByAccount.set(account, waits ? [...others, id] : others);
    else this.#waitingByAccount.delete(account);
    this.expiring.watch(id);
  }
}
