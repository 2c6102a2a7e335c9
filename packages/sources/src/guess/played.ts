// The results of a listing, as ratings count them.
import { competitionKeyOf, SPORT, teamKeyOf } from "@quorumbook/betting-core/internal";
import type { Listing, Match, Sport } from "../match.ts";
import { NO_COMPETITION } from "../pairing/row.ts";
import { isBlank } from "../sports/in-sport.ts";
import type { Played } from "./elo.ts";

export function sportOfMatch({ sport }: Match): Sport {
  return sport ?? "football";
}

export function titleOf(match: Match, listing: Listing): string {
  return match.competition ?? listing.competition ?? NO_COMPETITION;
}

/** The women of a club, and each of its ages, have their own key. */
export function sideKeysOf(match: Match, listing: Listing): string[] {
  return match.participants
    .map((name) => teamKeyOf(name, titleOf(match, listing)))
    .map(({ group, key }) => `${group}/${key}`);
}

/** Oldest first. */
export function playedIn(listing: Listing, sport: Sport): (Played & { readonly match: Match })[] {
  const played = listing.matches.flatMap((match) => {
    const { start, result, participants, isNeutral = false, hasUnknownSide = false } = match;
    if (start === undefined || result?.state !== "final" || participants.length !== 2) return [];
    const score = result.sets ?? result.scoreAfterOvertime ?? result.score;
    const isCounted = score !== undefined && SPORT[sport].score.decidedBy !== "winner";
    const byScore = isCounted ? (Math.sign(score[0] - score[1]) + 1) / 2 : undefined;
    const byWinner = result.isDrawn === true ? 0.5 : result.winner && 2 - result.winner;
    // Where draws are usual, a shoot-out follows one.
    const share = SPORT[sport].draws === "usual" ? (byScore ?? byWinner) : (byWinner ?? byScore);
    if (share === undefined || hasUnknownSide || isBlank(result, sport) || sportOfMatch(match) !== sport)
      return [];
    const competition = competitionKeyOf(titleOf(match, listing)).key;
    return { match, at: start.at, sides: sideKeysOf(match, listing), competition, share, score, isNeutral };
  });
  return played.sort((one, other) => one.at - other.at);
}
