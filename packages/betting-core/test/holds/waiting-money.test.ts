// @module-tag feature
// Matches are settled, corrected and archived while decisions wait. After each step, every combination of them is carried out
// on a copy of the book, which shows what it would really take.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { budget } from "../support/budget.ts";
import { final, HoldsDesk, HOUR, reason } from "./holds-desk.ts";

const CUSTOMERS = ["ann", "ben"];
const SCORES = [final(1, 0), final(1, 0), final(0, 0), final(0, 1)];
const DECISIONS = ["correction", "chargeback", "feedCorrection"] as const;
const NEWER_DECISIONS = ["start", "feedStart", "voidBet", "voidSale", "voidMultiple", "span"] as const;
const OTHERS =
  "bet bet claim claim double cashOut play result result approve decline takeOver booked archive".split(" ");
/** The oldest is declined when one more comes, because the combinations double with each. */
const WAITING_MAX = 3;

interface Decision {
  readonly kind: string;
  readonly command: [type: string, fields: object];
  readonly requestId?: number;
  readonly proposal?: { readonly fixtureId: number; readonly since: number };
}

it.each([10, 9])("at version %i, what is held is what the waiting decisions would take", async (version) => {
  const kinds = [...DECISIONS, ...DECISIONS, ...(version >= 10 ? NEWER_DECISIONS : []), ...OTHERS];
  const step = fc.tuple(fc.constantFrom(...kinds), fc.nat(59), fc.nat(59));
  const met = new Set<string>();
  // However few runs there are, each kind of decision meets the first bet, a stake, a claim and the archive.
  const tour = [...new Set(kinds)].map((kind): [string, number, number] => [kind, 0, 30]);
  // A correction takes money with the undoing of Ann's cash-out, and with the void of Ben's bet on the away side.
  const together: typeof tour = [
    ["correction", 0, 3],
    ["voidSale", 0, 0],
    ["claim", 0, 0],
    ["voidBet", 0, 6],
    ["claim", 1, 0],
  ];
  const examples = version >= 10 ? [tour, together] : [tour];
  await fc.assert(
    fc.property(fc.array(fc.noBias(step), { minLength: 30, maxLength: 30 }), async (steps) => {
      const day = new Day(version, met);
      for (const each of steps) await day.take(...each);
    }),
    {
      seed: version,
      numRuns: budget(8, 300) + examples.length,
      examples: examples.map((steps): [typeof tour] => [steps]),
      endOnFailure: true,
    },
  );
  const held = [...DECISIONS, ...(version >= 10 ? NEWER_DECISIONS : [])]
    .filter((kind) => kind !== "voidSale")
    .map((kind) => `${kind} takes`);
  if (version >= 10) held.push("more together");
  expect([...met]).toEqual(
    expect.arrayContaining([...held, "claim held", "claim taken", "stake held", "archived"]),
  );
});

class Day {
  readonly desk: HoldsDesk;
  readonly matches: ReturnType<HoldsDesk["match"]>[] = [];
  readonly met: Set<string>;
  waiting: Decision[] = [];

  /**
   * Of three matches, two have ended with a home win. Both customers have singles and doubles on them. Ann has cashed out
   * her first single, and Ben has also backed the away side of that match.
   */
  constructor(version: number, met: Set<string>) {
    const desk = (this.desk = HoldsDesk.open(version));
    this.met = met;
    for (const userId of CUSTOMERS) desk.deposit(userId, 20_000);
    this.matches.push(desk.match(), desk.match(), desk.match());
    const ids = this.matches.map(({ gameId }) => gameId);
    for (const userId of CUSTOMERS) {
      desk.now += 60_000;
      for (const id of ids) desk.bet(userId, id, 1_000);
      for (const legs of [ids.slice(0, 2), ids.slice(1)]) desk.multiple(userId, legs, 500);
    }
    desk.must("cashOut", { actor: "ann", betId: 1, price: 1, accept: "any" });
    desk.bet("ben", ids[0]!, 5_000, "opt3");
    this.#play();
    for (const { fixtureId } of this.matches.slice(0, 2))
      desk.must("recordFacts", { fixtureId, facts: SCORES[0] });
    desk.pass();
  }

  async take(kind: string, one: number, other: number): Promise<void> {
    const { desk } = this;
    const userId = CUSTOMERS[one % 2]!;
    const before = desk.account(userId);
    const hasSpent = this.#act(kind, userId, one, other);
    if (this.waiting.length > WAITING_MAX) this.#end(this.waiting[0]!);
    desk.pass();
    if (desk.book.archive.segments.length > 0) this.met.add("archived");

    const restarted = await desk.copy();
    // The inbox leaves out a proposal that has been overtaken, or that came after its match was taken over.
    const listed = desk.book
      .feeds()
      .flatMap(({ proposals = [] }) => proposals.map(({ since }) => since as number));
    const counting = this.waiting.filter(
      ({ proposal }) => proposal === undefined || listed.includes(proposal.since),
    );
    const combinations = counting
      .reduce<Decision[][]>((all, each) => [...all, ...all.map((some) => [...some, each])], [[]])
      .slice(1);
    const losses = await Promise.all(combinations.map((each) => this.#lossesBy(each)));
    for (const [place, customer] of CUSTOMERS.entries()) {
      const now = desk.account(customer);
      expect(now, `${customer} after ${kind} and a restart`).toEqual(restarted.account(customer));
      const own = losses.map((each) => each[place]!);
      const alone = own.filter((_, number) => combinations[number]!.length === 1);
      const sum = alone.reduce((total, loss) => total + loss, 0);
      // Version 9 weighs each decision by itself.
      const most = Math.max(0, ...(desk.version >= 10 ? own : alone));
      if (most > sum) this.met.add("more together");
      expect(now.disputed, `${customer} after ${kind}`).toBeGreaterThanOrEqual(most);
      // Version 9 holds a chargeback also once it is booked.
      if (desk.version >= 10)
        expect(now.disputed, `${customer} after ${kind}`).toBeLessThanOrEqual(Math.max(sum, most));
      if (hasSpent && customer === userId)
        expect(now.balance, `a debt after ${kind}`).toBeGreaterThanOrEqual(most);
    }
    if (hasSpent === false) expect(before.disputed, `${kind} is refused`).toBeGreaterThan(0);
  }

  async #lossesBy(decisions: readonly Decision[]): Promise<number[]> {
    const copy = await this.desk.copy();
    for (const { command } of decisions) {
      copy.send(...command);
      copy.pass();
    }
    const losses = CUSTOMERS.map((each) =>
      Math.max(0, this.desk.account(each).balance - copy.account(each).balance),
    );
    if (decisions.length === 1 && losses.some((loss) => loss > 0))
      this.met.add(`${decisions[0]!.kind} takes`);
    return losses;
  }

  /** @returns true if the customer's money has been staked or claimed, and false if a hold has prevented that */
  #act(kind: string, userId: string, one: number, other: number): boolean | undefined {
    const { desk, matches } = this;
    const { fixtureId, startsAt } = matches[one % (one < 40 ? 3 : matches.length)]!;
    const [facts, decision] = [SCORES[other % 4]!, this.waiting[other % this.waiting.length]];
    // That is between the first bets of the two customers, or before both.
    const from = startsAt - HOUR + (other % 2) * 90_000;
    const part = Math.floor(desk.account(userId).balance / (1 + (other % 3)));
    const open = matches.filter((each) => each.startsAt > desk.now).map(({ gameId }) => gameId);
    const correction: Decision["command"] = ["recordFacts", { fixtureId, facts, reason }];
    const start: Decision["command"] = ["recordStart", { fixtureId, startsAt: from, reason }];
    const ask = (protects: object, command: Decision["command"], subject?: object): undefined => {
      if (subject) desk.recall(subject);
      this.waiting.push({ kind, command, requestId: desk.ask(protects) });
    };
    const isDecided = Boolean(desk.book.fixture(fixtureId)!.facts);
    switch (kind) {
      case "bet":
      case "double": {
        const stake = Math.min(part, 40_000);
        const last = matches.at(-1)!.gameId;
        if (stake < 100) return undefined;
        const outcome = kind === "bet" ? desk.bet(userId, last, stake) : desk.multiple(userId, open, 200);
        if (outcome.rejection?.code !== "insufficient_balance" || part < 200)
          return outcome.rejection ? undefined : true;
        this.met.add("stake held");
        return false;
      }
      case "claim": {
        const asked = desk.send("requestPayment", {
          actor: userId,
          kind: "withdrawal",
          amount: Math.max(1, part),
        });
        if (asked.rejection) return undefined;
        const paymentId = asked.payment.id;
        const isTaken = desk.claim(paymentId) === "ok";
        this.met.add(`claim ${isTaken ? "taken" : "held"}`);
        if (isTaken) desk.must("confirmPayment", { paymentId, reference: desk.name() });
        else desk.must("failPayment", { paymentId, reason });
        return isTaken;
      }
      case "cashOut":
        return void desk.send("cashOutMultiple", {
          actor: userId,
          multipleId: 1 + (other % 8),
          price: 1,
          accept: "any",
        });
      case "play":
        return this.#play();
      case "result":
        desk.recall({ fixtureId });
        return void desk.send(...correction);
      case "archive":
        desk.archive();
        return this.#play();
      case "correction":
        return isDecided
          ? ask({ corrections: [{ fixtureId, facts }] }, correction, { fixtureId })
          : undefined;
      case "start":
        return ask({ realStarts: [{ fixtureId, startsAt: from }] }, start, { fixtureId });
      case "span":
        return ask(
          { voidedSpans: [{ fixtureId, from }] },
          ["voidFixtureBets", { fixtureId, from, reason, force: true }],
          { fixtureId },
        );
      case "voidBet": {
        const betId = 1 + (other % 7);
        return ask({ voidedBets: [{ id: betId }] }, ["voidBet", { betId, reason, force: true }], { betId });
      }
      case "voidSale":
        return ask(
          { voidedBets: [{ id: 1, onlyCashOuts: true }] },
          ["voidSale", { betId: 1, reason, force: true }],
          { betId: 1 },
        );
      case "voidMultiple": {
        const id = 1 + (other % 5);
        return ask({ voidedMultiples: [{ id }] }, ["voidMultiple", { multipleId: id, reason }]);
      }
      case "chargeback": {
        const debit = { userId, amount: 500 * (1 + other), reference: desk.name() };
        const stored = desk.version < 10 ? { userId, amount: debit.amount } : debit;
        return ask({ debits: [stored] }, ["enterPayment", { ...debit, kind }]);
      }
      case "feedCorrection":
        return isDecided
          ? this.#propose(kind, { kind: "correction", fixtureId, facts }, correction)
          : undefined;
      case "feedStart":
        return this.#propose(kind, { kind: "start", fixtureId, startsAt: from }, start);
      case "takeOver":
        if (desk.version < 10) return undefined;
        desk.must("setControl", { fixtureId, by: "hand" });
        // The feed now leaves the match out of its reports.
        for (const { proposal } of this.waiting)
          if (proposal?.fixtureId === fixtureId)
            desk.must("reportFeed", { name: `feed-${proposal.since}`, report: { waiting: [] } });
        return undefined;
      case "booked":
        return void (decision?.kind === "chargeback" && desk.send(...decision.command));
      default:
        if (decision === undefined) return undefined;
        if (kind === "approve") desk.send(...decision.command);
        return this.#end(decision);
    }
  }

  /** The open matches begin, and two new ones open. */
  #play(): undefined {
    this.desk.pass(2 * HOUR);
    this.matches.push(this.desk.match(), this.desk.match());
  }

  #propose(
    kind: string,
    fields: { readonly fixtureId: number; readonly [name: string]: unknown },
    command: Decision["command"],
  ): undefined {
    const proposal = { ...fields, reason, since: this.desk.book.index };
    this.desk.recall({ fixtureId: fields.fixtureId });
    this.desk.must("reportFeed", {
      name: `feed-${proposal.since}`,
      report: { waiting: [], proposals: [proposal] },
    });
    this.waiting.push({ kind, command, proposal });
  }

  #end(decision: Decision): undefined {
    const { requestId: id, proposal } = decision;
    if (proposal === undefined) this.desk.must("decideApproval", { step: "withdraw", id });
    else this.desk.must("reportFeed", { name: `feed-${proposal.since}` });
    this.waiting = this.waiting.filter((each) => each !== decision);
  }
}
