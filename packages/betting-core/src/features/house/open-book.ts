// Opens the book with the house's money and the rules that all replicas share.

import { secondField, twoParts } from "../../base/bytes/first-layouts.ts";
import {
  added,
  fieldsOf,
  flag,
  money,
  needsOf,
  number,
  optional,
  whole,
  word,
} from "../../base/bytes/layout.ts";
import { BANKROLL_MAX } from "../../base/money.ts";
import { invalid } from "../../base/rejected.ts";
import { AMOUNT_MAX, type MinorUnits, trusted } from "../../base/units.ts";
import type { Envelope, Rules, RulesChange } from "../../base/values.ts";
import { BOOK_VERSION, SINCE } from "../../base/versions.ts";
import type { Body, Declaration } from "../../dispatch/declaration.ts";
import { DEFAULT_RULES } from "../../pricing/default-pricing.ts";
import { isIntegerIn } from "../../pricing/parameters.ts";
import type { BookState } from "../../state/book-state.ts";
import { BOOK_ID } from "../../state/tables/book-names-table.ts";
import { type Changed, changedOrNot } from "../../state/views/answers.ts";
import { numberOf } from "../../state/views/house-movement.ts";
import { FIRST_RULES, LAST_RULES } from "./rules-layout.ts";
import { changedRules, rulesFault } from "./rules.ts";

/** Opens the book: money and rules that all replicas must share. The first one counts, later ones do nothing. */
export interface OpenBook extends Envelope {
  readonly type: "openBook";
  /** House money to begin with; 0 … 2^53 − 1, in practice a bankroll. */
  readonly openingBankroll: MinorUnits;
  /** What a new account is given by the house. 0 for none. */
  readonly welcomeBalance: MinorUnits;
  /** Refuse games whose pricing is known to allow a sure win, instead of warning. */
  readonly refuseUnsafePricing: boolean;
  /** With rules, even `{}`, the book opens at version 2 at least. Their `welcome` replaces `welcomeBalance`. */
  readonly rules?: RulesChange;
  /** The version to open at, from 3 on. Such a book has rules, also if the command names none. */
  readonly version?: number;
  /** The part of the bankroll that starts in the fund of multiples. */
  readonly fund?: MinorUnits;
  /** The book's first `Book-Id`, from version 4 on: see `NameBook`. */
  readonly bookId?: string;
}

const currency = optional(fieldsOf<Rules["currency"]>({ code: word, exponent: number }));
const rules = fieldsOf<RulesChange>({ currency, ...FIRST_RULES, ...LAST_RULES });
const body = twoParts<
  Body<OpenBook>,
  Omit<Body<OpenBook>, "rules" | "version" | "fund" | "bookId">,
  Pick<OpenBook, "rules" | "version" | "fund" | "bookId">
>(
  fieldsOf({ openingBankroll: money, welcomeBalance: whole(0, AMOUNT_MAX), refuseUnsafePricing: flag }),
  fieldsOf({
    rules: secondField(rules),
    version: added(3, number),
    fund: added(3, money),
    bookId: added(SINCE.claims, word),
  }),
  ({ rules }) => rules !== undefined,
);

export const openBook: Declaration<OpenBook, Changed> = {
  type: "openBook",
  since: 1,
  actor: "any",
  body: body,
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: (state, { after }) => ({
    cause: "bankroll",
    amount: trusted(numberOf(after, "openingBankroll") - bankrollBefore(state)),
  }),
  subjects: "book",

  decide(state, command) {
    const { counters } = state;
    if (counters.opened) return 0;
    const wrong = command.rules === undefined ? undefined : rulesFault(command.rules);
    if (wrong !== undefined) return invalid(`rules.${wrong.path}`, wrong.message);
    const { version = needsOf(body, command) } = command;
    if (command.version !== undefined && !isIntegerIn(version, SINCE.versionInFormat, BOOK_VERSION))
      return invalid("version", `must be ${SINCE.versionInFormat} to ${BOOK_VERSION}`);
    const { fund = 0 } = command;
    if (fund > Math.min(command.openingBankroll, AMOUNT_MAX))
      return invalid("fund", "must not be above the bankroll");
    const { bookId } = command;
    if (bookId !== undefined && !(BOOK_ID.test(bookId) && version >= SINCE.claims))
      return invalid("bookId", `must be 16 lower-case hexadecimal digits, from version ${SINCE.claims} on`);
    if (bookId !== undefined && state.bookNames.count === 0) state.bookNames.begin(bookId, state.index);
    counters.opened = true;
    counters.welcomeBalance = command.welcomeBalance;
    // Rules that were set before the book was opened give way to these.
    state.rules = null;
    if (version >= SINCE.houseRules) {
      const welcome = { amount: command.welcomeBalance, stakeFirst: true };
      state.raise(version);
      state.adoptRules(
        changedRules({ ...DEFAULT_RULES, welcome }, { pricing: {}, ...command.rules }, version),
      );
    }
    state.risk.fill();
    counters.refuseUnsafePricing = command.refuseUnsafePricing;
    // House money that was added before the opening still counts.
    const bankroll = Math.min(command.openingBankroll, BANKROLL_MAX - counters.openingBankroll);
    counters.house += bankroll;
    counters.openingBankroll += bankroll;
    state.note("openBook", {
      actor: command.actor,
      after: { openingBankroll: counters.openingBankroll, welcomeBalance: counters.welcomeBalance },
    });
    if (fund > 0) state.multiplesFund.moveIn(fund, command.actor, "The first fund");
    state.emitBook();
    return 1;
  },

  answer: changedOrNot,
};

/** House money may have been added before the book was opened. */
function bankrollBefore({ audit }: BookState): number {
  let sum = 0;
  for (let row = 1; row <= audit.count; row++) {
    const { action, before, after } = audit.get(row);
    if (action === "openBook") break;
    if (action === "addBankroll") sum += numberOf(after, "house") - numberOf(before, "house");
  }
  return sum;
}
