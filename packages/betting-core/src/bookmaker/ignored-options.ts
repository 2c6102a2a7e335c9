// The opening options apply only to a new book. This reports those that an existing book contradicts.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import type { BookmakerOptions } from "./plain-values.ts";
import { ADD_BANKROLL, setAllowance, setRules } from "./refusal.ts";

/**
 * @returns one warning for each option, with the call that has the wanted effect
 * @throws RangeError for a lower `marketRiskCents` than the book has and began with
 */
export function ignoredOptions(book: Book, options: BookmakerOptions): string[] {
  const { counters, audit } = stateOf.get(book)!;
  const { welcome, pricing, payments, allowance } = book.rules();
  const warnings: string[] = [];
  const compare = <Name extends keyof BookmakerOptions>(
    name: Name,
    stored: number | boolean,
    call: (wanted: NonNullable<BookmakerOptions[Name]>) => string | false,
  ): void => {
    const wanted = options[name];
    if (wanted === undefined || wanted === stored) return;
    const advice = call(wanted);
    warnings.push(
      `The option ${name}: ${String(wanted)} was ignored, because it applies only to a new book. This book has ${stored}. ${advice === false ? "Leave the option out." : `To change that, call ${advice}.`}`,
    );
  };
  const bankroll = counters.openingBankroll;
  // A program that has added money since may still pass the amount with which it opened the book.
  const opening = audit.floor === 0 && audit.count > 0 ? audit.get(1).after?.["openingBankroll"] : undefined;
  if (options.bankrollCents !== opening)
    compare(
      "bankrollCents",
      bankroll,
      (wanted) => wanted > bankroll && ADD_BANKROLL.replace("amount", `amount: ${wanted - bankroll}`),
    );
  compare("welcomeCents", welcome.amount, (wanted) =>
    setRules(`welcome: { amount: ${wanted}, stakeFirst: ${welcome.stakeFirst} }`),
  );
  compare("playMoney", payments === "none", (wanted) => wanted && setRules('payments: "none"'));
  compare("allowanceCents", allowance?.amount ?? 0, (wanted) => setAllowance(`amount: ${wanted}`));
  const risk = pricing.marginMax ?? pricing.margin;
  const { marketRiskCents = risk } = options;
  const setRisk = setRules(`pricing: { marginMax: ${marketRiskCents} }`);
  if (marketRiskCents < risk && marketRiskCents !== firstRiskOf(book))
    throw new RangeError(
      `marketRiskCents is ${marketRiskCents}, but this book risks ${risk} on a market, and the option applies only to a new book. Open it without the option, and call ${setRisk}. That holds for new markets.`,
    );
  compare("marketRiskCents", risk, () => setRisk);
  // A book reaches a higher version by itself.
  if (options.version !== undefined && options.version < book.version)
    compare("version", book.version, () => false);
  return warnings;
}

/** The first change of the rules has recorded the limit with which the book began. */
function firstRiskOf(book: Book): unknown {
  const { audit } = stateOf.get(book)!;
  for (let row = audit.floor + 1; row <= audit.count; row++) {
    const { action, before } = audit.get(row);
    const pricing = action === "setRules" ? before?.["pricing"] : undefined;
    if (typeof pricing === "string") return (JSON.parse(pricing) as { marginMax?: number }).marginMax;
  }
  return undefined;
}
