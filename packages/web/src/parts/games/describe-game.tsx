// Staff write how a game will be decided. Once it has had a bet, they can only add to that.
import { DESCRIPTION_MAX } from "@quorumbook/betting-core/internal";
import { useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { runGame as words } from "../../strings/run-game.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { EditDialog } from "../staff/edit-dialog.tsx";
import { descriptionChanges } from "./use-details.ts";

export function DescriptionField({ label, initial = "" }: { label: string; initial?: string | undefined }) {
  return (
    <label>
      <span>{label}</span>
      <textarea name="description" rows={2} maxLength={DESCRIPTION_MAX} defaultValue={initial} />
    </label>
  );
}

export function DescribeButton({ gameId }: { gameId: number }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="button small" onClick={() => setOpen(true)}>
        {words.describe}
      </button>
      {isOpen && <DescribeDialog id={gameId} onClose={() => setOpen(false)} />}
    </>
  );
}

function DescribeDialog({ id, onClose }: { id: number; onClose: () => void }) {
  const { value } = useAnswer(
    () => commands.call("GET /api/games/:id/details", { params: { id }, query: {} }),
    [],
    ONCE,
  );
  if (value === undefined) return null;
  const add = value.hasHadBets;
  const text = add ? undefined : value.description[0]?.text;
  return (
    <EditDialog
      title={words.describe}
      action={add ? words.addText : words.saveText}
      hint={add ? words.onlyAdding : words.untilFirstBet}
      reason="none"
      shown={{ text }}
      read={(form) => ({ text: formText(form, "description") })}
      save={({ text: typed = "", ifUnchanged }) =>
        commands.call("POST /api/games/:id/description", {
          params: { id },
          // An addition replaces nothing.
          body: { text: typed, ...(add ? { add } : { ifUnchanged }) },
        })
      }
      onDone={() => descriptionChanges.value++}
      onClose={onClose}
    >
      <DescriptionField label={add ? words.addition : words.description} initial={text} />
    </EditDialog>
  );
}
