// What the final scores of a sport rule out. A line or a score outside them is usually in the wrong unit, such as the points
// of a volleyball match where the book counts sets.

import type { Facts, Score } from "../kernel/base/refusal-details.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { asksWhoWon, lineOf, QUARTERS } from "./market-kind.ts";
import { marketNamed } from "./market-types.ts";
import type { Finals } from "./sport-declaration.ts";
import { type Sport, SPORT } from "./sport.ts";

/** Why the sport cannot have this market: one of its outcomes loses at no final score. */
export function oneSidedFault(kind: MarketKind, sport: Sport): FieldFault | undefined {
  const finals = finalsOf(kind, sport);
  const market = marketNamed(kind.type);
  if (finals.higher === "any" || market?.gradedBy !== "score") return undefined;
  const [least, most] = finals.higher;
  const line = lineOf(kind) / QUARTERS;
  // Grades change one way with the total and with the lead, so the scores at the edges show them all.
  const edges = [0, least, most - 1, most];
  const endings = edges
    .flatMap((home) => edges.map((away): Score => [home, away]))
    .filter((score) => isAmong(finals, score))
    .map((score) => market.grade(score, line, undefined) ?? []);
  const safe = market
    .outcomes(["Home", "Away"], line)
    .find((_, at) => !endings.some((grades) => grades[at] === "lost" || grades[at] === "halfLost"));
  if (safe === undefined) return undefined;
  const counts = kind.period === "sets" ? "sets" : SPORT[sport].score.counts;
  return {
    path: market.lines === "none" ? "type" : "line",
    message: `"${safe}" cannot lose: in ${sport} this market counts ${counts}, and the side with more has ${least} to ${most}.`,
  };
}

/** The field of final facts that would grade the market, if the sport cannot end so and nobody has confirmed it. */
export function fieldInDoubt(kind: MarketKind, facts: Facts, sport: Sport): "score" | "sets" | undefined {
  const { score, scoreAfterOvertime = score, sets, winner, order } = facts;
  const isNamed = asksWhoWon(kind) && (winner ?? order) !== undefined;
  if (facts.confirmed === true || isNamed || kind.period === "firstHalf") return undefined;
  const graded: MarketKind = asksWhoWon(kind) ? { ...kind, period: sets ? "sets" : "withOvertime" } : kind;
  const { period } = graded;
  const counted = period === "sets" ? sets : period === "withOvertime" ? scoreAfterOvertime : score;
  if (counted === undefined || isAmong(finalsOf(graded, sport), counted)) return undefined;
  return period === "sets" ? "sets" : "score";
}

function finalsOf({ period }: MarketKind, sport: Sport): Finals {
  const { finals, score } = SPORT[sport];
  const { higher } = finals.score;
  if (period === "sets") return finals.sets;
  if (period === "firstHalf") return { higher: higher === "any" ? higher : [0, higher[1]], canBeLevel: true };
  return period === undefined && score.withOvertime ? { higher, canBeLevel: true } : finals.score;
}

function isAmong({ higher, canBeLevel }: Finals, [home, away]: Score): boolean {
  const top = Math.max(home, away);
  return (canBeLevel || home !== away) && (higher === "any" || (top >= higher[0] && top <= higher[1]));
}
