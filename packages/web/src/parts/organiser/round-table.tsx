import type { Fixture, PointsRound, RoundSheet } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { router } from "../../page/routing.ts";
import { inbox } from "../../strings/inbox.ts";
import { organiser } from "../../strings/organiser.ts";
import { roundName } from "../club/club-parts.tsx";
import { BusyButton } from "../controls/busy-button.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { hasResult, hasStarted } from "../desk/match-state.tsx";
import { Icon } from "../graphics/icon.tsx";
import { useNeedsApproval } from "../staff/requests.ts";
import { isQuestion } from "./open-fixtures.ts";
import { RESULTS_FORM } from "./result-fields.tsx";
import { type Proposed, ResultRow } from "./result-row.tsx";
import { current, needsStart, useResults } from "./use-results.ts";

const words = organiser.results;
const OTHERS_MAX = 50;

interface TableProps {
  /** A book without a leaderboard has no rounds. */
  readonly sheet: RoundSheet | undefined;
  /** The matches that need the organiser, in whichever round. */
  readonly waiting: readonly Fixture[];
  readonly proposedFor: (match: Fixture) => readonly Proposed[];
  readonly onChange: () => void;
}

/** A round's matches, and those of other rounds that still need something. One Save records all that is typed. */
export function RoundTable({ sheet, waiting, proposedFor, onChange }: TableProps) {
  const round = sheet?.round;
  // A saved row of another round stays in sight, so that a slip of the finger can be seen and corrected.
  const [saved, setSaved] = useState<readonly Fixture[]>([]);
  useEffect(() => setSaved([]), [round?.id]);
  const { drafts, isBusy, put, save } = useResults((matches) => {
    setSaved((before) => [...before, ...matches]);
    onChange();
  });
  const needsApproval = useNeedsApproval("POST /api/fixtures/:id/facts");

  const own = inOrder((sheet?.matches ?? []).map(({ fixture }) => fixture).filter((one) => !isQuestion(one)));
  const isElsewhere = ({ id }: Fixture): boolean => !own.some((match) => match.id === id);
  const typed = [...drafts.values()];
  const elsewhere = waiting.filter(isElsewhere);
  const others = inOrder(
    [...elsewhere.slice(-OTHERS_MAX), ...saved, ...typed.map(({ match }) => match)].filter(isElsewhere),
  );
  const unshown = inOrder(elsewhere).filter(({ id }) => !others.some((match) => match.id === id)).length;
  const competitions = new Set([...own, ...others].map(({ competition }) => competition));
  const rows = (matches: readonly Fixture[], label: string) => (
    <ul aria-label={label}>
      {matches.map((match) => (
        <ResultRow
          key={match.id}
          match={match}
          draft={drafts.get(match.id)}
          proposed={proposedFor(match)}
          showsCompetition={match.competition !== round?.competition && competitions.size > 1}
          isBusy={isBusy}
          onDraft={(draft) => put(match.id, draft)}
          onConfirm={(draft) => void save([draft])}
          onChange={onChange}
        />
      ))}
    </ul>
  );
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    void save(typed);
  };
  const failed = typed.filter(({ trouble }) => trouble !== undefined).length;
  const corrections = typed.filter(({ match }) => hasResult(current(match))).length;
  const hasBegun = [...own, ...others].some((match) => hasStarted(match) || needsStart(match));
  if (!round && others.length === 0) return null;
  return (
    <section class="card round-table" data-testid="round-table">
      {sheet && round && <Head sheet={sheet} round={round} matches={own} />}
      {round && rows(own, roundName(round))}
      {others.length > 0 && <h2 class="round-others">{round ? words.others : words.title}</h2>}
      {others.length > 0 && rows(others, words.others)}
      {unshown > 0 && <p class="round-others">{words.moreOthers(unshown)}</p>}
      <form id={RESULTS_FORM} class={typed.length > 0 ? "round-save typed" : "round-save"} onSubmit={submit}>
        <p class={failed > 0 ? "trouble" : "quiet"} role="status">
          {failed > 0
            ? words.failed(failed)
            : typed.length > 0
              ? words.typed(typed.length - corrections, corrections)
              : words.hints[hasBegun ? "begun" : "coming"]}
        </p>
        {(hasBegun || typed.length > 0) && (
          <BusyButton type="submit" class="button primary" isBusy={isBusy || typed.length === 0}>
            {needsApproval ? inbox.requestApproval : words.save}
          </BusyButton>
        )}
        {typed.length > 0 && !isBusy && (
          <button type="button" class="link" onClick={() => drafts.forEach((_, id) => put(id, undefined))}>
            {words.discard}
          </button>
        )}
      </form>
    </section>
  );
}

/** Each match once, as the page knows it now, the earliest first. */
function inOrder(matches: readonly Fixture[]): Fixture[] {
  return [...new Map(matches.map((match) => [match.id, current(match)])).values()].sort(
    (one, other) => one.startsAt.localeCompare(other.startsAt) || one.id - other.id,
  );
}

function Head({
  sheet,
  round,
  matches,
}: {
  sheet: RoundSheet;
  round: PointsRound;
  matches: readonly Fixture[];
}) {
  const { season, previous, next } = sheet;
  const { value } = useAnswer(
    () => commands.call("GET /api/rounds", { query: { season } }),
    [season, previous?.id, round.id, next?.id],
  );
  const rounds = value?.items.some(({ id }) => id === round.id) ? value.items : [round];
  const hasSeveral = new Set(rounds.map(({ competition }) => competition)).size > 1;
  const played = matches.filter(({ state }) => state !== "postponed" && state !== "abandoned");
  return (
    <div class="round-table-head">
      <h2 class="visually-hidden">{roundName(round)}</h2>
      <Turn to={previous} icon="left" label={words.earlier} />
      <select
        aria-label={words.round}
        value={round.id}
        onChange={({ currentTarget }) => router.go(roundPath(currentTarget.value))}
      >
        {rounds.map((each) => (
          <option key={each.id} value={each.id}>
            {[hasSeveral && each.competition, roundName(each)].filter(Boolean).join(" · ")}
          </option>
        ))}
      </select>
      <Turn to={next} icon="right" label={words.later} />
      <p>{words.progress(played.filter(hasResult).length, played.length)}</p>
    </div>
  );
}

function Turn({ to, icon, label }: { to: PointsRound | null; icon: "left" | "right"; label: string }) {
  return to ? (
    <a class="icon-button" href={roundPath(to.id)} aria-label={label}>
      <Icon name={icon} />
    </a>
  ) : (
    <span class="icon-button">
      <Icon name={icon} />
    </span>
  );
}

function roundPath(id: string): string {
  return `/admin/club?round=${id}`;
}
