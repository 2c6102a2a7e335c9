// A match that was imported without a competition moves to the one that a later file names. Its picks and bets stay with it.
import type { Commands } from "@quorumbook/client";
import { competitionKeyOf } from "@quorumbook/betting-core/internal";
import type { Match } from "../match.ts";
import type { Pair } from "../pairing/pair-rows.ts";
import { NO_COMPETITION } from "../pairing/row.ts";
import { ask, type Fixture, refusalIn, wordsOf } from "./book.ts";
import type { OfferContext } from "./offer.ts";
import { refusal, type Remark } from "./preview.ts";

export interface Move {
  readonly fixture: Fixture;
  readonly competition: string;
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
    : { fixture, competition };
}

/** @returns the book's refusal, if any @throws BookError if the book does not answer */
export async function sendMove(
  commands: Commands,
  { fixture, competition }: Move,
): Promise<Remark | undefined> {
  const request = {
    params: { id: fixture.id },
    body: { competition, reason: "An import has named its competition" },
  };
  try {
    await ask((key) => commands.call("PATCH /api/fixtures/:id", request, key));
    return undefined;
  } catch (error) {
    const problem = refusalIn(error);
    return { ...refusal(problem.code, `it stays in ${fixture.competition}: ${wordsOf(problem)}`), problem };
  }
}
