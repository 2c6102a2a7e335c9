// A tie is decided over several matches: two legs by their goals together, or a series by the games won.

import type { Facts } from "../kernel/base/refusal-details.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { lastScore } from "./facts.ts";
import { asksWhoWon, isGradedByOrder } from "./market-kind.ts";
import { type Sport, SPORT } from "./sport.ts";

/** The place of a fixture in its tie. */
export interface Tie {
  /** The sender's own id: fixtures with the same `ref` belong to one tie. */
  readonly ref: string;
  /** The number of the leg or game, from 1. A fixture without it stands for the whole tie. */
  readonly leg?: number;
  /** A series has at most so many games. Without it, the tie has two legs. */
  readonly bestOf?: number;
}

/** A fixture of a tie, seen from another one. */
export interface TiePart {
  readonly leg: number | undefined;
  readonly facts: Facts | null;
  /** Its home side is the other one's away side. */
  readonly isSwapped: boolean;
}

/** The side that goes through. Otherwise the tie is still `open`, or it has been played but the facts name no winner. */
export type TieResult = 1 | 2 | "open" | "winnerUnknown";

const BEST_OF = [3, 5, 7, 9];
const REF = /^[\w.~:/-]{1,64}$/;

/** Why no fixture can have this place in a tie. */
export function tieFault({ ref, leg = 1, bestOf }: Tie): FieldFault | undefined {
  if (!REF.test(ref)) return { path: "tie.ref", message: "Must be 1 to 64 of A–Z a–z 0–9 . _ ~ : / -" };
  if (bestOf !== undefined && !BEST_OF.includes(bestOf))
    return { path: "tie.bestOf", message: `Must be one of ${BEST_OF.join(", ")}.` };
  if (leg >= 1 && leg <= (bestOf ?? 2)) return undefined;
  const message = bestOf === undefined ? "Must be 1 or 2. A series needs bestOf." : `Must be 1 to ${bestOf}.`;
  return { path: "tie.leg", message };
}

/** Whether a market asks who wins the tie. Outside football, the `winner` of a leg is that of the match. */
export function asksWhoQualifies(kind: MarketKind, { leg }: Tie, sport: Sport): boolean {
  return sport === "football" || leg === undefined ? asksWhoWon(kind) : isGradedByOrder(kind);
}

/** Whether the `winner` in the facts of this fixture is the side that goes through. */
export function namesQualifier(tie: Tie | undefined, sport: Sport): boolean {
  return sport === "football" && tie?.leg === 2 && tie.bestOf === undefined;
}

/** @param parts oldest first. A leg that is played again counts in place of the abandoned one. */
export function tieResult({ bestOf }: Tie, sport: Sport, parts: readonly TiePart[]): TieResult {
  const partOf = (leg: number | undefined) => parts.findLast((part) => part.leg === leg);
  const whole = partOf(undefined);
  const named = winnerOf(whole, sport);
  if (named !== undefined) return named;
  const played =
    bestOf === undefined ? afterLegs(partOf(1), partOf(2), sport) : afterGames(bestOf, partOf, sport);
  return played === "open" && whole?.facts?.state === "final" ? "winnerUnknown" : played;
}

/** The side that has more goals in both legs together, if both have a final score. */
export function leaderOnAggregate(
  first: TiePart | undefined,
  second: TiePart | undefined,
): 1 | 2 | undefined {
  const [one, other] = [leadOf(first), leadOf(second)];
  return one === undefined || other === undefined ? undefined : sideAhead(one + other);
}

/** The goals come first: a correction of the first leg may turn a tie whose second leg named a winner. */
function afterLegs(first: TiePart | undefined, second: TiePart | undefined, sport: Sport): TieResult {
  if (second === undefined || !hasEnded(second)) return "open";
  const named = sport === "football" ? ownSide(second, second.facts?.winner) : undefined;
  return (
    leaderOnAggregate(first, second) ??
    named ??
    (first === undefined || hasEnded(first) ? "winnerUnknown" : "open")
  );
}

function afterGames(bestOf: number, partOf: (leg: number) => TiePart | undefined, sport: Sport): TieResult {
  const winners = Array.from({ length: bestOf }, (_, game) => winnerOf(partOf(game + 1), sport));
  const hasWon = (side: 1 | 2): boolean => winners.filter((winner) => winner === side).length > bestOf / 2;
  return ([1, 2] as const).find(hasWon) ?? "open";
}

export function winnerOf(part: TiePart | undefined, sport: Sport): 1 | 2 | undefined {
  if (!part?.facts) return undefined;
  const { winner, order, sets } = part.facts;
  const first = order?.[0]?.length === 1 ? order[0][0] : undefined;
  // In tennis, the loser may have won more games, and in cricket made more runs.
  const { decidedBy } = SPORT[sport].score;
  const lead =
    decidedBy === "score" || (decidedBy === "sets" && sets !== undefined) ? leadOf(part) : undefined;
  return ownSide(part, winner ?? first) ?? sideAhead(lead ?? 0);
}

function leadOf(part: TiePart | undefined): number | undefined {
  const score = part?.facts?.state === "final" ? lastScore(part.facts) : undefined;
  return score && (score[0] - score[1]) * (part?.isSwapped === true ? -1 : 1);
}

/** Converts a side of that part to the same team's side in the fixture from which the tie is seen. */
function ownSide({ isSwapped }: TiePart, side: number | undefined): 1 | 2 | undefined {
  return side === undefined ? undefined : (side === 1) === isSwapped ? 2 : 1;
}

function sideAhead(lead: number): 1 | 2 | undefined {
  return lead === 0 ? undefined : lead > 0 ? 1 : 2;
}

function hasEnded({ facts }: TiePart): boolean {
  return facts?.state === "final" || facts?.state === "abandoned";
}
