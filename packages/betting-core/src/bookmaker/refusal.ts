// The book's refusals as errors, with a sentence that says what to do.

import { brandError } from "../kernel/base/brand-error.ts";
import type { Rejection, RejectionCode, RejectionOf } from "../kernel/base/rejections.ts";
import { ODDS_SCALE } from "../kernel/base/units.ts";
import { dateOf } from "./times.ts";

/**
 * The book has refused a well-formed call, and no money has moved. A mistake in the arguments is a `TypeError` or a
 * `RangeError` instead.
 *
 * @example
 * const book = openBookmaker();
 * try {
 *   book.withdraw({ customer: "ann", amountCents: 500 });
 * } catch (error) {
 *   if (!(error instanceof Refusal)) throw error;
 *   console.log(error.code); // insufficient_balance
 * }
 */
export class Refusal extends Error {
  override readonly name = "Refusal";
  /** The code is stable, and the message is not. This is an open list: a release may add to it. */
  readonly code: RejectionCode;
  /** The refusal as `book.apply` gives it, with odds in ten-thousandths. */
  readonly rejection: Rejection;

  constructor(rejection: Rejection, message: string = explained(rejection)) {
    super(message);
    this.code = rejection.code;
    this.rejection = rejection;
  }

  static {
    brandError(this, "Refusal");
  }
}

/** The book repeats its first answer to a key, although the reason may have passed. */
export function refusedAgain(rejection: Rejection): Refusal {
  return new Refusal(
    rejection,
    `An order with this key was refused before (${rejection.code}), and gets that answer for an hour. To try again, give a new key.`,
  );
}

export const ADD_BANKROLL = 'apply({ type: "addBankroll", actor: "system", amount, reason })';

export function setRules(change: string): string {
  return `apply({ type: "setRules", actor: "system", ${change}, reason })`;
}

export function setAllowance(amount = "amount"): string {
  return setRules(`payments: "none", allowance: { ${amount}, everyDays: 1 }`);
}

type Sentences = { readonly [Code in RejectionCode]?: (rejection: RejectionOf<Code>) => string };

/** The refusals that the named methods can meet. */
const SENTENCES: Sentences = {
  idempotency_conflict: () =>
    "The first call with this key had other values, and may stand. Retry it unchanged to learn its outcome.",
  given_up: () => "The call with this key was given up, so it did nothing. Use a new key.",
  book_version: ({ version, needs }) =>
    `This needs version ${needs} of the book, which is at version ${version}. Call upgrade() first.`,
  betting_closed: ({ gameStatus }) => `Betting on this market is over: it is ${gameStatus}.`,
  excluded: ({ excludedUntil }) => `The customer takes a break until ${dateOf(excludedUntil).toJSON()}.`,
  outcome_not_offered: () => "The pick has no odds at the moment.",
  outcome_withdrawn: () => "That answer has been withdrawn, so it cannot win.",
  odds_changed: ({ currentOdds }) =>
    `The odds are now ${currentOdds === null ? "withdrawn" : currentOdds / ODDS_SCALE}. No bet was placed. Bet again at the current odds, with a new key.`,
  not_combinable: ({ message }) =>
    // The book's own advice, which follows its first sentence, is for those who build legs.
    `The picks cannot be combined. ${message.replace(/\. .*/, ".")} Take one pick from each match, and give each match of a team its own startsAt.`,
  stake_too_small: ({ stake, stakeMin }) =>
    stakeMin === undefined
      ? `A stake of ${stake} cents would win nothing. Raise stakeCents (1000 is 10.00). Under moving odds, an answer can be so likely that no stake wins a whole cent.`
      : `The least stake is ${stakeMin} cents.`,
  stake_above_cap: ({ cap }) =>
    `The book takes at most ${cap} cents on this now.${cap > 0 ? " Lower stakeCents." : ""}`,
  limit_reached: ({ limit, window, remaining }) =>
    `The customer's ${limit} limit for a ${window} leaves ${remaining} cents.`,
  insufficient_balance: ({ balance, withdrawable }) =>
    withdrawable === undefined
      ? `The customer has only ${balance} cents. Call deposit({ customer, amountCents }) first.`
      : `The customer has ${balance} cents, and can withdraw ${withdrawable}.`,
  wrong_status: (rejection) => {
    const state = "state" in rejection ? rejection.state : rejection.gameStatus;
    if (state === "final" || state === "abandoned")
      return `The match is ${state === "final" ? "settled" : "called off"}. Offer a new match with an id of its own.`;
    return state === "scheduled"
      ? "The match has not begun. Wait for its startsAt, or call closeBetting({ match }) if it began early."
      : `That is not possible in the state "${state}".`;
  },
  already_settled: () => "There is another result already. To correct it, give a reason.",
  house_underfunded: ({ house, margin }) =>
    `The house must set ${margin} cents aside for this, and has ${house} free. Add money with ${ADD_BANKROLL}.`,
  bet_not_found: () => "The customer has no such bet.",
  bet_closed: ({ betStatus }) => `The bet is not open: its status is "${betStatus}".`,
  no_cash_out: () => "The bet cannot be sold at the moment.",
  part_not_offered: () =>
    "That part cannot be sold. It is more than stakeLeftCents, or ten parts are sold already. Sell the rest without stakeCents.",
  price_changed: ({ currentPrice }) =>
    currentPrice === null
      ? "The bet has no price now."
      : `The price is now ${currentPrice} cents. Nothing was sold. Sell again with that price and a new key.`,
  no_allowance: () =>
    `This book has no allowance. To add one, which ends deposits and withdrawals, call ${setAllowance()}.`,
  allowance_not_due: ({ dueAt }) => `The customer's next allowance is due at ${dateOf(dueAt).toJSON()}.`,
  bets_open: () =>
    "Some bets or funded questions are still open. Call settle or callOff for their questions and matches first.",
  season_changing: () =>
    "The balances of the new season are being set. Bet again in a moment, with a new key.",
  invalid_request: ({ path, message }) => `${path}: ${message}`,
};

function explained(rejection: Rejection): string {
  const { code, leg, ...facts } = rejection;
  const sentence = SENTENCES[code] as ((rejection: Rejection) => string) | undefined;
  const text = sentence?.(rejection) ?? `The book refuses with ${code}: ${JSON.stringify(facts)}`;
  return leg === undefined ? text : `picks[${leg}]: ${text}`;
}
