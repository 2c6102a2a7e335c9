// A match that moves into a finished round of another competition would join it, and could change its winner.
import type { Fixture } from "@quorumbook/client";

type Match = Pick<Fixture, "id" | "participants" | "round" | "stage">;

/** The round that a match gets when it moves along with the chosen one, for which the organiser has named `round`. */
export function roundAfterMove(match: Match, chosen: Match, round: string | undefined): string | undefined {
  return match.round === chosen.round ? round : match.round;
}

/**
 * Finds the first match with a team that has already played in its new round. The legs of a tie do share their round.
 *
 * @param moving the chosen match, and then those that move along with it
 * @param played the finished matches of the new competition
 */
export function firstInPlayedRound(
  moving: readonly [Match, ...Match[]],
  named: string | undefined,
  played: readonly Match[],
): { readonly match: Match; readonly team: string; readonly round: string } | undefined {
  for (const match of moving) {
    const round = roundAfterMove(match, moving[0], named);
    if (round === undefined || (match.stage ?? "league") !== "league") continue;
    const team = played
      .filter((one) => one.id !== match.id && one.round?.toLowerCase() === round.toLowerCase())
      .flatMap(({ participants }) => participants)
      .find((name) => match.participants.includes(name));
    if (team !== undefined) return { match, team, round };
  }
  return undefined;
}
