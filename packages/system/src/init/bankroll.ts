// The money with which an operator's house begins. The book shows its risk against this, so it should be true.
import { PLAY_BANKROLL } from "@quorumbook/betting-core/internal";
import { BANKROLL_MAX } from "../config/settings.ts";
import { CommandError } from "../lib/command-error.ts";

/** One part in so many pays multiples. A book without a fund takes none. */
const FUND_PARTS = 5;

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

export function bankrollSettings(whole: string, currency: string): Record<string, string> {
  if (whole === "") return { QUORUMBOOK_FUND: String(PLAY_BANKROLL / FUND_PARTS) };
  const unit = 10 ** decimalsOf(currency);
  const bankroll = Number(whole) * unit;
  if (bankroll > BANKROLL_MAX)
    throw new CommandError(`the bankroll can be ${BANKROLL_MAX / unit} ${currency} at most, not ${whole}`);
  return {
    QUORUMBOOK_BANKROLL: String(bankroll),
    QUORUMBOOK_FUND: String(Math.floor(bankroll / FUND_PARTS)),
  };
}
