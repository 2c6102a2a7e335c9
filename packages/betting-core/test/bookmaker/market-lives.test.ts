// @module-tag feature
// Random lives of a funded question: trades, acts of staff, results and their corrections.
import { deepStrictEqual, equal, ok, throws } from "node:assert/strict";
import { expect, test } from "vitest";
import {
  type Bookmaker,
  checkBook,
  loadBookmaker,
  openBookmaker,
  type Position,
  Refusal,
} from "../../src/index.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { NOON } from "./desk.ts";

const LIVES = budget(300, 5_000, 40);
const EVERYBODY = ["ann", "bob", "cem", "maker"];
const clock = () => NOON;

class Market {
  book: Bookmaker = openBookmaker({ clock, bankrollCents: 1 });
  readonly random: Random;
  readonly met: Set<string>;
  readonly subsidy: number;
  readonly start: number;
  readonly answers: string[];
  readonly traders: string[];
  readonly hasStaff: boolean;
  readonly question: string;
  #corrections = -1;

  constructor(seed: number, met: Set<string>) {
    const random = (this.random = new Random(seed));
    this.met = met;
    this.traders = seed % 3 === 0 ? ["ann"] : EVERYBODY;
    this.hasStaff = seed % 3 === 1 && seed % 2 === 0;
    this.subsidy = random.pick([
      1,
      1e9,
      random.magnitude(1, 1e9),
      random.magnitude(1, 1e9),
      random.magnitude(100, 1e5),
    ]);
    this.start = Math.max(1_000, 80 * this.subsidy);
    this.answers = Array.from(
      { length: random.pick([2, 12, 2 + random.below(11)]) },
      (_, at) => `answer ${at}`,
    );
    for (const customer of EVERYBODY) this.book.deposit({ customer, amountCents: this.start });
    const chances = random.below(3) === 0 && { chances: this.shares(1) };
    const offer = { text: "Which?", answers: this.answers, odds: "moving", ...chances } as const;
    this.question = this.book.ask({ ...offer, creator: "maker", subsidyCents: this.subsidy }).id;
  }

  shares(least: number): number[] {
    const weights = this.answers.map(
      (_, at) => least + Number(at === 0) + this.random.below(4) * this.random.below(30),
    );
    const sum = weights.reduce((all, weight) => all + weight);
    return weights.map((weight) => weight / sum);
  }

  gains(): number[] {
    return EVERYBODY.map((customer) => this.book.account(customer).balanceCents - this.start);
  }

  attempt(name: string, act: () => unknown): void {
    try {
      act();
      this.met.add(name);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
  }

  trade(step: number): void {
    const { book, random, question } = this;
    const customer = random.pick(this.traders);
    const held = random.pick(book.positions(customer).filter(({ stakeLeftCents }) => stakeLeftCents > 0));
    if (held === undefined || random.below(5) < 3) {
      const pick = random.pick(this.answers);
      const stakes =
        random.below(8) === 0
          ? Array.from({ length: 10 }, () => 2 + random.below(9))
          : [Math.ceil((this.subsidy * random.magnitude(1, 5_000)) / 1_000)];
      for (const stakeCents of stakes)
        this.attempt("a bet", () => book.bet({ customer, question, pick, stakeCents }));
      return;
    }
    const before = book.account(customer).balanceCents;
    const fetched = () => book.account(customer).balanceCents - before;
    if (random.below(6) === 0) {
      const rows = book.positions(customer, { question });
      const priceCents = held.total.salePriceCents!;
      const payouts = rows.map(({ potentialPayoutCents }) => potentialPayoutCents);
      if (!this.hasStaff && rows.length === this.answers.length)
        ok(priceCents >= Math.min(...payouts) - 1, "the worth is below what every result pays");
      equal(book.salePrice({ customer, question }), priceCents);
      throws(() => book.sell({ customer, question, priceCents: priceCents + 1 }), { code: "price_changed" });
      for (const attempt of ["the sale of all", "its retry"]) {
        equal(
          book.sell({ customer, question, priceCents, key: `sale-${step}` }).priceCents,
          priceCents,
          attempt,
        );
        equal(fetched(), priceCents, attempt);
      }
      deepStrictEqual(book.positions(customer, { question })[0]!.total, {
        stakeLeftCents: 0,
        salePriceCents: 0,
        profitCents: held.total.profitCents,
      });
      if (!this.hasStaff && customer !== "maker")
        equal(book.account(customer).balanceCents - this.start, held.total.profitCents, "the shown profit");
      if (payouts.filter(Boolean).length > 1) this.met.add("a sale of several answers");
      return;
    }
    if (random.below(4) === 0) {
      const bet = random.pick(book.bets(customer, { status: "open" }));
      book.sell({ customer, bet, priceCents: bet.salePriceCents! });
      return equal(fetched(), bet.salePriceCents, "a ticket fetches its price");
    }
    const part = random.below(2) === 0 && { stakeCents: 1 + random.below(held.stakeLeftCents) };
    const order = { customer, question, pick: held.pick, ...part };
    const priceCents = book.salePrice(order);
    if (!part) equal(priceCents, held.salePriceCents);
    throws(() => book.sell({ ...order, priceCents: priceCents + 1 }), { code: "price_changed" });
    for (const attempt of ["the sale", "its retry"]) {
      equal(book.sell({ ...order, priceCents, key: `sale-${step}` }).priceCents, priceCents, attempt);
      equal(fetched(), priceCents, attempt);
    }
    const left = book.positions(customer, { question }).find(({ pick }) => pick === held.pick)!;
    equal(left.stakeLeftCents, part ? held.stakeLeftCents - part.stakeCents : 0);
    if (!part) equal(left.profitCents, held.profitCents, "the shown profit is the real one");
    this.met.add(priceCents === 0 ? "a worthless sale" : part ? "a partial sale" : "a whole sale");
  }

  intervene(): void {
    const { book, random } = this;
    const betId = 1 + random.below(book.core.totals().bets);
    const command = random.pick([
      { type: "voidBet", betId },
      { type: "voidBet", betId, odds: 10_000 * (2 + random.below(20)) },
      { type: "voidSale", betId: book.core.bets({ status: "cashedOut" }).items[0]?.id ?? betId },
      { type: "voidBets", gameId: 1, from: 0 },
      { type: "withdrawOutcome", gameId: 1, outcome: `opt${1 + random.below(this.answers.length)}` },
    ]);
    this.attempt(command.type, () =>
      book.apply({ ...command, actor: "admin", reason: "A test", force: true } as never),
    );
  }

  /** @returns false if the book has refused the result, as for a withdrawn answer */
  decide(answer: string | string[] | Record<string, number> | undefined): boolean {
    const { book, question } = this;
    const before = book.core.index;
    const terms = {
      question,
      reason: "A test",
      ...(this.#corrections > 0 && { undoCorrection: this.#corrections }),
    };
    try {
      if (answer === undefined) book.callOff(terms);
      else book.settle({ ...terms, answer });
    } catch (error) {
      if (this.hasStaff && (error as Refusal).code === "outcome_withdrawn") return false;
      throw error;
    }
    if (book.core.index > before) this.#corrections++;
    return true;
  }

  checkMoney(): void {
    const { freeCents, tiedUpCents } = this.book.house();
    equal(freeCents, 1, "the house's money");
    equal(
      this.gains().reduce((sum, gain) => sum + gain, tiedUpCents),
      0,
      "money is conserved",
    );
  }

  async restart(): Promise<void> {
    checkBook(this.book.core);
    const { core } = this.book;
    this.book = await loadBookmaker(await this.book.save(), { clock });
    equal(this.book.core.digest(), core.digest());
  }
}

/** Each position has got its answer's share of the payout that it showed, rounded once. */
function checkPayouts(
  { book, question, traders, met, start }: Market,
  held: Position[][],
  atClose: number[],
): void {
  const { answers } = book.findQuestion(question)!;
  const { grades } = book.core.game(1 as never)!;
  const tickets = book.betsOn({ question });
  for (const [at, customer] of traders.entries()) {
    let paid = 0;
    for (const { pick, potentialPayoutCents } of held[at]!) {
      const place = answers.findIndex((answer) => answer.pick === pick);
      const [part, whole = 1n] =
        answers[place]!.share === undefined
          ? [BigInt(answers[place]!.hasWon)]
          : grades![place]!.split("/").map(BigInt);
      paid += Number((BigInt(potentialPayoutCents) * part!) / whole);
      const own = tickets.filter((each) => each.customer === customer && each.status === "won");
      if (whole > 1n && own.length >= 10) met.add("a share of many tickets");
    }
    if (customer === "maker") continue;
    const { balanceCents } = book.account(customer);
    equal(balanceCents - start - atClose[at]!, paid, "a position is rounded once");
    const ofTickets = tickets.filter((each) => each.customer === customer);
    equal(
      ofTickets.reduce((sum, each) => sum + each.payoutCents! - each.stakeCents, start),
      balanceCents,
      "the tickets add up",
    );
  }
}

async function live(market: Market): Promise<void> {
  const { random, question, answers, traders } = market;
  for (let step = 0, steps = 5 + random.below(60); step < steps; step++) {
    market.trade(step);
    if (market.hasStaff && random.below(5) === 0) market.intervene();
    if (random.below(40) === 0) await market.restart();
    market.checkMoney();
    if (traders.length > 1) continue;
    ok(market.gains()[0]! <= 0, "a lone trader has gained");
    const shown = market.book.positions("ann", { question })[0]?.total.profitCents ?? 0;
    ok(shown <= 0, `a lone trader is shown a profit of ${shown}`);
  }
  const chart = market.book.chanceHistory(question);
  const chances = market.book.findQuestion(question)!.answers.map(({ chance }) => chance);
  deepStrictEqual(chart.at(-1)!.chances, chances);
  for (const point of chart)
    ok(Math.abs(point.chances.reduce((sum, chance) => sum + chance) - 1) <= answers.length / 20_000 + 1e-9);

  const held = traders.map((customer) => market.book.positions(customer, { question }));
  const atClose = market.gains();
  const shares = market.shares(0);
  const results = [
    undefined,
    random.pick(answers),
    answers.slice(0, 2),
    Object.fromEntries(answers.map((each, at) => [each, shares[at]!])),
  ];
  const firstTimes = new Map<unknown, unknown>();
  for (let round = 0; round < 8; round++) {
    const result = random.pick(results);
    if (!market.decide(result)) continue;
    if (market.hasStaff) market.intervene();
    market.checkMoney();
    const { book } = market;
    const gains = market.gains();
    if (result === undefined) deepStrictEqual(gains, [0, 0, 0, 0], "a call-off puts everybody back");
    else if (!market.hasStaff) checkPayouts(market, held, atClose);
    ok(traders.length > 1 || gains[0]! <= market.subsidy, "a lone trader has won more than the subsidy");
    const table = new Map(book.leaderboard().map((row) => [row.customer, row.profitCents]));
    deepStrictEqual(
      EVERYBODY.map((customer) => table.get(customer) ?? 0),
      gains,
      "the leaderboard",
    );
    const tickets = book.betsOn({ question }).map(({ status, payoutCents }) => [status, payoutCents]);
    const seen = { gains, tickets, table: book.leaderboard() };
    deepStrictEqual(seen, firstTimes.get(result) ?? seen, "the order of corrections has left a trace");
    firstTimes.set(result, seen);
    deepStrictEqual(book.chanceHistory(question), chart);
    deepStrictEqual(
      book.findQuestion(question)!.answers.map(({ chance }) => chance),
      chances,
    );
    if (round % 4 === 0) await market.restart();
  }
}

test("a funded question conserves money, keeps its prices and forgets its corrections", {
  timeout: PATIENCE_MS,
}, async () => {
  const met = new Set<string>();
  for (let seed = 1; seed <= LIVES; seed++)
    await live(new Market(seed, met)).catch((cause: unknown) => {
      throw new Error(`Seed ${seed} failed: ${(cause as Error).message}`, { cause });
    });
  expect([...met].sort()).toEqual([
    "a bet",
    "a partial sale",
    "a sale of several answers",
    "a share of many tickets",
    "a whole sale",
    "a worthless sale",
    "voidBet",
    "voidSale",
    "withdrawOutcome",
  ]);
});
