// A node's own book. Every rule of betting is the kernel's: this file only opens a game, and words the commands.
import {
  amount,
  BOOK_VERSION,
  createPlainBook,
  type GameId,
  logIndex,
  minorUnits,
  odds,
  type PlainCommand,
  unixMillis,
  userId,
} from "@quorumbook/betting-core/kernel";
import { ANSWERS, type Customer, CUSTOMERS, type Order } from "./run.ts";

export const QUESTION = "Will it rain tomorrow?";

/** What the book says to a bet. Odds are decimal. */
export type Verdict =
  | { readonly type: "accepted"; readonly odds: number; readonly isRepeat: boolean }
  | { readonly type: "refused"; readonly code: string; readonly isRepeat: boolean };

export interface BookView {
  /** In the order of `ANSWERS`; null for an answer that is not on offer. */
  readonly odds: readonly (number | null)[];
  readonly balances: Readonly<Record<Customer, number>>;
  /** For each bet in the book, the log index of the entry that placed it. */
  readonly placedBy: readonly number[];
  readonly digest: string;
}

const CENTS = 100;
const ODDS_SCALE = 10_000;
const GAME = 1 as GameId;
const HOUSE = userId("house");

/** Every book begins with these commands, as if from a snapshot. So the logs show only what a visitor has caused. */
const OPENING: readonly PlainCommand[] = [
  {
    type: "openBook",
    actor: HOUSE,
    openingBankroll: minorUnits(1_000_000 * CENTS),
    welcomeBalance: minorUnits(100 * CENTS),
    refuseUnsafePricing: true,
    version: BOOK_VERSION,
  },
  ...CUSTOMERS.map((customer): PlainCommand => ({ type: "openAccount", actor: userId(customer) })),
  {
    type: "createGame",
    actor: HOUSE,
    question: QUESTION,
    category: "real",
    outcomes: ["Yes", "No"],
    pricing: {
      strategy: "lmsr",
      virtualStake: minorUnits(100 * CENTS),
      margin: minorUnits(100 * CENTS),
      commissionBp: 500,
      tick: 100,
    },
  },
];

export class NodeBook {
  readonly #book = createPlainBook();
  #view: BookView | undefined;

  constructor() {
    for (const [position, command] of OPENING.entries()) {
      const { outcome } = this.#book.apply(command, { index: logIndex(position + 1), at: unixMillis(0) });
      if (outcome.status === "rejected")
        throw new Error(`the book refuses ${command.type}: ${outcome.rejection.code}`);
    }
  }

  /** Applies the entry of a bet. The book recognises a repeat by `key`. */
  place({ customer, answer, stake }: Order, key: string, entry: { index: number; at: number }): Verdict {
    this.#view = undefined;
    const { outcome, replayed: isRepeat } = this.#book.apply(
      {
        type: "placeBet",
        actor: userId(customer),
        key,
        gameId: GAME,
        outcome: `opt${ANSWERS.indexOf(answer) + 1}`,
        stake: amount(stake * CENTS),
        odds: odds(2 * ODDS_SCALE),
        accept: "any",
      },
      { index: logIndex(OPENING.length + entry.index), at: unixMillis(entry.at) },
    );
    if (outcome.status === "accepted")
      return { type: "accepted", odds: outcome.bet.odds / ODDS_SCALE, isRepeat };
    return { type: "refused", code: outcome.rejection.code, isRepeat };
  }

  get view(): BookView {
    const balanceOf = (customer: Customer) => (this.#book.balanceOf(userId(customer)) ?? 0) / CENTS;
    return (this.#view ??= {
      odds: (this.#book.game(GAME)?.outcomes ?? []).map(
        (outcome) => outcome.odds && outcome.odds / ODDS_SCALE,
      ),
      balances: { you: balanceOf("you"), ann: balanceOf("ann") },
      placedBy: this.#book.bets().map(({ index }) => index - OPENING.length),
      digest: this.#book.digest(),
    });
  }
}
