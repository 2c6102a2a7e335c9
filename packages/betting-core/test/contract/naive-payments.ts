// Payments written from the rules alone. It keeps no balances or sums: every figure is counted again from the list.

import type { Command, CommandOf } from "../../src/index.ts";

const DAY_MS = 86_400_000;

interface Payment {
  readonly user: string;
  readonly kind: string;
  amount: number;
  state: string;
  changedAt: number;
  reference?: string;
}

export class NaivePayments {
  readonly payments: Payment[] = [];
  /** The rare cases that have happened. */
  readonly seen = new Set<string>();

  balance(user: string): number {
    const of = (kind: string, ...states: string[]) => this.#sum(kind, states, user);
    return (
      of("deposit", "confirmed") - of("chargeback", "confirmed") - of("withdrawal", "requested", "confirmed")
    );
  }

  totals() {
    return {
      held: this.#sum("withdrawal", ["requested"]),
      requested: this.#sum("deposit", ["requested"]),
      deposits: this.#sum("deposit", ["confirmed"]),
      withdrawals: this.#sum("withdrawal", ["confirmed"]),
      chargebacks: this.#sum("chargeback", ["confirmed"]),
    };
  }

  /** The code of the refusal, or `accepted`. A tick must have come before, at the same time. */
  apply(command: Command, now: number): string {
    for (const payment of this.payments) {
      if (payment.kind === "deposit" && payment.state === "requested" && now >= payment.changedAt + DAY_MS)
        Object.assign(payment, { state: "failed", changedAt: now });
    }
    if (command.type === "requestPayment")
      return this.#add(command.actor, command, { state: "requested", changedAt: now });
    if (command.type === "enterPayment") {
      const { userId, kind, amount, reference } = command;
      const first = this.payments.find((each) => each.reference === reference);
      if (first === undefined)
        return this.#add(userId, command, { state: "confirmed", changedAt: now, reference });
      return first.user === userId && first.kind === kind && first.amount === amount
        ? "accepted"
        : "reference_used";
    }
    return this.#decide(command as CommandOf<"confirmPayment" | "failPayment" | "cancelPayment">, now);
  }

  #add(
    user: string,
    { kind, amount }: Pick<Payment, "kind" | "amount">,
    rest: Omit<Payment, "user" | "kind" | "amount">,
  ): string {
    if (kind === "withdrawal" && amount > this.balance(user)) return "insufficient_balance";
    const waiting = this.payments.filter((each) => each.user === user && each.state === "requested");
    if (rest.state === "requested" && waiting.length === 10) return "too_many_payments";
    this.payments.push({ user, kind, amount, ...rest });
    if (this.balance(user) < 0) this.seen.add("debt");
    return "accepted";
  }

  #decide(command: CommandOf<"confirmPayment" | "failPayment" | "cancelPayment">, now: number): string {
    const payment = this.payments[command.paymentId - 1];
    if (payment === undefined || (command.type === "cancelPayment" && payment.user !== command.actor))
      return "payment_not_found";
    const { kind, state } = payment;
    const isFinal = state !== "requested" && now >= payment.changedAt + 30 * DAY_MS;
    const from = (...states: string[]) => !isFinal && states.includes(`${kind} ${state}`);
    if (command.type === "confirmPayment") {
      const { reference, amount = payment.amount } = command;
      const first = this.payments.find((each) => each.reference === reference);
      if (first !== undefined)
        return first === payment && first.amount === amount ? "accepted" : "reference_used";
      if (!from("deposit requested", "deposit failed", "deposit cancelled", "withdrawal requested"))
        return "payment_closed";
      if (kind === "withdrawal" && amount !== payment.amount) return "invalid_request";
      if (state !== "requested") this.seen.add("late deposit");
      Object.assign(payment, { state: "confirmed", amount, reference });
    } else if (command.type === "failPayment") {
      if (!from("deposit requested", "withdrawal requested", "withdrawal confirmed")) return "payment_closed";
      if (state === "confirmed") this.seen.add("returned withdrawal");
      payment.state = "failed";
    } else {
      if (!from("deposit requested")) return "payment_closed";
      payment.state = "cancelled";
    }
    payment.changedAt = now;
    return "accepted";
  }

  #sum(kind: string, states: readonly string[], user?: string): number {
    return this.payments
      .filter(
        (each) => each.kind === kind && states.includes(each.state) && each.user === (user ?? each.user),
      )
      .reduce((sum, { amount }) => sum + amount, 0);
  }
}
