// A bare book with a match that a feed leads, and a quoted game and a pool without a match.
import { expect } from "vitest";
import { type Book, BOOK_VERSION, checkBook, createBook, restoreBook, SYSTEM } from "../../src/index.ts";

export const HOUR = 3_600_000;
export const ODDS = [19_000, 19_000];
export const FEED = { actor: "feeds", byKey: true, byFeed: true } as const;

/** The fields that these tests read of an outcome, of whichever command. */
interface Sent {
  readonly events: readonly { readonly type: string }[];
  readonly outcome: {
    readonly status: string;
    readonly changed: boolean;
    readonly rejection: { readonly code: string };
    readonly id: number;
    readonly gameId: number;
    readonly gameIds: [number, number, number];
    readonly bet: { readonly id: number };
  };
}

export class StopsDesk {
  book: Book;
  now = Date.parse("2027-03-01T12:00:00Z");
  readonly startsAt = this.now + 2_000 * HOUR;
  readonly markets: number[];
  readonly quoted: number;
  readonly pool: number;
  #version: number;

  constructor(version = BOOK_VERSION, rules: object = {}) {
    this.#version = version;
    this.book = createBook();
    const welcome = { amount: 10_000_000, stakeFirst: false };
    this.must("openBook", {
      openingBankroll: 1e9,
      welcomeBalance: 0,
      refuseUnsafePricing: false,
      rules: { welcome, ...rules },
      version,
      bookId: "0".repeat(16),
    });
    this.markets = this.import({ feed: { name: "one" }, markets: [total(10), total(14)] }).gameIds;
    this.quoted = this.open({ strategy: "quoted", odds: ODDS });
    this.pool = this.open({ strategy: "lmsr", virtualStake: 100_000 });
  }

  send(type: string, fields: object = {}) {
    const entry = { index: this.book.index + 1, at: this.now, version: this.#version };
    return this.book.apply({ type, actor: SYSTEM, ...fields } as never, entry as never) as unknown as Sent;
  }

  must(type: string, fields: object = {}) {
    const { outcome } = this.send(type, fields);
    expect(outcome, type).not.toHaveProperty("rejection");
    return outcome;
  }

  import(fields: object = {}) {
    const match = { ref: "a", competition: "Cup", participants: ["North", "South"], startsAt: this.startsAt };
    return this.must("putFixture", { ...match, markets: [], ...fields });
  }

  open(pricing: object): number {
    return this.must("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing })
      .gameId;
  }

  /** Suspends or resumes the match. */
  match(to: "suspended" | "open", fields: object = {}) {
    return this.send("changeFixture", { actor: "ann", fixtureId: 1, to, ...fields }).outcome;
  }

  bet(gameId: number) {
    const outcome = this.book.game(gameId as never)!.outcomes[0]!.key;
    return this.send("placeBet", { actor: "cy", gameId, outcome, stake: 100, odds: 10_100, accept: "any" })
      .outcome;
  }

  takesBets(gameId: number): boolean {
    const outcome = this.bet(gameId);
    if (outcome.status === "rejected") expect(outcome.rejection.code).toBe("betting_closed");
    return outcome.status !== "rejected";
  }

  causes(gameId: number): string[] {
    return this.book.stops.ofGame(gameId as never).map(({ cause }) => cause);
  }

  /** Lets time pass, and sends the ticks that are due. */
  pass(ms = 0): void {
    this.now += ms;
    while (this.book.tickDue(this.now as never)) this.must("expire");
  }

  raise(): void {
    this.#version = BOOK_VERSION;
    this.must("openAccount", { actor: "cy" });
  }

  async reload(): Promise<void> {
    const digest = this.book.digest();
    this.book = await restoreBook(this.book.snapshot().encode());
    expect(this.book.digest()).toBe(digest);
    checkBook(this.book);
  }
}

export function total(line: number, odds = ODDS) {
  return { type: "total", line, pricing: { strategy: "quoted", odds } };
}
