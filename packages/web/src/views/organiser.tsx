import "../styles/organiser.css";
import { SINCE } from "@quorumbook/betting-core/internal";
import { rules } from "../client.ts";
import { isOrganiser } from "../may.ts";
import { ClubRules } from "../parts/club/club-rules.tsx";
import { DialogButton } from "../parts/controls/dialog-button.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { AddMatchDialog } from "../parts/desk/add-match.tsx";
import { FileDialog } from "../parts/desk/file-dialog.tsx";
import { isRoundFirst } from "../parts/club/has-rounds.ts";
import { AdjustPoints } from "../parts/organiser/adjust-points.tsx";
import { SideBets } from "../parts/organiser/side-bets.tsx";
import { ClubChat } from "../parts/organiser/club-chat.tsx";
import { isQuestion, readOpenFixtures } from "../parts/organiser/open-fixtures.ts";
import { ResultsToEnter } from "../parts/organiser/results-to-enter.tsx";
import { SeasonQuestions } from "../parts/organiser/season-questions.tsx";
import { FeedProposal } from "../parts/live-desk/feed-proposal.tsx";
import { NeedsYou } from "../parts/list/needs-you.tsx";
import { Privacy } from "../parts/organiser/privacy.tsx";
import { ResultsToConfirm } from "../parts/organiser/results-to-confirm.tsx";
import { useSourceProposals } from "../parts/organiser/use-source-proposals.ts";
import { useOverdue } from "../parts/overdue/proposals.tsx";
import { Panel, Screen } from "../parts/staff/panel.tsx";
import { Pending } from "../parts/staff/trouble.tsx";
import { organiser } from "../strings/organiser.ts";
import { strings } from "../strings/staff.ts";

/** All that a club's organiser does during a season, on one screen that fits a phone. */
export function OrganiserPage() {
  const { value: open, problem, reload: reloadOpen } = useAnswer(readOpenFixtures, []);
  const overdue = useOverdue();
  const ofSource = useSourceProposals();
  const reload = (): void => {
    reloadOpen();
    overdue.reload();
    ofSource.reload();
  };
  const matches = open?.filter((fixture) => !isQuestion(fixture)) ?? [];
  return (
    <Screen title={organiser.title}>
      <NeedsYou onlyProblems />
      {open ? (
        <div class="stack organiser">
          <ResultsToConfirm items={overdue.items} onChange={reload} />
          {ofSource.items.length > 0 && (
            <Panel title={organiser.source.title}>
              {ofSource.items.map(({ feed, proposal }) => (
                <FeedProposal
                  key={`${feed} ${proposal.kind} ${proposal.fixtureId}`}
                  feed={feed}
                  proposal={proposal}
                  onDone={reload}
                />
              ))}
            </Panel>
          )}
          <ResultsToEnter matches={matches} onChange={reload} />
          {isOrganiser() && <Matches competition={matches[0]?.competition} onChange={reload} />}
          {isRoundFirst.value && (rules.value?.version ?? 1) >= SINCE.adjustedPoints && <AdjustPoints />}
          <SeasonQuestions questions={open.filter(isQuestion)} matches={matches} onChange={reload} />
          <ClubChat />
          <ClubRules />
          {isOrganiser() && isRoundFirst.value && <SideBets />}
          {isOrganiser() && <Privacy />}
        </div>
      ) : (
        <Pending problem={problem} />
      )}
    </Screen>
  );
}

/** @param competition is suggested for a new match */
function Matches({ competition, onChange }: { competition: string | undefined; onChange: () => void }) {
  return (
    <Panel title={organiser.matches.title}>
      <p class="quiet">{organiser.matches.hint}</p>
      <div class="button-row">
        {(["import", "results"] as const).map((kind) => (
          <DialogButton
            key={kind}
            text={strings.import.titles[kind]}
            dialog={(close) => <FileDialog kind={kind} onDone={onChange} onClose={close} />}
          />
        ))}
        <DialogButton
          text={strings.addMatch.title}
          dialog={(close) => <AddMatchDialog competition={competition} onDone={onChange} onClose={close} />}
        />
        <a class="button small" href="/admin/teams">
          {organiser.matches.teams}
        </a>
      </div>
    </Panel>
  );
}
