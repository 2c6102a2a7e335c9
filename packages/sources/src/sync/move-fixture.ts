// A match that was imported without a competition moves to the one that a later file names. Its picks and bets stay with it.
import type { Commands } from "@quorumbook/client";
import { competitionKeyOf } from "@quorumbook/betting-core/internal";
import type { Match } from "../match.ts";
import type { Pair, Shelf } from "../pairing/pair-rows.ts";
import { NO_COMPETITION } from "../pairing/row.ts";
import { ask, type Fixture, refusalIn, wordsOf } from "./book.ts";
import type { OfferContext } from "./offer.ts";
import { refusal, type Remark } from "./preview.ts";

/** A round of the same name that is further away belongs to another season. */
const SAME_SEASON_MS = 180 * 86_400_000;

export interface Move {
  readonly fixture: Fixture;
  readonly competition: string;
  /** The round that the file names, or else the one that the match is given in its new competition. */
  readonly round: string | undefined;
}

export function moveOf(
  match: Match,
  { fixture, doubt }: Pair,
  { listing, spellingOf }: OfferContext,
): Move | undefined {
  if (fixture?.competition !== NO_COMPETITION || doubt !== undefined) return undefined;
  if (match.competition === undefined || listing.origin === "own") return undefined;
  const { competition } = spellingOf(match);
  return competitionKeyOf(competition).key === competitionKeyOf(NO_COMPETITION).key
    ? undefined
    : { fixture, competition, round: isOver(fixture) ? fixture.round : match.round };
}

/**
 * A match that is over keeps its round. If one of its teams has another match in a round of that name in the new
 * competition, the two rounds would become one, and the winner of the finished round could change.
 */
export function whyItStays({ fixture, competition }: Move, shelf: Shelf): Remark | undefined {
  const { round, participants, stage = "league" } = fixture;
  if (!isOver(fixture) || round === undefined || stage !== "league") return undefined;
  const isTaken = shelf.fixtures.some(
    (one) =>
      one.competition === competition &&
      one.round?.toLowerCase() === round.toLowerCase() &&
      Math.abs(Date.parse(one.startsAt) - Date.parse(fixture.startsAt)) < SAME_SEASON_MS &&
      one.participants.some((name) => participants.includes(name)),
  );
  const text = `it stays in ${fixture.competition}, because it is over and would join the ${round} that ${competition} has already`;
  return isTaken ? { code: "stays", text } : undefined;
}

function isOver({ state }: Fixture): boolean {
  return state === "final" || state === "abandoned";
}

/** @returns the book's refusal, if any @throws BookError if the book does not answer */
export async function sendMove(
  commands: Commands,
  { fixture, competition, round }: Move,
): Promise<Remark | undefined> {
  const request = {
    params: { id: fixture.id },
    body: { competition, reason: "An import has named its competition" },
  };
  const stays = (why: string): string => `it stays in ${fixture.competition}: ${why}`;
  try {
    // The round comes first, because a later import finds only the matches that have not moved.
    if (round !== undefined && round !== fixture.round && !isOver(fixture)) {
      const { ref, name, participants, startsAt } = await ask(() => commands.fixture(fixture.id));
      const inRound = { ref, name, competition: fixture.competition, participants, startsAt, round };
      const [item] = (await ask(() => commands.importFixtures([inRound]))).items;
      if (item?.result === "refused")
        return refusal(item.code, stays(wordsOf({ ...item, status: 400, facts: item })));
    }
    await ask((key) => commands.call("PATCH /api/fixtures/:id", request, key));
    return undefined;
  } catch (error) {
    const problem = refusalIn(error);
    return { ...refusal(problem.code, stays(wordsOf(problem))), problem };
  }
}
