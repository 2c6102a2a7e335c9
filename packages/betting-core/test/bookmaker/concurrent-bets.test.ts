// The book's promise under concurrency. Bettors with stale quotes race each other, the close and the result, on three
// replicas and over a network that delays, loses and repeats. fast-check chooses the bets and the order of all events,
// and shrinks a failure to a few bets that show it. Raft itself is tested by raft-store's simulator.
// Here, `scheduledLog` stands in for it. A question is a market, a quote has the odds that a bettor was shown, and a
// ticket is an accepted bet. The bankroll is the house's own money, and the gift is a new customer's balance.
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { openReplicatedBookmaker, Refusal, type Ticket } from "../../src/index.ts";
import { scheduledLog } from "./scheduled-log.ts";

const [BANKROLL, GIFT] = [1_000_000, 5_000];

const anyBet = fc.record({
  customer: fc.constantFrom("ann", "bob"),
  pick: fc.constantFrom("Yes", "No"),
  stakeCents: fc.integer({ min: 100, max: GIFT }),
  replica: fc.nat(2),
  fault: fc.constantFrom("none", "lost response", "repeated request"),
});
type Bet = typeof anyBet extends fc.Arbitrary<infer Value> ? Value : never;

test("each bet counts once at odds that its bettor accepted, and all replicas agree on every cent", async () => {
  const property = fc.property(
    fc.array(anyBet, { maxLength: 8 }),
    fc.scheduler(),
    async (bets, scheduler) => {
      const { responses, replicas } = await scheduler.waitFor(race(bets, scheduler));
      const { tickets, balances, ledger, house } = replicas[0]!;

      // Every replica has the same book.
      for (const replica of replicas) expect(replica).toEqual(replicas[0]);

      // The book has exactly the bets that it acknowledged: none is lost, and no retry has doubled one.
      const accepted = responses.flatMap(({ ticket, ...bet }) => (ticket ? [{ ticket, ...bet }] : []));
      expect(tickets.map(termsOf).sort()).toEqual(accepted.map(({ ticket }) => termsOf(ticket)).sort());

      // Nobody got worse odds than they saw, however stale their quote was.
      for (const { ticket, quote } of accepted)
        expect(ticket.picks[0]!.odds).toBeGreaterThanOrEqual(quote.odds!);

      // No balance was overdrawn at any time.
      for (const { balanceCents = 0 } of ledger) expect(balanceCents).toBeGreaterThanOrEqual(0);

      // Each customer has paid their stakes and won what their tickets promised. The house has the rest.
      const expected = { ann: GIFT, bob: GIFT };
      for (const { customer, pick, stakeCents, ticket } of accepted)
        expected[customer] += (pick === "Yes" ? ticket.potentialPayoutCents : 0) - stakeCents;
      expect(balances).toEqual(expected);
      expect(house.freeCents + house.tiedUpCents + house.customersCents).toBe(BANKROLL);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: budget(200, 10_000, 25) });
});

/** Plays one question, and returns what the bettors were told and what each replica has in the end. */
async function race(bets: Bet[], scheduler: fc.Scheduler) {
  const options = { log: scheduledLog(scheduler), bankrollCents: BANKROLL, welcomeCents: GIFT };
  const books = await Promise.all([0, 1, 2].map(() => openReplicatedBookmaker(options)));
  const on = (replica: number) => books[replica % books.length]!;
  const delay = (label: string) => scheduler.schedule(Promise.resolve(), label);

  // Everybody gets a quote first. Each accepted bet then moves the odds, and makes the other quotes stale.
  const question = await on(0).ask({ text: "Will it rain?", answers: ["Yes", "No"], odds: "moving" });
  const quotes = await Promise.all(
    bets.map(({ replica, pick, stakeCents }) => on(replica).quote({ question, pick, stakeCents })),
  );

  const bettors = bets.map(async ({ replica, fault, ...bet }, number) => {
    const order = { ...bet, question, quote: quotes[number]!, key: `bet-${number}` };
    const send = async (to: number): Promise<Ticket | undefined> => {
      await delay(`${order.key} arrives`);
      const ticket = await on(to).bet(order).catch(refused);
      await delay(`the response to ${order.key} arrives`);
      return ticket;
    };
    if (fault === "none") return { ...order, ticket: await send(replica) };
    // The bettor sees only the response to a second attempt, which takes the same key to another replica.
    const first = send(replica);
    if (fault === "lost response") await first;
    const [, ticket] = await Promise.all([first, send(replica + 1)]);
    return { ...order, ticket };
  });
  const [responses] = await Promise.all([
    Promise.all(bettors),
    delay("betting closes").then(() => on(1).closeBetting({ question })),
    delay("the result arrives").then(() => on(2).settle({ question, answer: "Yes" })),
  ]);

  const replicas = books.map(async (book) => ({
    tickets: await book.betsOn({ question }),
    balances: {
      ann: (await book.account("ann")).availableCents,
      bob: (await book.account("bob")).availableCents,
    },
    ledger: (await book.changes()).items,
    house: await book.house(),
    digest: await book.query((core) => core.digest()),
  }));
  return { responses, replicas: await Promise.all(replicas) };
}

function termsOf({ id, customer, stakeCents, picks }: Ticket): string {
  return `${id}: ${customer} stakes ${stakeCents} at ${picks[0]!.odds}`;
}

/** A bettor may be too slow, too late or too poor. Any other error fails the test. */
function refused(error: unknown): undefined {
  const codes = ["odds_changed", "betting_closed", "insufficient_balance"];
  if (!(error instanceof Refusal && codes.includes(error.code))) throw error;
}
