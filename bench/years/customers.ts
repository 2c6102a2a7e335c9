// Customers who join, pay in and out, and go dormant.
import { amount, type Limits, minorUnits, type UserId, userId } from "@quorumbook/betting-core";
import type { Desk } from "./desk.ts";
import type { Dice } from "./dice.ts";

/** A search by date is slowest for these two: the first segment that lists their accounts is the 32nd. */
export const BUSY = nameOf(32);
export const DORMANT = nameOf(64);
/** Each of the two places one bet in so many. The dormant one stops after a month. */
const REGULAR_EVERY = 1_000;
const DORMANT_FROM_DAY = 30;
const ACTIVE_MIN = 100;
/** The part of the active customers that newcomers replace each day. */
const CHURN = 0.01;
const FIRST_DEPOSIT = 100_000;
const PAYMENT = 20_000;
const BALANCE_HIGH = 150_000;
/** One customer in so many has limits. They are checked at each bet and deposit, but are too high to refuse one. */
const LIMITED_EVERY = 5;
const HIGH = minorUnits(1_000_000_000);
const LIMITS: Limits = { deposit: { month: HIGH }, stake: { day: HIGH }, loss: { week: HIGH } };

export class Customers {
  readonly #desk: Desk;
  readonly #dice: Dice;
  readonly #active: UserId[];
  count = 0;
  #payments = 0;
  #newcomersDue = 0;

  /** @param active how many bet at a time */
  constructor(desk: Desk, dice: Dice, active: number) {
    this.#desk = desk;
    this.#dice = dice;
    this.#active = Array.from({ length: Math.max(ACTIVE_MIN, active) }, () => this.#join()).filter(
      (name) => name !== BUSY && name !== DORMANT,
    );
  }

  /** @param bet counts from 0 */
  bettorOf(bet: number, day: number): UserId {
    if (bet % REGULAR_EVERY === 0) return BUSY;
    if (bet % REGULAR_EVERY === 1 && day < DORMANT_FROM_DAY) return DORMANT;
    return this.#active[this.#dice.skewed(this.#active.length)] as UserId;
  }

  pass(days: number): void {
    const active = this.#active;
    for (this.#newcomersDue += days * CHURN * active.length; this.#newcomersDue >= 1; this.#newcomersDue--)
      active[this.#dice.below(active.length)] = this.#join();
  }

  /** A deposit, or a withdrawal from a high balance. */
  pay(actor: UserId, balance: number): void {
    this.#book(balance > BALANCE_HIGH ? "withdraw" : "deposit", actor, PAYMENT);
  }

  #join(): UserId {
    const name = nameOf(++this.count);
    if (this.count % LIMITED_EVERY === 0)
      this.#desk.accept({ type: "setLimits", actor: name, limits: LIMITS });
    this.#book("deposit", name, FIRST_DEPOSIT);
    return name;
  }

  #book(type: "deposit" | "withdraw", actor: UserId, sum: number): void {
    this.#desk.accept({ type, actor, key: `p${this.#payments++}`, amount: amount(sum) });
  }
}

/** Short, because hashing the history would take a third longer with UUIDs. */
function nameOf(account: number): UserId {
  return userId(`c${account}`);
}
