import "../../styles/score-form.css";
import type { Fixture } from "@quorumbook/client";
import { offer } from "../../page/client.ts";
import { sidesOf } from "../../matches/play.ts";
import { organiser } from "../../strings/organiser.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";
import { AnswerButton } from "./season-questions.tsx";

/** On a match's own page, leads the organiser to its row. A season question has none, so it is answered here. */
export function OrganiserMatchLink({ match }: { match: Fixture }) {
  if (!sidesOf(match) && !isPointsOnly.value) return null;
  return (
    <div class="button-row match-tools" lang="en">
      {sidesOf(match) ? (
        <a class="button small" href={`/admin/club?match=${match.id}`}>
          {organiser.matches.edit}
        </a>
      ) : (
        <AnswerButton question={match} onChange={() => void offer.readFixture(match.id)} />
      )}
    </div>
  );
}
