// The terms of a new game, as an admin types them.
import { DEFAULT_PRICING, explainUnsafePricing, minorUnits, type Pricing } from "@quorumbook/betting-core";
import type { GameTerms, NewGame, Rules, Strategy } from "@quorumbook/client";
import { formText } from "./form-text.ts";
import { oddsToUnits } from "../text/odds.ts";
import { sureWinText } from "../trading/sure-win.ts";
import { parseMoneyOrZero, parsePercent } from "./typed-figures.ts";

const WHOLE_BP = 10_000;

export type Terms = NonNullable<NewGame["pricing"]>;

/** Why the input is invalid. */
export type TermsFault = "figure" | "prior";

/** The terms as filled in; empty fields leave the servers' defaults. */
export function readTerms(
  form: FormData,
  outcomes: number,
  defaults: Rules["pricing"] = DEFAULT_PRICING,
): Terms | TermsFault {
  const text = (name: string): string => formText(form, name).trim();
  const terms: { -readonly [Field in keyof Terms]: Terms[Field] } = {};
  if (text("strategy") !== defaults.strategy) terms.strategy = text("strategy") as Strategy;
  for (const name of ["virtualStake", "margin", "stakeMin"] as const) {
    if (text(name) === "") continue;
    const amount = parseMoneyOrZero(text(name));
    if (amount === null) return "figure";
    terms[name] = amount;
  }
  if (text("commission") !== "") {
    const basisPoints = parsePercent(text("commission"));
    if (basisPoints === null) return "figure";
    terms.commissionBp = basisPoints;
  }
  if (text("prior") !== "") {
    // A comma is a decimal one in "33,5 66,5", and separates the chances in "50,50".
    const list = text("prior").replaceAll("%", "").trim();
    const spaced = list.split(/,?[\s;/]+/);
    const chances = (spaced.length === outcomes ? spaced : list.split(/[\s,;/]+/)).map(parsePercent);
    const prior = chances.filter((chance) => chance !== null);
    const whole = prior.length === chances.length && prior.length === outcomes && roundedToWhole(prior);
    if (!whole) return "prior";
    terms.prior = whole;
  }
  return terms;
}

/** Thirds never add up as they are typed. Spreads what rounding can explain, and returns undefined if more is amiss. */
function roundedToWhole(chances: readonly number[]): number[] | undefined {
  const total = chances.reduce((sum, chance) => sum + chance, 0);
  // Whole percents count as rounded only if they are all equal.
  const units =
    new Set(chances).size === 1 ? [100, 10] : chances.some((chance) => chance % 100 !== 0) ? [10] : [];
  const lastPlace = units.find((unit) => chances.every((chance) => chance % unit === 0)) ?? 1;
  if (Math.abs(WHOLE_BP - total) >= lastPlace * chances.length) return undefined;
  const scaled = chances.map((chance) => Math.floor((chance * WHOLE_BP) / total));
  const left = scaled.reduce((rest, chance) => rest - chance, WHOLE_BP);
  return scaled.map((chance, at) => chance + Number(at < left));
}

/** The terms of a game as the book's own formulas take them. */
export function asPricing({
  virtualStake,
  margin,
  marginMax,
  odds,
  stakeMin,
  ...others
}: GameTerms): Pricing {
  return {
    ...others,
    virtualStake: minorUnits(virtualStake),
    margin: minorUnits(margin),
    ...(marginMax !== undefined && { marginMax: minorUnits(marginMax) }),
    ...(odds && { odds: odds.map((price) => oddsToUnits(price ?? 0)) }),
    ...(stakeMin !== undefined && { stakeMin: minorUnits(stakeMin) }),
  };
}

/** How bettors would win for sure under these terms, in words; empty if no such way is known. */
export function sureWinUnder(
  terms: Terms,
  labels: readonly string[],
  defaults: Rules["pricing"] = DEFAULT_PRICING,
): string {
  const unsafe = explainUnsafePricing(asPricing({ ...defaults, ...terms }), labels.length);
  return unsafe === undefined ? "" : sureWinText(unsafe, labels);
}
