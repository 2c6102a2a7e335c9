// Takes the stakes of one round from the wallet, and lets the book decide each bet.
//
// The book's own balance only passes a stake on: it covers the stake if the wallet has given it, and otherwise it does not.
// So the book refuses in its usual order and remembers the key, and a debit stays only if the book has one more bet afterwards.
// The subsidy of a question counts as a stake here, and its question as the bet.

import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { fixtureStateOf } from "../../features/fixtures/fixtures-table.ts";
import { linesOfSlip, slipFault } from "../../features/multiples/slip.ts";
import { spendableOf } from "../../kernel/accounts/spendable.ts";
import type { CommandOf } from "../../all-features/commands.ts";
import { AMOUNT_MAX, type MinorUnits, type UnixMillis, type UserId } from "../../kernel/base/units.ts";
import { useOfKey } from "../../queries/use-of-key.ts";
import { BookClock, type ClockOptions } from "../book-clock.ts";
import { Bookmaker } from "../bookmaker.ts";
import type { Journal } from "../journal.ts";
import type { Listeners } from "../listeners.ts";
import type { Ticket } from "../plain-values.ts";
import { bet, combine } from "../plans/bets.ts";
import { apply } from "../plans/commands.ts";
import { ask } from "../plans/markets.ts";
import { Refusal } from "../refusal.ts";
import { ticketNamed } from "../tickets.ts";
import { type Order, withheld } from "./wallet-calls.ts";
import type { Amount, WalletSession } from "./wallet.ts";

interface Stake extends Amount {
  readonly customer: UserId;
  readonly command: CommandOf<"placeBet" | "placeMultiple" | "fundQuestion">;
}

type Placed = { readonly bet: { readonly id: number } } | { readonly multipleId: number };

export interface Debit extends Amount {
  readonly key: string | undefined;
  /** A subsidy has none. */
  readonly ticket?: Ticket;
}

/** The wallet's response to one order. `index` is its place in the last `take`, if that has to be undone without a bet. */
interface Attempt {
  readonly stake?: Stake;
  readonly taken: boolean | Error;
  readonly index?: number;
}

const PAYER_FIELDS = { bet: "customer", combine: "customer", ask: "creator", apply: "actor" } as const;

const TOO_FEW_COINS = { code: "insufficient_balance", balance: 0 as MinorUnits } as const;

/** A bet in play waits for a later write to decide it, and a debit cannot. */
const NOT_IN_PLAY =
  "A book with a wallet takes no bets on a match that is offered in play. Offer it without inPlay instead.";

export class Stakes {
  readonly bookmaker: Bookmaker;
  readonly #debits = new Map<string, Debit>();
  /** How many bets the orders have added to the book. */
  #placed = 0;
  readonly #book: Book;
  readonly #clock: BookClock;
  readonly #session: WalletSession;
  /** The orders that are not placed yet, and the wallet's responses to the first of them. */
  readonly #orders: Order[];
  #attempts: Attempt[] = [];
  /** How many stakes the next `take` gets. After an undo it starts at one, so that refusals cause little repeated work. */
  #window = Number.POSITIVE_INFINITY;
  #debtors: ReadonlySet<string> = new Set();
  /** The time stands still during one order, so that its key cannot expire between the check and the bet. */
  #now: UnixMillis | undefined;

  constructor(
    book: Book,
    clock: ClockOptions,
    journal: Journal,
    listeners: Listeners,
    session: WalletSession,
    orders: readonly Order[],
  ) {
    this.#book = book;
    this.#clock = new BookClock(book, clock);
    this.#session = session;
    this.#orders = [...orders];
    const held = { ...clock, clock: () => this.#now ?? clock.clock() };
    this.bookmaker = new Bookmaker(book, held, journal, listeners);
  }

  /** Owed amounts come first, because they decide what a customer can stake. */
  async collect(): Promise<void> {
    const customers = this.#orders.map(({ method, argument }): unknown =>
      Reflect.get(Object(argument), PAYER_FIELDS[method]),
    );
    this.#debtors = await this.#session.collect(customers.filter((each) => typeof each === "string"));
  }

  /** Gets the wallet's response to the next order, and in the same round trip to some that follow it. */
  async takeNext(): Promise<void> {
    if (this.#attempts.length > 0) return;
    const stakes: Stake[] = [];
    for (const order of this.#orders.slice(0, this.#window)) {
      const stake = this.#stakeOf(order);
      if (stake instanceof Error || stake.cents === 0 || this.#debtors.has(stake.customer)) {
        if (stakes.length > 0) break;
        this.#attempts = [stake instanceof Error ? { taken: stake } : { stake, taken: false }];
        return;
      }
      stakes.push(stake);
    }
    this.#attempts = (await this.#session.take(stakes)).map((taken, index) =>
      taken instanceof Error ? { stake: stakes[index]!, taken } : { stake: stakes[index]!, taken, index },
    );
    this.#window = 2 * this.#attempts.length;
  }

  /** Runs the next order, after `takeNext`. */
  place(run: () => unknown): unknown {
    const { method } = this.#orders.shift()!;
    const { stake, taken, index } = this.#attempts.shift()!;
    if (stake === undefined) throw taken as Error;
    const before = this.#betCount();
    try {
      this.#now = this.#clock.now();
      // A retry gets its first outcome, whatever the wallet and the customer's limits say by now.
      if (useOfKey(this.#book, stake.command, this.#now) === undefined) {
        this.#refuseInPlay(stake);
        this.#fund(stake, taken);
      }
      const result = run();
      if (taken === true && this.#betCount() > before) {
        const ticket = method === "apply" ? this.#ticketOf(result as Placed) : (result as Ticket);
        this.#debits.set(ticket.id, {
          ...stake,
          key: stake.command.key,
          ...(method !== "ask" && { ticket }),
        });
      }
      return result;
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== "insufficient_balance") throw error;
      throw new Refusal(withheld(TOO_FEW_COINS, "rejection", "balance"), this.#whyTooFew(stake));
    } finally {
      this.#now = undefined;
      this.#placed += this.#betCount() - before;
      // Even without a row, a trigger of the app may have written.
      if (index !== undefined && this.#betCount() === before) {
        this.#session.undo(index);
        [this.#attempts, this.#window] = [[], 1];
      }
    }
  }

  /** @returns the stakes that stay taken, by the id of their bet or question */
  debits(): ReadonlyMap<string, Debit> {
    if (this.#placed !== this.#debits.size) throw new Error("the new bets and their debits do not match");
    return this.#debits;
  }

  #ticketOf(placed: Placed): Ticket {
    const id = "multipleId" in placed ? `multiple-${placed.multipleId}` : `single-${placed.bet.id}`;
    return ticketNamed(this.#book, id, this.#book.at)!;
  }

  #refuseInPlay({ command }: Stake): void {
    if (command.type === "fundQuestion") return;
    const { games, fixtures } = stateOf.get(this.#book)!;
    for (const { gameId } of command.type === "placeBet"
      ? [command]
      : command.legs.flatMap(({ picks }) => picks)) {
      const game = games.get(gameId);
      const fixture = game && fixtures.of(game);
      if (fixture?.inPlay)
        throw new Refusal({ code: "wrong_status", state: fixtureStateOf(fixture) }, NOT_IN_PLAY);
    }
  }

  #fund({ customer, cents }: Stake, taken: boolean | Error): void {
    if (taken instanceof Error) throw taken;
    const state = stateOf.get(this.#book)!;
    const spendable = (): number => spendableOf(state, state.accounts.find(customer));
    // A correction can leave the balance far below zero.
    for (let lack = taken ? cents - spendable() : 0; lack > 0; lack -= AMOUNT_MAX)
      this.bookmaker.deposit({ customer, amountCents: Math.min(lack, AMOUNT_MAX) });
    if (taken || cents === 0 || spendable() < cents) return;
    // Winnings stay in the book's balance after the wallet has got them, and the customer may have spent them since.
    try {
      this.bookmaker.withdraw({ customer, amountCents: Math.min(spendable(), AMOUNT_MAX) });
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
    if (spendable() >= cents) throw new Refusal(TOO_FEW_COINS);
  }

  #whyTooFew({ customer, cents, command }: Stake): string {
    const [stake, call] = command.type === "fundQuestion" ? ["subsidy", "ask"] : ["stake", "bet"];
    return this.#debtors.has(customer)
      ? `The customer has a debt from a correction, which their wallet does not cover yet. Once it does, ${call} again with a new key.`
      : `The wallet has not given the ${stake} of ${cents}, because the customer has too few coins or no row. Once they have enough, ${call} again with a new key.`;
  }

  /** @returns the mistake in an order. A combination that no book takes costs nothing, and the book says why */
  #stakeOf({ method, argument }: Order): Stake | Error {
    try {
      const context = { book: this.#book, now: this.#book.at, clock: this.#clock };
      const plan = { bet, combine, ask, apply }[method](context, argument as never);
      const command = plan.commands[0] as Stake["command"];
      if (/[\0\p{Cs}]/u.test(`${command.actor} ${command.key}`))
        return new RangeError(
          `${method}: customer and key must not contain NUL or half of a surrogate pair, which PostgreSQL cannot store.`,
        );
      if (command.type === "fundQuestion")
        return { customer: command.actor, cents: command.subsidy, command };
      const lines = command.type === "placeBet" ? 1 : slipFault(command) ? 0 : linesOfSlip(command);
      return { customer: command.actor, cents: command.stake * lines, command };
    } catch (error) {
      // The usual advice for a match in play is a command that is refused too.
      if (error instanceof Refusal && error.code === "wrong_status")
        return new Refusal(error.rejection, NOT_IN_PLAY);
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  #betCount(): number {
    const { bets, multiples, games } = stateOf.get(this.#book)!;
    return bets.count + multiples.count + games.count;
  }
}
