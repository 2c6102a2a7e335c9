// A book with a match day, for the bench of multiples. All times are CPU time of the main thread.
import * as thisCore from "@quorumbook/betting-core";
import { type Book, type Command, logIndex, minorUnits, unixMillis } from "@quorumbook/betting-core";
import { sized } from "../lib/brief.ts";

export const MULTIPLES = sized(100_000, 1_000);
export const MATCHES = 23;
export const ODDS = [19_500, 36_000, 41_000];
export const START = 1_800_000_000_000;
export const KICK_OFF = START + 3_600_000;
const CUSTOMERS = 10_000;
const MONEY = 100_000_000_000;
const BETS_A_ROUND = sized(40_000, 1_000);

/** What a bench needs of the book's package, which may be that of another release. */
export type Core = Pick<typeof thisCore, "createBook" | "BOOK_VERSION">;

/** A book with a match day and its customers. Match n has the games 2n − 1 and 2n. */
export class Desk {
  readonly book: Book;
  now = START;

  constructor({ createBook, BOOK_VERSION }: Core = thisCore) {
    this.book = createBook({
      openingBankroll: minorUnits(10 * MONEY),
      version: BOOK_VERSION,
      rules: {
        welcome: { amount: minorUnits(1_000_000), stakeFirst: false },
        multiples: { payoutMax: MONEY },
      },
    });
    this.apply({ type: "fundMultiples", amount: MONEY, reason: "Bench" });
    for (let match = 1; match <= MATCHES; match++) {
      const margin = 1_000_000_000;
      this.apply({
        type: "putFixture",
        ref: `match-${match}`,
        competition: "Bench",
        participants: [`Home ${match}`, `Away ${match}`],
        startsAt: KICK_OFF,
        markets: [
          { type: "1x2", pricing: { odds: ODDS, margin } },
          { type: "total", line: 10, pricing: { odds: [19_500, 19_000], margin } },
        ],
      });
    }
    for (let customer = 0; customer < CUSTOMERS; customer++)
      this.apply({ type: "openAccount", actor: `${customer}` });
  }

  apply(fields: object): void {
    const entry = { index: logIndex(this.book.index + 1), at: unixMillis(this.now) };
    const { outcome } = this.book.applyAll([{ actor: "admin", ...fields } as Command], entry)[0]!;
    if (outcome.status !== "accepted") throw new Error(`the book refused: ${JSON.stringify(outcome)}`);
  }
}

/** The first outcome in match 1, and in one other match for each step. */
export function accumulator(number: number, steps = [0, 5, 10, 15]): object {
  const others = steps.map((step) => 2 + ((number + step) % (MATCHES - 1)));
  const legs = [1, ...others].map((match, leg) => ({
    picks: [{ gameId: 2 * match - ((number >> leg) & 1), outcome: "opt1" }],
    odds: ODDS[0],
  }));
  const key = `multiple-${number}`;
  return {
    type: "placeMultiple",
    actor: `${number % CUSTOMERS}`,
    key,
    stake: 100 + (number % 400),
    accept: "exact",
    legs,
  };
}

/** Single bets go to a game of their own, so that the results have only multiples to pay. */
export function betsASecond(desk: Desk): number {
  const pricing = { odds: ODDS, margin: 1_000_000_000 };
  desk.apply({
    type: "createGame",
    question: "Who wins?",
    category: "real",
    outcomes: ["1", "X", "2"],
    pricing,
  });
  const { games: gameId, bets } = desk.book.totals();
  const ms = cpuMsOf(() => {
    for (let bet = bets; bet < bets + BETS_A_ROUND; bet++) {
      const [actor, key] = [`${bet % CUSTOMERS}`, `single-${bet}`];
      desk.apply({
        type: "placeBet",
        actor,
        key,
        gameId,
        outcome: "opt1",
        stake: 100,
        odds: ODDS[0],
        accept: "exact",
      });
    }
  });
  return (BETS_A_ROUND * 1_000) / ms;
}

export function cpuMsOf(work: () => void): number {
  const before = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000;
}
