import type { Answer, Fixture } from "@quorumbook/client";
import { readPages } from "../../api/read-pages.ts";
import { formText } from "../../input/form-text.ts";
import { commands } from "../../page/client.ts";
import { organiser } from "../../strings/organiser.ts";
import { Checkbox, Field } from "../controls/field.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";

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
      send={({ form }) => move(match, formText(form, "competition").trim(), form.has("all"))}
      onDone={onDone}
      onClose={onClose}
    >
      <Field name="competition" label={organiser.question.competition} required maxLength={100} />
      <Checkbox name="all" label={words.moveAll(match.competition)} initial={false} />
    </ActionDialog>
  );
}

/** If a request fails, the same button moves the rest. */
async function move(
  { id, competitionId, competition: from }: Fixture,
  competition: string,
  withOthers: boolean,
): Promise<Answer<unknown>> {
  const rename = (fixtureId: number) =>
    commands.call("PATCH /api/fixtures/:id", {
      params: { id: fixtureId },
      body: { competition, reason: words.movedReason },
    });
  if (withOthers) {
    const query = {
      state: "scheduled",
      ...(competitionId ? { competitionId } : { competition: from }),
    } as const;
    const others = await readPages(
      (cursor) => commands.fixtures({ ...query, ...(cursor && { cursor }) }),
      Infinity,
    );
    if (!others.ok) return others;
    for (const other of others.value.items.filter((one) => one.id !== id)) {
      const answer = await rename(other.id);
      if (!answer.ok) return answer;
    }
  }
  return await rename(id);
}
