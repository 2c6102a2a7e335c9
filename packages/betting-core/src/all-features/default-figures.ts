// The default amounts of `risk` and `reviewProfit` were chosen for euros. This scales them to a book's currency.

import { filledProfitLimits } from "../features/reviews/rules.ts";
import { filledRiskRules } from "../features/risk/rules.ts";
import { AMOUNT_MAX } from "../kernel/base/units.ts";
import type { Rules, RulesChange } from "./rules.ts";

/** One euro buys roughly 10, 100, 1 000 … units of these. For any other currency, it buys roughly one. */
const BY_MAGNITUDE = [
  "AED BOB BRL BWP CNY CZK DKK GHS GTQ HKD HNL ILS LSL LYD MAD MDL MOP MXN MYR NAD NOK PEN PLN QAR RON SAR SEK SZL TJS TND TTD ZAR ZMW",
  "AFN ALL BDT CVE DOP DZD EGP ETB GMD HTG INR ISK JMD JPY KES KGS MKD MUR MZN NIO NPR PHP RSD RUB THB TRY TWD UAH UYU XPF",
  "AMD AOA ARS CDF CLP CRC HUF IQD KRW KZT LKR MMK MWK NGN PKR RWF TZS XAF XOF",
  "COP GNF IDR KHR LAK MGA MNT PYG UGX UZS VND",
  "IRR LBP",
];

/** Fills in the amounts that a change leaves out. */
export function withFigures<Change extends RulesChange>(change: Change, currency: Rules["currency"]): Change {
  const { risk, reviewProfit } = change;
  return {
    ...change,
    ...(risk && { risk: scaled(filledRiskRules({}), risk, currency) }),
    ...(reviewProfit && { reviewProfit: scaled(filledProfitLimits({}), reviewProfit, currency) }),
  };
}

function scaled<Amounts extends object>(
  cents: Amounts,
  given: Partial<Amounts>,
  { code, exponent }: Rules["currency"],
): Amounts {
  const magnitude = BY_MAGNITUDE.findIndex((codes) => codes.includes(code)) + 1;
  const factor = Number(`1e${magnitude + exponent}`);
  return Object.fromEntries(
    Object.entries(cents).map(([name, amount]: [string, number]) => [
      name,
      given[name as keyof Amounts] ?? Math.min((amount * factor) / 100, AMOUNT_MAX),
    ]),
  ) as Amounts;
}
