import "../styles/organiser.css";
import type { Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { isOrganiser } from "../page/may.ts";
import { ClubRules } from "../parts/club/club-rules.tsx";
import { hasRounds, isRoundFirst } from "../page/has-rounds.ts";
import { DialogButton } from "../parts/controls/dialog-button.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { FileDialog } from "../parts/desk/file-dialog.tsx";
import { Icon } from "../parts/graphics/icon.tsx";
import { seasonsStarted } from "../parts/club/use-club-changes.ts";
import { ListPanel } from "../parts/list/needs-you.tsx";
import { useList } from "../parts/list/use-list.ts";
import { AddMatches } from "../parts/organiser/add-matches.tsx";
import { AdjustPoints } from "../parts/organiser/adjust-points.tsx";
import { ChooseCompetition } from "../parts/organiser/choose-competition.tsx";
import { ClubChat } from "../parts/organiser/club-chat.tsx";
import { ClubRound, Results } from "../parts/organiser/club-round.tsx";
import { CompetitionsPanel, FollowedCompetitions } from "../parts/organiser/followed-competitions.tsx";
import { isQuestion, readOpenFixtures } from "../parts/organiser/open-fixtures.ts";
import { Privacy } from "../parts/organiser/privacy.tsx";
import { DueQuestions, SeasonQuestions } from "../parts/organiser/season-questions.tsx";
import { SeasonTurn } from "../parts/organiser/season-turn.tsx";
import { SideBets } from "../parts/organiser/side-bets.tsx";
import { type Following, useCompetitions } from "../parts/organiser/use-competitions.ts";
import { Panel, Screen } from "../parts/staff/panel.tsx";
import { Pending } from "../parts/staff/trouble.tsx";
import { organiser } from "../strings/organiser.ts";
import { strings } from "../strings/staff.ts";

/** All that a club's organiser does during a season, on one screen that fits a phone. */
export function OrganiserPage() {
  const [changes, setChanges] = useState(0);
  const onChange = (): void => setChanges((count) => count + 1);
  const { value: open, problem } = useAnswer(readOpenFixtures, [changes]);
  const list = useList(`${changes} ${seasonsStarted.value}`);
  const matches = open?.filter((fixture) => !isQuestion(fixture)) ?? [];
  const questions = open?.filter(isQuestion) ?? [];
  const following = useCompetitions(changes, onChange);
  const round = { open: matches, changes, onChange };
  return (
    <Screen title={organiser.title}>
      <ListPanel list={list} onlyProblems />
      {isOrganiser() && hasRounds() && <SeasonTurn list={list} changes={changes} />}
      {open ? (
        <div class="stack organiser">
          {following.value && (
            <DueQuestions
              questions={questions}
              matches={matches}
              outlines={following.value.outlines}
              onChange={onChange}
            />
          )}
          {hasRounds() ? <ClubRound {...round} following={following} /> : <Results {...round} />}
          {!hasRounds() && <CompetitionsPanel following={following} />}
          <Settings matches={matches} questions={questions} following={following} onChange={onChange} />
        </div>
      ) : (
        <Pending problem={problem} />
      )}
    </Screen>
  );
}

function Settings(props: {
  matches: readonly Fixture[];
  questions: readonly Fixture[];
  following: Following;
  onChange: () => void;
}) {
  const { matches, questions, following, onChange } = props;
  const [isOpen, setOpen] = useState(location.hash === "#settings" || !isOrganiser());
  return (
    <details
      class="club-settings"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary class="card">
        <span>
          <b>{organiser.settings.title}</b> <small>{organiser.settings.hint}</small>
        </span>
        <Icon name={isOpen ? "up" : "down"} />
      </summary>
      {isOpen && (
        <div class="stack">
          {isOrganiser() && (
            <Panel title={organiser.matches.title}>
              {following.value?.followed.length === 0 && <FollowedCompetitions following={following} />}
              <div class="button-row">
                <ChooseCompetition following={following} />
                <AddMatches competition={matches[0]?.competition} onChange={onChange} />
                <DialogButton
                  text={strings.import.titles.results}
                  dialog={(close) => <FileDialog kind="results" onDone={onChange} onClose={close} />}
                />
                <a class="button small" href="/admin/teams">
                  {organiser.matches.teams}
                </a>
              </div>
            </Panel>
          )}
          {isRoundFirst.value && <AdjustPoints />}
          <SeasonQuestions
            questions={questions}
            matches={matches}
            outlines={following.value?.outlines ?? []}
            onChange={onChange}
          />
          <ClubChat />
          <ClubRules />
          {isOrganiser() && isRoundFirst.value && <SideBets />}
          {isOrganiser() && <Privacy />}
        </div>
      )}
    </details>
  );
}
