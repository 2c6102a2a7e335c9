import { useMemo, useState } from "preact/hooks";
import { notices } from "../../client.ts";
import { formText } from "../../format/form-text.ts";
import { strings } from "../../strings/staff.ts";
import { Checkbox, Field } from "../controls/field.tsx";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";
import { countsOf, FileReport } from "./file-report.tsx";
import { applyPreview, sentence, useFilePreview } from "./use-file-preview.ts";

const words = strings.addMatch;

/** One match by a form. It is a sheet of one row, so it gets the checks, the model and the preview of a file. */
export function AddMatchDialog({ onDone, onClose }: { onDone: () => void; onClose: () => void }) {
  const [sheet, setSheet] = useState<string | null>(null);
  const input = useMemo(
    () => (sheet === null ? null : ({ kind: "import", content: sheet } as const)),
    [sheet],
  );
  const { value: preview, problem } = useFilePreview(input);
  return (
    <ActionDialog
      title={words.title}
      action={words.confirm}
      reason="none"
      isWide
      disabled={!preview || countsOf(preview).changed === 0}
      send={async () => {
        const answer = preview && (await applyPreview(preview, {}));
        const refusal = answer?.ok && countsOf(answer.value).refused > 0 && answer.value.rows[0]?.remarks[0];
        return refusal ? sentence(refusal.text) : (answer ?? words.hint);
      }}
      onInput={(form) => setSheet(sheetOf(form))}
      onDone={({ summary }) => {
        notices.show("good", sentence(summary));
        onDone();
      }}
      onClose={onClose}
    >
      <div class="form-pair">
        {(["home", "away", "competition"] as const).map((name) => (
          <Field key={name} name={name} label={words.fields[name]} required />
        ))}
        <TimeInput name="startsAt" label={strings.columns.start} required />
      </div>
      <div class="form-pair">
        {(["homeOdds", "drawOdds", "awayOdds", "over25", "under25"] as const).map((name) => (
          <Field key={name} name={name} label={words.fields[name]} inputMode="decimal" />
        ))}
      </div>
      <Checkbox name="inPlay" label={strings.desk.takesBetsInPlay} initial />
      {input && (preview ? <FileReport report={preview} /> : <Pending problem={problem} />)}
      {!input && <p class="quiet">{words.hint}</p>}
    </ActionDialog>
  );
}

/** @returns null until the form names a match */
function sheetOf(form: FormData): string | null {
  const typed = Object.keys(words.fields).map((name) => [name, formText(form, name).trim()] as const);
  const cells = {
    ...Object.fromEntries(typed),
    ...formTime(form, "startsAt"),
    inPlay: String(form.has("inPlay")),
  };
  if (cells.startsAt === undefined || typed.slice(0, 3).some(([, text]) => text === "")) return null;
  const filled = Object.entries<string>(cells).filter(([, text]) => text !== "");
  const quoted = filled.map(([, text]) => `"${text.replaceAll('"', '""')}"`);
  return `${filled.map(([name]) => name).join(";")}\n${quoted.join(";")}\n`;
}
