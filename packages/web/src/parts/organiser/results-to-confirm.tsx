import "../../styles/score-form.css";
import type { Fixture } from "@quorumbook/client";
import { organiser } from "../../strings/organiser.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useSubmit } from "../controls/use-submit.ts";
import { type Overdue, type Proposal, ProposalText } from "../overdue/proposals.tsx";
import { resultText } from "../overdue/result-text.ts";
import { Trouble } from "../staff/trouble.tsx";
import { announceSaved, settle } from "./settle.ts";

const words = organiser.results;

/** What members have proposed. One tap records the result on its line, even if the member has changed it meanwhile. */
export function ResultsToConfirm({ items, onChange }: { items: readonly Overdue[]; onChange: () => void }) {
  const lines = items.flatMap(({ fixture, proposals }) =>
    proposals.map((proposal) => (
      <Line
        key={JSON.stringify([fixture.id, proposal.facts])}
        match={fixture}
        proposal={proposal}
        onChange={onChange}
      />
    )),
  );
  if (lines.length === 0) return null;
  return (
    <section class="card overdue" lang="en" data-testid="results-to-confirm">
      <h2>{words.proposed}</h2>
      {lines}
    </section>
  );
}

function Line({ match, proposal, onChange }: { match: Fixture; proposal: Proposal; onChange: () => void }) {
  const { isBusy, trouble, onSubmit } = useSubmit(
    (_, key) => settle(match.id, proposal.facts, key),
    (recorded) => {
      announceSaved(recorded);
      onChange();
    },
  );
  return (
    <form
      class="score-form"
      aria-label={`${match.name} ${resultText(match, proposal.facts)}`}
      onSubmit={onSubmit}
    >
      <div class="proposed">
        <p>
          {match.name}
          <br />
          <ProposalText match={match} proposal={proposal} />
        </p>
        <BusyButton type="submit" class="button primary" isBusy={isBusy}>
          {words.confirm}
        </BusyButton>
      </div>
      <Trouble of={trouble} />
    </form>
  );
}
