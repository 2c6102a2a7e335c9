// The pricing of a new game: what it asks for, the defaults of the book, and whether the two together are allowed.

import { present } from "../base/present.ts";
import { invalid } from "../base/rejected.ts";
import type { RejectionOf } from "../base/rejections.ts";
import type { Pricing } from "../base/values.ts";
import { rulesOf } from "../house/rules.ts";
import { isArbitrage } from "../pricing/arbitrage.ts";
import { filledPricing } from "../pricing/filled-pricing.ts";
import { SINCE } from "../base/versions.ts";
import { implausibleOdds, refusesSureWins } from "../pricing/implausible-odds.ts";
import { fault } from "../pricing/parameters.ts";
import { ARBITRAGE_MESSAGE } from "../pricing/quoted.ts";
import { strategyNamed } from "../pricing/strategies.ts";
import type { PricingFault } from "../pricing/strategy.ts";
import { explainUnsafePricing, type UnsafePricing } from "../pricing/sure-win.ts";
import type { KernelState } from "../state.ts";
import type { GameForm } from "./market-kind.ts";

export function gamePricing(
  state: KernelState,
  { marginMax, ...others }: Partial<Pricing>,
  outcomes: number,
  form: GameForm,
): Pricing | PricingFault {
  const isQuoted = others.odds !== undefined;
  // A program may send the pricing of the rules as that of a game. Their `marginMax` is then left out.
  if (!isQuoted && marginMax !== undefined && marginMax !== rulesOf(state).pricing.marginMax)
    return fault("marginMax", "is for quoted games only; give a margin");
  const asked = { ...others, ...present("marginMax", isQuoted ? marginMax : undefined) };
  const filled = filledPricing(asked, rulesOf(state).pricing);
  const strategy = strategyNamed(filled.strategy);
  const pushBp = strategy.pool ? 0 : form.pushBp;
  const pricing = pushBp === 0 ? filled : { ...filled, pushBp: filled.pushBp ?? pushBp };
  const { places } = form;
  const wrong =
    mismatchOf(asked, pricing, form) ??
    strategy.fault(pricing, outcomes) ??
    quoteFault(state, pricing, places);
  if (wrong !== undefined || !state.counters.refuseUnsafePricing) return wrong ?? pricing;
  if (pricing.odds !== undefined) {
    return isArbitrage(pricing.odds, places) ? fault("odds", ARBITRAGE_MESSAGE) : pricing;
  }
  const unsafe = explainUnsafePricing(pricing, outcomes);
  return unsafe === undefined ? pricing : { path: "pricing", message: unsafeText(unsafe) };
}

function quoteFault(state: KernelState, { odds = [] }: Pricing, places: number): PricingFault | undefined {
  const wrong = implausibleFault(state, odds, places);
  return wrong && fault("odds", wrong.message);
}

/** A field that does not go with the strategy, or a strategy that does not go with the market. */
function mismatchOf(
  asked: Partial<Pricing>,
  { strategy }: Pricing,
  form: GameForm,
): PricingFault | undefined {
  if (strategy === "quoted") {
    // The view of a quoted game names the strategy and has zeros here. It may be sent back as it is.
    const unused = asked.strategy === undefined ? undefined : 0;
    const field = (["virtualStake", "commissionBp", "prior"] as const).find(
      (name) => (asked[name] ?? unused) !== unused,
    );
    return field === undefined ? undefined : fault(field, "must be left out where odds are given");
  }

  if (asked.odds !== undefined)
    return fault("strategy", `must be quoted or left out where odds are given, not ${strategy}`);
  if (form.places > 1) return fault("odds", "must be given for a game with more than one place");
  if (strategy !== "tote") return undefined;
  if (asked.pushBp !== undefined)
    return fault("pushBp", "must be left out in a pool, which has no cash-outs");
  return form.hasQuarterLine ? fault("strategy", "cannot be tote with a quarter line") : undefined;
}

/** Writes a text such as "allows bettors a sure win (margin above 1026): 5260 on opt1, then 4190 on opt2 win 806". */
function unsafeText({ marginMax, example }: UnsafePricing): string {
  const known = `allows bettors a sure win (margin above ${marginMax})`;
  if (example === undefined) return known;
  const legs = example.bets.map(({ outcome, staked, times }) => {
    return `${staked} on ${outcome}${times === 1 ? "" : ` in ${times} bets`}`;
  });
  return `${known}: ${legs.join(", then ")} win ${example.profit}`;
}

/** `odds` are those of the outcomes that were not withdrawn. */
export function implausibleFault(
  { rules, version }: KernelState,
  odds: readonly number[],
  places: number,
): RejectionOf<"invalid_request"> | undefined {
  if (rules?.refuseImplausibleOdds !== true) return undefined;
  const wrong = implausibleOdds(odds, places, version >= SINCE.noSureWins && refusesSureWins(rules));
  return wrong && invalid("odds", `have chances that ${wrong.text}`);
}
