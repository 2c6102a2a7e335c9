// Customers who place only multiples, while the others bet and nodes are killed. The naive model says what each must pay.
import {
  type Balance,
  type Book,
  type Multiple,
  type MultipleRequest,
  newKey,
  type Slip,
} from "@quorumbook/client";
import { until } from "@quorumbook/system/command";
import { naiveStanding } from "../../../packages/betting-core/test/multiples/naive-multiples.ts";
import type { AuditedNodes } from "../crowd/audit.ts";
import { type Findings, noteWrongWrite } from "../crowd/checks.ts";
import { decide } from "../crowd/decide.ts";
import { oddsUnits, type Results } from "../crowd/ledger.ts";
import type { Random } from "../crowd/random.ts";
import { readAtNode, readListAtNode } from "../crowd/read-at-node.ts";
import { registerPeople } from "../crowd/register-people.ts";
import type { Session } from "../crowd/session.ts";
import type { Tally } from "../crowd/tally.ts";

const CUSTOMERS = 8;
const MULTIPLES_A_DAY = 8;
const DEPOSIT = 100_000;
const FUND = 5_000_000;
const PAID_WITHIN_MS = 30_000;

interface Customer {
  readonly session: Session;
  /** The balance before the first multiple. */
  readonly opening: number;
  readonly accepted: Multiple[];
}

export class MultipleBettors {
  readonly #admin: Session;
  readonly #tally: Tally;
  readonly #random: Random;
  readonly #customers: Customer[] = [];
  #index = 0;

  constructor(admin: Session, tally: Tally, random: Random) {
    this.#admin = admin;
    this.#tally = tally;
    this.#random = random;
  }

  get acknowledged(): number {
    return this.#customers.reduce((sum, { accepted }) => sum + accepted.length, 0);
  }

  /** Fills the fund, and registers the customers. */
  async gather(entry: string): Promise<void> {
    const [body, fundKey] = [{ amount: FUND, reason: "The season" }, newKey()];
    const { commands } = this.#admin.client;
    const funded = await decide(
      "the fund",
      () => commands.call("POST /api/admin/multiples/fund", { body }, fundKey),
      this.#tally,
    );
    if (funded.type === "refused") throw new Error(`the fund was refused: ${funded.problem.detail}`);
    for (const session of await registerPeople(entry, "multiples", CUSTOMERS)) {
      const key = newKey();
      const paid = await decide(
        "a deposit",
        () => session.client.commands.deposit(DEPOSIT, key),
        this.#tally,
      );
      if (paid.type === "refused") throw new Error(`a deposit was refused: ${paid.problem.detail}`);
      this.#customers.push({ session, opening: paid.value.balance, accepted: [] });
    }
  }

  /** @param matches the quoted markets of each match of the day */
  async play(matches: readonly (readonly number[])[]): Promise<void> {
    await Promise.all(
      this.#customers.map(async (customer) => {
        for (let count = 0; count < MULTIPLES_A_DAY; count++)
          await this.#place(customer, this.#slipOf(matches));
      }),
    );
  }

  /** Compares each customer's multiples and balance with every node. */
  async audit(system: AuditedNodes, results: Results, findings: Findings): Promise<void> {
    const arePaid = await until(async () => {
      const book = await this.#admin.client.http.get<Book>("/api/admin/book?consistency=linearizable");
      if (book.ok) this.#index = Math.max(this.#index, book.index);
      return book.ok && book.value.multiples?.pending === 0;
    }, PAID_WITHIN_MS);
    if (!arePaid) findings.faults.push(`the multiples were not paid within ${PAID_WITHIN_MS / 1000} s`);
    if (this.acknowledged === 0) findings.faults.push("no multiple was accepted");
    for (const [node, origin] of await system.origins()) {
      for (const { session, opening, accepted } of this.#customers) {
        const http = session.at(origin);
        const listed = await readListAtNode<Multiple>(http, "/api/multiples", this.#index);
        const found = new Map(listed.map((multiple) => [multiple.id, multiple]));
        let expected = opening;
        for (const multiple of accepted) {
          const due = standingOf(multiple, results);
          const shown = found.get(multiple.id);
          expected += due.payout - multiple.cost;
          if (!found.delete(multiple.id)) {
            findings.lost++;
            noteWrongWrite(findings, `${node}: the acknowledged multiple ${multiple.id} is not there`);
          } else if (arePaid && (shown?.status !== due.status || shown.payout !== due.payout)) {
            noteWrongWrite(
              findings,
              `${node}: multiple ${multiple.id} must be ${JSON.stringify(due)}: ${JSON.stringify(shown)}`,
            );
          }
        }
        findings.doubled += found.size;
        for (const id of found.keys())
          noteWrongWrite(findings, `${node}: multiple ${id} is there, but was never acknowledged`);
        const { balance } = await readAtNode<Balance>(http, "/api/balance", this.#index);
        if (!arePaid || balance === expected) continue;
        findings.conserved = false;
        noteWrongWrite(findings, `${node}: ${session.username} has ${balance}, not ${expected}`);
      }
    }
  }

  /** Two to five legs. One slip in four is a system. */
  #slipOf(matches: readonly (readonly number[])[]): Slip {
    const random = this.#random;
    const first = random.int(0, matches.length - 1);
    const legs = Array.from({ length: Math.min(matches.length, random.int(2, 5)) }, (_, at) => ({
      picks: [
        { gameId: random.pick(matches[(first + at) % matches.length]!), outcome: `opt${random.int(1, 2)}` },
      ],
    }));
    return { legs, ...(random.chance(25) && { folds: [legs.length - 1, legs.length] }) };
  }

  async #place({ session, accepted }: Customer, slip: Slip): Promise<void> {
    const { commands } = session.client;
    const preview = await commands.previewMultiple(slip);
    if (!preview.ok) return;
    const order: MultipleRequest = {
      ...slip,
      legs: preview.value.legs,
      stake: this.#random.int(10, 60),
      accept: "any",
    };
    const key = newKey();
    const decided = await decide("a multiple", () => commands.placeMultiple(order, key), this.#tally);
    if (decided.type === "refused") return;
    this.#tally.accepted();
    this.#index = Math.max(this.#index, decided.index);
    accepted.push(decided.value.multiple);
  }
}

function standingOf({ stake, folds, legs }: Multiple, results: Results): { status: string; payout: number } {
  const part = legs.map(({ odds, picks }) => ({
    odds: oddsUnits(odds),
    picks: picks.map(({ gameId, outcome }) => ({
      game: gameId,
      position: Number(outcome.slice("opt".length)) - 1,
    })),
  }));
  return naiveStanding({ stake, folds, parts: [part] }, ({ game, position }) => ({
    grade: results.get(game)?.[position],
    deduction: 0,
  }));
}
