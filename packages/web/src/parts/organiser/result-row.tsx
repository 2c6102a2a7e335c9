import { SPORT } from "@quorumbook/betting-core/internal";
import type { Facts, Fixture } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { commands, serverClock } from "../../page/client.ts";
import { factsOf, fieldsOf, hasScore, mainScoreOf, typedOf } from "../../club/typed-result.ts";
import { addsTo, SCORES } from "../../input/typed-facts.ts";
import { factsText } from "../../matches/facts-text.ts";
import { withTeamNames } from "../../matches/one-name.ts";
import { quoted, resultOf } from "../../matches/result.ts";
import { decidesTie, sportOf } from "../../matches/play.ts";
import { liveDesk } from "../../strings/live-desk.ts";
import { organiser } from "../../strings/organiser.ts";
import { formatMoney } from "../../text/money.ts";
import { formatDay, formatTimeOfDay } from "../../text/time.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";
import { hasResult, hasStarted } from "../desk/match-state.tsx";
import { Crest } from "../graphics/crest.tsx";
import { awaitedResults } from "../staff/requests.ts";
import { EarlierRequests, Waiting } from "../staff/waiting.tsx";
import { Trouble } from "../staff/trouble.tsx";
import { usePreview } from "../staff/use-preview.ts";
import { MatchActions } from "./match-actions.tsx";
import { type FieldProps, RESULTS_FORM, ScorePair, WinnerChoice } from "./result-fields.tsx";
import { asFinal } from "./settle.ts";
import { type Draft, needsStart } from "./use-results.ts";

const words = organiser.results;
/** No match keeps one score and minute for so long. */
const LIVE_MS = 3 * 3_600_000;

/** A result that members or a feed propose. */
export interface Proposed {
  readonly facts: Facts;
  readonly text: ComponentChildren;
}

interface RowProps {
  readonly match: Fixture;
  readonly draft: Draft | undefined;
  readonly proposed: readonly Proposed[];
  readonly showsCompetition: boolean;
  readonly isBusy: boolean;
  readonly onDraft: (draft: Draft | undefined) => void;
  readonly onConfirm: (draft: Draft) => void;
  readonly onChange: () => void;
}

/** One match. While it has a typed result it has no buttons, so that Tab leads straight to the next score. */
export function ResultRow(props: RowProps) {
  const { match, draft, isBusy, onDraft } = props;
  const typed = draft?.typed ?? typedOf(match.facts);
  const field: FieldProps = {
    match,
    typed,
    isLocked: isBusy,
    onType: (change) => onDraft({ match, typed: { ...typed, ...change } }),
  };
  const start = Date.parse(match.startsAt);
  const takesResult = hasStarted(match) || hasResult(match) || needsStart(match);
  // Boxes among the others would catch the score of the next match.
  const [isAsked, setAsked] = useState(false);
  const isEditable = takesResult && (match.state !== "postponed" || isAsked || draft !== undefined);
  const main = mainScoreOf(match);
  const [home, away] = withTeamNames(match).participants.map((team) => (
    <span key={team} class="result-team">
      <Crest name={team} />
      <span>{team}</span>
    </span>
  ));
  return (
    <li
      class="result-row"
      aria-label={match.name}
      data-state={draft?.trouble ? "failed" : draft ? "typed" : match.state}
    >
      <div class="result-start">
        <time dateTime={match.startsAt}>
          {formatDay(start)} <b>{formatTimeOfDay(start)}</b>
        </time>
        {props.showsCompetition && <span class="cut">{match.competition}</span>}
        <State match={match} />
      </div>
      <div class="result-match">
        {home}
        {isEditable && main ? <ScorePair name={main} {...field} /> : <span class="score-pair later">–</span>}
        {away}
      </div>
      <div class="result-more">
        {isEditable && <FurtherFields {...field} isTyped={draft !== undefined} />}
        {draft ? <DraftNotes match={match} draft={draft} /> : <Notes {...props} />}
      </div>
      <div class="result-actions">
        {draft ? (
          <span class="badge warn">{words.unsaved}</span>
        ) : (
          <MatchActions
            match={match}
            onChange={props.onChange}
            onEnterResult={takesResult && !isEditable ? () => setAsked(true) : undefined}
          />
        )}
      </div>
    </li>
  );
}

function State({ match: { state, live, liveOutOfDate } }: { match: Fixture }) {
  if (state === "postponed" || state === "abandoned") return <span class="badge">{words.states[state]}</span>;
  if (!live || state === "final") return null;
  const isOld = liveOutOfDate === true || serverClock.now.value - Date.parse(live.at) > LIVE_MS;
  const say = live.phase === "ended" ? words.ended : isOld ? words.lastReported : words.live;
  return <span class="badge">{say(live.score.join("–"))}</span>;
}

function FurtherFields({ isTyped, ...field }: FieldProps & { isTyped: boolean }) {
  const { match, typed, onType } = field;
  const fields = fieldsOf(match, typed, !isPointsOnly.value);
  const showsScores = isTyped || match.voidsAt !== undefined;
  // An imported result need not name the side that its score has sent through.
  const implied = isTyped ? "" : String(match.knockOut?.through ?? "");
  const scores = SCORES.filter((name) => name !== mainScoreOf(match) && showsScores && fields.includes(name));
  return (
    <div class="result-fields">
      {fields.includes("sets") && !hasResult(match) && <span>{words.inSets}</span>}
      {scores.map((name) => (
        <span key={name}>
          {words.fields[name]} <ScorePair name={name} {...field} />
        </span>
      ))}
      {fields.includes("winner") && (isTyped || hasResult(match) || !hasScore(match)) && (
        <WinnerChoice {...field} typed={{ ...typed, winner: typed.winner || implied }} />
      )}
      {isTyped && needsStart(match) && (
        <label>
          {liveDesk.realStart.time}
          <input
            form={RESULTS_FORM}
            type="datetime-local"
            readOnly={field.isLocked}
            value={typed.startsAt}
            onInput={({ currentTarget }) => onType({ startsAt: currentTarget.value })}
          />
        </label>
      )}
    </div>
  );
}

function Notes({ match, proposed, isBusy, onConfirm }: RowProps) {
  const isDoubted = match.lacking?.some(({ unconfirmed }) => unconfirmed) === true;
  const result = resultOf(match);
  const isOpen = !hasResult(match) && !awaitedResults.value.includes(match.id);
  return (
    <>
      {result.score && result.rest.length > 0 && <p class="quiet">{result.text}</p>}
      <Waiting about={`fixtures/${match.id}`} />
      {isOpen &&
        proposed.map(({ facts, text }) => (
          <p key={JSON.stringify(facts)} class="result-proposal">
            {text}
            <button
              type="button"
              class="button small"
              disabled={isBusy}
              onClick={() => onConfirm({ match, typed: typedOf(facts), facts })}
            >
              {words.confirm}
            </button>
          </p>
        ))}
      {match.voidsAt && (isDoubted || !isPointsOnly.value) && (
        <p class="quiet">
          {isDoubted ? words.doubted : words.lacking(formatDay(Date.parse(match.voidsAt)))}{" "}
          <a href={`/admin/matches/${match.id}`}>{organiser.desk}</a>.
        </p>
      )}
    </>
  );
}

function DraftNotes({ match, draft }: { match: Fixture; draft: Draft }) {
  const facts = draft.facts ?? factsOf(match, draft.typed, !isPointsOnly.value);
  const { shortestMinutes, score } = SPORT[sportOf(match)];
  const isEarly =
    match.facts === undefined &&
    match.live?.phase !== "ended" &&
    serverClock.now.value < Date.parse(match.startsAt) + shortestMinutes * 60_000;
  return (
    <>
      {hasScore(match) && decidesTie(match) && !score.withOvertime && (
        <p class="quiet">{words.regularTime}</p>
      )}
      {isEarly && <p class="note warn">{words.early}</p>}
      {typeof facts !== "string" && match.facts && hasResult(match) && (
        <Correction match={match} before={match.facts} facts={facts} />
      )}
      <EarlierRequests about={`fixtures/${match.id}`} />
      <Trouble of={draft.trouble ?? null} />
    </>
  );
}

/** Says what Save would change about a recorded result. */
function Correction({ match, before, facts }: { match: Fixture; before: Facts; facts: Facts }) {
  const { value: preview } = usePreview(
    JSON.stringify([before, facts]),
    isPointsOnly.value
      ? null
      : () => commands.previewFacts(match.id, asFinal(facts), { multiples: "optional" }),
  );
  if (addsTo(before, facts)) return null;
  const old = before.state === "final" ? factsText(match, before) : words.states.abandoned;
  return (
    <p class="note warn" role="status">
      {words.corrects(quoted(old), quoted(factsText(match, facts)))}{" "}
      {isPointsOnly.value
        ? words.pointsFollow
        : preview && words.betsFollow(formatMoney(preview.paid), formatMoney(preview.takenBack ?? 0))}
    </p>
  );
}
