import type { RoundMatch } from "@quorumbook/client";
import { fixtures } from "../../page/client.ts";
import { withTaps } from "../../club/picks.ts";
import { lastStart } from "../../page/listing.ts";
import { outbox, tapsElsewhere } from "./outbox.ts";
import { Refused } from "./round-notes.tsx";
import { useSheet } from "./use-sheet.ts";

/** A round with the taps that are still on their way, and the note about one that was refused. */
export function useForm(asked: Parameters<typeof useSheet>[0]) {
  const refused = outbox.value.unsaved.value.filter(({ refusal }) => refusal);
  const { value: saved, problem } = useSheet(asked, tapsElsewhere.value + refused.length);
  if (!saved) return { problem };
  const taps = outbox.value.since(saved.index);
  const shown =
    (roundId = "") =>
    (match: RoundMatch): RoundMatch => {
      const fixture = fixtures.find(match.fixture.id) ?? match.fixture;
      return withTaps({ ...match, fixture }, taps, roundId, lastStart.value);
    };
  const { round, matches, moved, questions } = saved;
  const [tap] = refused;
  return {
    problem,
    sheet: {
      ...saved,
      matches: matches.map(shown(round?.id)),
      moved: moved.map(shown()),
      questions: questions.map(shown()),
    },
    refusal: tap && <Refused key={tap.key} tap={tap} saved={[...matches, ...moved, ...questions]} />,
  };
}
