import "../styles/organiser.css";
import { SINCE } from "@quorumbook/betting-core/internal";
import type { Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { rules } from "../page/client.ts";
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
import { ClubChat } from "../parts/organiser/club-chat.tsx";
import { ClubRound, Results } from "../parts/organiser/club-round.tsx";
import { isQuestion, readOpenFixtures } from "../parts/organiser/open-fixtures.ts";
import { Privacy } from "../parts/organiser/privacy.tsx";
import { SeasonQuestions } from "../parts/organiser/season-questions.tsx";
import { SeasonTurn } from "../parts/organiser/season-turn.tsx";
import { SideBets } from "../parts/organiser/side-bets.tsx";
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
  const Round = hasRounds() ? ClubRound : Results;
  return (
    <Screen title={organiser.title}>
      <ListPanel list={list} onlyProblems />
      {isOrganiser() && hasRounds() && <SeasonTurn list={list} changes={changes} />}
      {open ? (
        <div class="stack organiser">
          <Round open={matches} changes={changes} onChange={onChange} />
          <Settings matches={matches} questions={open.filter(isQuestion)} onChange={onChange} />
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
  onChange: () => void;
}) {
  const { matches, questions, onChange } = props;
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
              <div class="button-row">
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
          {isRoundFirst.value && (rules.value?.version ?? 1) >= SINCE.adjustedPoints && <AdjustPoints />}
          <SeasonQuestions questions={questions} matches={matches} onChange={onChange} />
          <ClubChat />
          <ClubRules />
          {isOrganiser() && isRoundFirst.value && <SideBets />}
          {isOrganiser() && <Privacy />}
        </div>
      )}
    </details>
  );
}
