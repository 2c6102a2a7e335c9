// The events of the kernel and of all features.

import type { BetRefused, BetWaiting } from "../features/in-play/views.ts";
import type { FixtureChanged } from "../features/matches/views.ts";
import type { MultipleEvent } from "../features/multiples/events.ts";
import type { PaymentChanged } from "../features/payments/payment-view.ts";
import type { KernelEvent } from "../kernel/events.ts";

/** Every event of the book. This is an open list: a release may add to it. */
export type BookEvent =
  KernelEvent | FixtureChanged | BetWaiting | BetRefused | MultipleEvent | PaymentChanged;

/** The names of the events. This is an open list: a release may add to it. */
export type BookEventType = BookEvent["type"];

/** An entry emits these together with those of single bets, after the events of games and before the balances. */
export const PERSONAL_EVENTS: readonly BookEventType[] = [
  "betRefused",
  "paymentChanged",
  "multiplePlaced",
  "multipleRefused",
  "multipleSettled",
];
