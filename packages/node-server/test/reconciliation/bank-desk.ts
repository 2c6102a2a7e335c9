// A book on an ordinary day, and a bank. Ann's withdrawal 3 of 30.00 and Bob's deposit 4 of 20.00 wait.
import { userId } from "@quorumbook/betting-core";
import { statementBody } from "../../../sources/test/statement-files.ts";
import { compareStatement } from "../../src/features/reconciliation/compare-statement.ts";
import { fileOf } from "../../src/features/reconciliation/file-of.ts";
import type { Difference } from "../../src/features/reconciliation/schemas.ts";
import { RestoredDesk } from "./restored-desk.ts";

export const DAY = 86_400_000;

export class BankDesk extends RestoredDesk {
  readonly #start = this.now;
  /** The book whose pay references customers have used. */
  #issuer = this.book;

  constructor(config = {}) {
    super({ isRestored: false, config });
  }

  /** `@4` stands for the pay reference of payment 4, and `D2` for the day after tomorrow. */
  fill(text: string): string {
    return text
      .replaceAll(/\bD(\d+)\b/g, (_, days) => new Date(this.#start + days * DAY).toISOString().slice(0, 10))
      .replaceAll(/@(\d+)/g, (_, id) => this.#issuer.payment(Number(id))!.payReference!);
  }

  /** Makes this book the restored backup of a later one. */
  restoreInPlaceOf(lost: BankDesk): this {
    this.#issuer = lost.book;
    this.name("f".repeat(16));
    return this;
  }

  async file(text: string, answers = {}) {
    const { statement, ...fields } = await statementBody(Buffer.from(this.fill(text)));
    return await fileOf(this.services, statement!, { ...fields, ...answers }, false);
  }

  async run(text: string, answers = {}, limit?: number) {
    const file = await this.file(text, answers);
    const compared = await compareStatement(this.services, { actor: userId("admin") }, file, false, limit);
    return {
      ...compared,
      file,
      results: compared.differences.map(({ verdict, detail }) => detail ?? verdict),
    };
  }

  /** The answer of a person who takes all rows of this file for incoming money. */
  async yesTo(text: string) {
    return { incoming: (await this.file(text, { incoming: [] })).kinds!.map(({ id }) => id) };
  }

  credit({ userId, amount, reference }: Pick<Difference, "userId" | "amount" | "reference">): number {
    return this.accept("enterPayment", { userId: userId!, kind: "deposit", amount: amount!, reference })
      .payment.id;
  }

  balance(user = "bob"): number {
    return this.book.account(userId(user))!.balance;
  }
}
