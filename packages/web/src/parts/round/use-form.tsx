import type { RoundMatch } from "@quorumbook/client";
import { fixtures } from "../../page/client.ts";
import { withTaps } from "../../club/picks.ts";
import { lastStart } from "../../page/listing.ts";
import { jokerText } from "../../club/taps.ts";
import { otherEnds, shownJokers, tapsSince } from "./outbox.ts";
import { useSheet } from "./use-sheet.ts";

/** A round with the taps that are still on their way. */
export function useForm(asked: Parameters<typeof useSheet>[0]) {
  const { value: saved, problem } = useSheet(asked, otherEnds.value);
  if (!saved) return { problem };
  const taps = tapsSince(saved.index);
  const shown =
    (roundId = "") =>
    (match: RoundMatch): RoundMatch => {
      const fixture = fixtures.find(match.fixture.id) ?? match.fixture;
      return withTaps({ ...match, fixture }, taps, roundId, lastStart.value);
    };
  const { round, matches, moved, questions } = saved;
  const sheet = {
    ...saved,
    matches: matches.map(shown(round?.id)),
    moved: moved.map(shown()),
    questions: questions.map(shown()),
  };
  if (round) shownJokers.set(round.id, jokerText(sheet));
  return { problem, sheet };
}
