import type { Fixture } from "@quorumbook/client";
import { formText } from "../../input/form-text.ts";
import { organiser } from "../../strings/organiser.ts";
import { Checkbox, Field } from "../controls/field.tsx";
import { hasResult } from "../desk/match-state.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { moveMatches } from "./move-matches.ts";

const words = organiser.matches;

/** Moves a match, or all matches that are to come, out of a wrong competition. Their picks stay with them. */
export function CompetitionDialog({
  match,
  onDone,
  onClose,
}: {
  match: Fixture;
  onDone: () => void;
  onClose: () => void;
}) {
  return (
    <ActionDialog
      title={match.name}
      action={words.otherCompetition}
      route="PATCH /api/fixtures/:id"
      hint={words.otherCompetitionHint}
      reason="none"
      send={({ form }) => {
        const competition = formText(form, "competition").trim();
        const round = formText(form, "round").trim() || match.round;
        return moveMatches(match, { competition, round }, form.has("all"));
      }}
      onDone={onDone}
      onClose={onClose}
    >
      <Field name="competition" label={organiser.question.competition} required maxLength={100} />
      {match.round !== undefined && !hasResult(match) && (
        <Field
          name="round"
          label={words.roundThere}
          initial={match.round}
          hint={words.roundThereHint(match.round)}
          required
          maxLength={100}
        />
      )}
      <Checkbox name="all" label={words.moveAll(match.competition)} initial={false} />
    </ActionDialog>
  );
}
