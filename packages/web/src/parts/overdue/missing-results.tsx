import { commands, notices } from "../../page/client.ts";
import { problemText } from "../../strings/strings.ts";
import { overdueWords as words } from "../../strings/overdue.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useSubmit } from "../controls/use-submit.ts";
import { type Overdue, ProposalText, useOverdue } from "./proposals.tsx";
import { factsIn, ScoreFields } from "./score-fields.tsx";

/** One line on a member's first screen. It opens into a form for each match that lacks its result. */
export function MissingResults() {
  const { items, reload } = useOverdue();
  if (items.length === 0) return null;
  return (
    <details class="card overdue" data-testid="missing-results">
      <summary>{words.missing(items.length)}</summary>
      <p class="quiet">{words.hint}</p>
      {items
        // A proposal moves a match up in the answer, but its form must stay where it is.
        .toSorted(
          (one, other) =>
            other.fixture.startsAt.localeCompare(one.fixture.startsAt) || one.fixture.id - other.fixture.id,
        )
        .map((item) => (
          <ProposalForm key={item.fixture.id} {...item} onSent={reload} />
        ))}
    </details>
  );
}

function ProposalForm({ fixture, proposals, onSent }: Overdue & { onSent: () => void }) {
  const { isBusy, trouble, onSubmit } = useSubmit(
    async (form) => {
      const request = { params: { id: fixture.id }, body: { facts: factsIn(form) } };
      const answer = await commands.call("PUT /api/fixtures/:id/proposal", request);
      return !answer.ok && answer.problem.code === "result_not_overdue" ? words.tooLate : answer;
    },
    () => {
      notices.show("good", words.sent);
      onSent();
    },
  );
  return (
    <form class="score-form" aria-label={fixture.name} onSubmit={onSubmit}>
      <ScoreFields match={fixture} />
      {proposals.map((proposal) => (
        <ProposalText key={proposal.userIds[0]} match={fixture} proposal={proposal} />
      ))}
      {trouble !== null && (
        <p class="trouble" role="alert">
          {typeof trouble === "string" ? trouble : problemText(trouble)}
        </p>
      )}
      <BusyButton type="submit" class="button primary" isBusy={isBusy}>
        {words.propose}
      </BusyButton>
    </form>
  );
}
