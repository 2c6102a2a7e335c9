// Opens the book with the house's money and the rules that all replicas share.

import { type Changed, changedOrNot } from "../apply/answers.ts";
import type { Body, KernelDeclaration } from "../apply/declaration.ts";
import { secondField, twoParts } from "../base/bytes/first-layouts.ts";
import {
  added,
  fieldsOf,
  flag,
  type Layout,
  money,
  needsOf,
  number,
  whole,
  word,
} from "../base/bytes/layout.ts";
import { BANKROLL_MAX } from "../base/money.ts";
import { invalid } from "../base/rejected.ts";
import { AMOUNT_MAX, type MinorUnits, trusted } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import { BOOK_VERSION, SINCE } from "../base/versions.ts";
import { numberOf } from "../ledger/house-movement.ts";
import { DEFAULT_RULES } from "../pricing/default-pricing.ts";
import { isIntegerIn } from "../pricing/parameters.ts";
import type { KernelState } from "../state.ts";
import type { RuleList } from "./rule-list.ts";
import type { KernelRules, KernelRulesChange } from "./rules.ts";

export const BOOK_ID: RegExp = /^[0-9a-f]{16}$/;

/** The first one counts, and later ones do nothing. */
export interface Opening<Change = KernelRulesChange> extends Envelope {
  readonly type: "openBook";
  /** House money to begin with; 0 … 2^53 − 1, in practice a bankroll. */
  readonly openingBankroll: MinorUnits;
  /** What a new account is given by the house. 0 for none. */
  readonly welcomeBalance: MinorUnits;
  /** Refuse games whose pricing is known to allow a sure win, instead of warning. */
  readonly refuseUnsafePricing: boolean;
  /** With rules, even `{}`, the book opens at version 2 at least. Their `welcome` replaces `welcomeBalance`. */
  readonly rules?: Change;
  /** The version to open at, from 3 on. Such a book has rules, also if the command names none. */
  readonly version?: number;
  /** The part of the bankroll that starts in the fund of multiples. */
  readonly fund?: MinorUnits;
  /** The book's first `Book-Id`, from version 4 on: see `NameBook`. */
  readonly bookId?: string;
}

/** The command carries rules, so it is declared for the list of the rules that its book has. */
export function openBookWith<Rules extends KernelRules, Change extends KernelRulesChange>(
  rules: RuleList<Rules, Change>,
): KernelDeclaration<Opening<Change>, Changed> {
  const body = layoutOf<Change>(
    fieldsOf<Record<string, unknown>>(rules.layouts) as Layout<unknown> as Layout<Change>,
  );
  return {
    type: "openBook",
    since: 1,
    actor: "any",
    body,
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
      const wrong = command.rules === undefined ? undefined : rules.faultOf(command.rules);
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
      counters.opened = true;
      counters.welcomeBalance = command.welcomeBalance;
      // Rules that were set before the book was opened give way to these.
      state.rules = null;
      if (version >= SINCE.houseRules) {
        const welcome = { amount: command.welcomeBalance, stakeFirst: true };
        state.raise(version);
        state.adoptRules(
          rules.changed(
            { ...DEFAULT_RULES, welcome } as Rules,
            { pricing: {}, ...command.rules } as Change,
            version,
          ),
        );
      }
      counters.refuseUnsafePricing = command.refuseUnsafePricing;
      // House money that was added before the opening still counts.
      const bankroll = Math.min(command.openingBankroll, BANKROLL_MAX - counters.openingBankroll);
      counters.house += bankroll;
      counters.openingBankroll += bankroll;
      state.note("openBook", {
        actor: command.actor,
        after: { openingBankroll: counters.openingBankroll, welcomeBalance: counters.welcomeBalance },
      });
      for (const hook of state.hooks.bookOpened) hook(state, command);
      state.emitBook();
      return 1;
    },

    answer: changedOrNot,
  };
}

function layoutOf<Change>(rules: Layout<Change>): Layout<Body<Opening<Change>>> {
  type Later = "rules" | "version" | "fund" | "bookId";
  return twoParts<Body<Opening<Change>>, Omit<Body<Opening>, Later>, Pick<Opening<Change>, Later>>(
    fieldsOf({ openingBankroll: money, welcomeBalance: whole(0, AMOUNT_MAX), refuseUnsafePricing: flag }),
    fieldsOf({
      rules: secondField(rules),
      version: added(3, number),
      fund: added(3, money),
      bookId: added(SINCE.claims, word),
    }),
    (opening) => opening.rules !== undefined,
  );
}

/** House money may have been added before the book was opened. */
function bankrollBefore({ audit }: KernelState): number {
  let sum = 0;
  for (let row = 1; row <= audit.count; row++) {
    const { action, before, after } = audit.get(row);
    if (action === "openBook") break;
    if (action === "addBankroll") sum += numberOf(after, "house") - numberOf(before, "house");
  }
  return sum;
}
