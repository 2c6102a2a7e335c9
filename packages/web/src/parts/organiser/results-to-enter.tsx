import { SPORT } from "@quorumbook/betting-core/internal";
import type { Fixture } from "@quorumbook/client";
import { serverClock } from "../../client.ts";
import { sportOf } from "../../matches/play.ts";
import { isOrganiser } from "../../may.ts";
import { organiser } from "../../strings/organiser.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useSubmit } from "../controls/use-submit.ts";
import { factsIn, ScoreFields } from "../overdue/score-fields.tsx";
import { Panel } from "../staff/panel.tsx";
import { Trouble } from "../staff/trouble.tsx";
import { announceSaved, settle } from "./settle.ts";

const words = organiser.results;
const ROWS_MAX = 50;

/** Each match that has been played and lacks its result, the latest first. Two figures and one press settle it. */
export function ResultsToEnter({ matches, onChange }: { matches: readonly Fixture[]; onChange: () => void }) {
  const canHaveEnded = (match: Fixture): boolean =>
    Date.parse(match.startsAt) + SPORT[sportOf(match)].shortestMinutes * 60_000 <= serverClock.now.value;
  const played = matches.filter(canHaveEnded);
  return (
    <Panel title={words.title} testId="results-to-enter">
      <p class="quiet">{played.length === 0 ? words.none : words.hint}</p>
      {played
        .slice(-ROWS_MAX)
        .toReversed()
        .map((match) => (
          <ScoreForm key={match.id} match={match} onChange={onChange} />
        ))}
    </Panel>
  );
}

function ScoreForm({ match, onChange }: { match: Fixture; onChange: () => void }) {
  const { isBusy, trouble, onSubmit } = useSubmit(
    (form, key) => settle(match.id, factsIn(form), key),
    (recorded) => {
      announceSaved(recorded);
      onChange();
    },
  );
  return (
    <form class="score-form" aria-label={match.name} onSubmit={onSubmit}>
      <ScoreFields match={match} />
      <Trouble of={trouble} />
      <p class="spread">
        <a href={`${isOrganiser() ? "" : "/admin"}/matches/${match.id}`}>{words.other}</a>
        <BusyButton type="submit" class="button primary" isBusy={isBusy}>
          {words.save}
        </BusyButton>
      </p>
    </form>
  );
}
