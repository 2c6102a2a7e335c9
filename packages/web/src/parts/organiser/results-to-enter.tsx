import { SPORT } from "@quorumbook/betting-core/internal";
import type { Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { notices, serverClock } from "../../client.ts";
import { formText } from "../../format/form-text.ts";
import { namedWinner } from "../../format/typed-facts.ts";
import { sportOf } from "../../format/play.ts";
import { formatTime } from "../../format/time.ts";
import { organiser } from "../../strings/organiser.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useSubmit } from "../controls/use-submit.ts";
import { Crest } from "../look/crest.tsx";
import { Panel } from "../staff/panel.tsx";
import { Trouble } from "../staff/trouble.tsx";
import { settle } from "./settle.ts";

const words = organiser.results;
const ROWS_MAX = 50;

/** Each match that has been played and lacks its result, the latest first. Two figures and one press settle it. */
export function ResultsToEnter({ matches, onChange }: { matches: readonly Fixture[]; onChange: () => void }) {
  const canHaveEnded = (match: Fixture): boolean =>
    Date.parse(match.startsAt) + SPORT[sportOf(match)].shortestMinutes * 60_000 <= serverClock.now.value;
  const played = matches.filter((match) => match.main && canHaveEnded(match));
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
  const { decidedBy, most } = SPORT[sportOf(match)].score;
  const { isBusy, trouble, onSubmit } = useSubmit(
    (form, key) => {
      if (decidedBy !== "score") return settle(match.id, namedWinner(formText(form, "winner")), key);
      const halfTime = goalsIn(form, "halfTime");
      return settle(
        match.id,
        { score: goalsIn(form, "score"), ...(halfTime.length > 0 && { halfTime }) },
        key,
      );
    },
    ({ fixture: { facts, lacking = [] } }) => {
      notices.show(
        "good",
        words.saved(
          match.name,
          facts?.score?.join("–") ?? words.ending(match.participants[(facts?.winner ?? 0) - 1]),
          lacking.length,
        ),
      );
      onChange();
    },
  );
  return (
    <form class="score-form" aria-label={match.name} onSubmit={onSubmit}>
      <small class="quiet">
        {match.competition}, {formatTime(match.startsAt)}
      </small>
      {decidedBy !== "score" && <Winner match={match} />}
      {decidedBy === "score" &&
        match.participants.map((team) => (
          <label key={team}>
            <Crest name={team} />
            <span class="cut">{team}</span>
            <input
              name="score"
              type="number"
              inputMode="numeric"
              min={0}
              max={most}
              required
              aria-label={words.goalsOf(team)}
            />
          </label>
        ))}
      {sportOf(match) === "football" && match.gameIds.length > 1 && match.state !== "halfTime" && (
        <HalfTime teams={match.participants} />
      )}
      <Trouble of={trouble} />
      <p class="spread">
        <a href={`/admin/matches/${match.id}`}>{words.other}</a>
        <BusyButton type="submit" class="button primary" isBusy={isBusy}>
          {words.save}
        </BusyButton>
      </p>
    </form>
  );
}

/** For a sport whose score does not tell who won. */
function Winner({ match }: { match: Fixture }) {
  return (
    <>
      <span class="cut">{match.name}</span>
      <select name="winner" required aria-label={words.winner}>
        <option value="">{words.choose}</option>
        {match.participants.map((team, side) => (
          <option key={team} value={side + 1}>
            {team}
          </option>
        ))}
        {SPORT[sportOf(match)].draws !== "never" && <option value="draw">{words.drawn}</option>}
      </select>
    </>
  );
}

/** Without it, bets on the halves are voided after some days. It takes both figures or none. */
function HalfTime({ teams }: { teams: readonly string[] }) {
  const [isBegun, setBegun] = useState(false);
  return (
    <p class="half-time">
      <span class="quiet">{words.halfTime}</span>
      {teams.map((team) => (
        <input
          key={team}
          name="halfTime"
          type="number"
          inputMode="numeric"
          min={0}
          max={999}
          required={isBegun}
          aria-label={words.halfTimeOf(team)}
          onInput={({ currentTarget: { form } }) =>
            setBegun(goalsIn(new FormData(form ?? undefined), "halfTime").length > 0)
          }
        />
      ))}
    </p>
  );
}

function goalsIn(form: FormData, name: string): number[] {
  return form
    .getAll(name)
    .filter((text) => text !== "")
    .map(Number);
}
