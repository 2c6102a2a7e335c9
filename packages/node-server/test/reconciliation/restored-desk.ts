// The book of `restored.ts` without a node. In a statement, `#4` stands for the lasting id of payment 4.
import type { Command } from "@quorumbook/betting-core";
import { type Answers, readStatement } from "@quorumbook/sources/statement-tables";
import { Desk } from "../../../betting-core/test/contract/desk.ts";
import type { Services } from "../../src/services/all-services.ts";
import { permissionsOf } from "../support/permissions.ts";

export const OLD = "0123456789abcdef";

export class RestoredDesk extends Desk {
  readonly services = {
    machine: { book: this.book },
    log: { now: () => this.now },
    archiveAccess: { read: async (query: () => unknown) => query() },
    gateway: { submit: async (command: Command) => this.apply(command) },
    permissions: permissionsOf(() => ({
      machine: { book: this.book, opened: true },
      bookId: this.book.name?.bookId,
    })),
  } as unknown as Services;

  constructor({ currency = { code: "EUR", exponent: 2 }, isRestored = true, config = {} } = {}) {
    super({ ...config, rules: { payments: "cashier", currency, welcome: { amount: 0, stakeFirst: true } } });
    this.name(OLD);
    this.request("deposit", "ann", 10_000, "in-1");
    this.request("deposit", "bob", 5_000, "in-2");
    this.request("withdrawal", "ann", 3_000);
    this.request("deposit", "bob", 2_000);
    if (isRestored) this.name("f".repeat(16));
  }

  /** Each name after the first is a restore. */
  name(bookId: string, droppedCount = 0): void {
    this.accept("nameBook", { actor: "system", bookId, completeUntil: this.now, dropped: [], droppedCount });
  }

  /** With a reference, the payment is confirmed too. */
  request(kind: "deposit" | "withdrawal", actor: string, amount: number, reference?: string): void {
    const { payment } = this.accept("requestPayment", { actor, kind, amount });
    if (reference !== undefined) this.accept("confirmPayment", { paymentId: payment.id, reference });
  }

  read(statement: string, answers: Answers = {}) {
    return readStatement(statement.replaceAll("#", `${OLD}-`), answers, async (query) => query(this.book));
  }
}
