// The terms of a new game, as an admin types them.
import { DEFAULT_PRICING, explainUnsafePricing, minorUnits, type Pricing } from "@quorumbook/betting-core";
import type { GameTerms, NewGame, Rules, Strategy } from "@quorumbook/client";
import { formText } from "./form-text.ts";
import { oddsToUnits } from "../text/odds.ts";
import { sureWinText } from "../trading/sure-win.ts";
import { parseMoneyOrZero, parsePercent } from "./typed-figures.ts";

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
    const total = prior.reduce((sum, chance) => sum + chance, 0);
    if (prior.length !== chances.length || prior.length !== outcomes || total !== 10_000) return "prior";
    terms.prior = prior;
  }
  return terms;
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
