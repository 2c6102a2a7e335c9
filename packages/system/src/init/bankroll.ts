// The money with which an operator's house begins. The book shows its risk against this, so it should be true.
import { BANKROLL_MAX } from "../config/settings.ts";
import { CommandError } from "../lib/command-error.ts";

/** A node begins with so many minor units if nobody names a bankroll. */
const DEFAULT_BANKROLL = 100_000_000;
/** One part in so many pays multiples. A book without a fund takes none. */
const FUND_PARTS = 5;
const EXAMPLE_BANKROLL = "50000";

/** A second `init` would replace the whole file, and a cluster refuses one. So this names the lines to edit. */
export function adviceOnMoney(
  currency: string,
  file: string,
  lacks: Record<"bankroll" | "currency", boolean>,
): string[] {
  const exponent = decimalsOf(currency);
  const unpaid = (DEFAULT_BANKROLL / 10 ** exponent).toLocaleString("en");
  const bankroll = [
    `The house begins with a bankroll of ${unpaid} ${currency} that nobody has paid in, and that cannot be lowered later.`,
    `Before the first start, put yours into ${file}, in minor units, and a fifth of it as the fund. For ${EXAMPLE_BANKROLL} ${currency}:`,
    ...bankrollLines(EXAMPLE_BANKROLL, currency).map((line) => `  ${line}`),
  ];
  const ofCurrency = [
    `The currency is ${currency}. For another, change its code and its number of decimals before the first start, in QUORUMBOOK_RULES of ${file}:`,
    `  "currency":${JSON.stringify({ code: currency, exponent })}`,
  ];
  return [...(lacks.bankroll ? bankroll : []), ...(lacks.currency ? ofCurrency : [])];
}

export function decimalsOf(currency: string): number {
  return (
    new Intl.NumberFormat("en", { style: "currency", currency }).resolvedOptions().maximumFractionDigits ?? 2
  );
}

/** Takes a whole amount such as 50000, 50,000.00 or 50.000. @returns its digits */
export function readBankroll(typed: string): string | undefined {
  const whole = /^(\d+|\d{1,3}(?:[\s.,'_]\d{3})+)(?:[.,]00?)?$/.exec(typed)?.[1]?.replaceAll(/\D/g, "");
  return Number(whole) > 0 ? whole : undefined;
}

export function bankrollLines(whole: string, currency: string): string[] {
  if (whole === "") return [`QUORUMBOOK_FUND=${DEFAULT_BANKROLL / FUND_PARTS}`];
  const unit = 10 ** decimalsOf(currency);
  const bankroll = Number(whole) * unit;
  if (bankroll > BANKROLL_MAX)
    throw new CommandError(`the bankroll can be ${BANKROLL_MAX / unit} ${currency} at most, not ${whole}`);
  return [`QUORUMBOOK_BANKROLL=${bankroll}`, `QUORUMBOOK_FUND=${Math.floor(bankroll / FUND_PARTS)}`];
}
