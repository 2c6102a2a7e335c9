import { useMemo, useState } from "preact/hooks";
import { formText } from "../../input/form-text.ts";
import { formatTimeExact } from "../../text/time.ts";
import { cashier } from "../../strings/cashier.ts";
import { strings } from "../../strings/staff.ts";
import { ColumnChoices } from "../controls/column-choices.tsx";
import { Checkbox, Choice } from "../controls/field.tsx";
import { EncodingChoice, NEEDS_ENCODING } from "../staff/encoding-choice.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";
import { usePreview } from "../staff/use-preview.ts";
import { type Compared, Comparison } from "./comparison.tsx";
import { previewStatement, sendStatement, type StatementInput } from "./statement-preview.ts";

type Meanings = StatementInput["meanings"];
type Answers = NonNullable<StatementInput["kinds"]>;
type Reading = NonNullable<Compared["file"]>;

const words = cashier.restore;
const MEANINGS = Object.entries(words.meanings satisfies Record<Meanings[string], string>) as [
  Meanings[string],
  string,
][];
/** The reader refuses far less than this, with a message. A larger file is not even read into memory. */
const BYTES_READ_MAX = 64 * 1024 * 1024;

/** Shows what a provider's statement would enter. The button sends the very text that was previewed. */
export function StatementDialog(props: {
  /** After a restore, the statement must begin before this time. */
  from?: string;
  onDone: (compared: Compared) => void;
  onClose: () => void;
}) {
  const [file, setFile] = useState<StatementInput>();
  const [progress, setProgress] = useState<string>();
  const [units, setUnits] = useState<keyof typeof words.unitChoices>("found");
  const [encoding, setEncoding] = useState("");
  const [isPart, setPart] = useState(false);
  const [reaches, setReaches] = useState(false);
  // It outlives the preview, so that the questions stay in place while an answer is tried.
  const [reading, setReading] = useState<Reading>();
  const input = useMemo(
    () => file && { ...file, ...(units !== "found" && { units }), ...(encoding !== "" && { encoding }) },
    [file, units, encoding],
  );
  const { value: preview, problem } = usePreview(input, input ? () => previewStatement(input) : null);
  if (preview?.compared.file && preview.compared.file !== reading) setReading(preview.compared.file);

  const pick = async (picked: File | undefined): Promise<void> => {
    const bytes = picked && new Uint8Array(await picked.slice(0, BYTES_READ_MAX).arrayBuffer());
    setReading(undefined);
    setReaches(false);
    setEncoding("");
    setFile(bytes && { bytes, meanings: {} });
  };
  const { differences = [], warning = null, restore, coverage } = preview?.compared ?? {};
  const entered = differences.filter(({ verdict }) => verdict !== "conflict").length;
  const isInDoubt = warning !== null || entered < differences.length;
  const mustAsk = restore?.comparedAt === null && (coverage ?? "unknown") === "unknown" && !isPart;
  const keepHeld = isPart || (mustAsk && !reaches);
  const stated = mustAsk &&
    reaches && { period: { from: restore.lacksFrom, until: restore.lacksUntil, byCaller: true } };
  const staysHeld = keepHeld || isInDoubt;
  return (
    <ActionDialog
      title={words.compare}
      action={words.compareAction(entered)}
      route="POST /api/admin/payments/reconcile"
      draft={() => preview && { body: { ...preview.body, ...stated, ...(keepHeld && { keepHeld }) } }}
      hint={props.from ? words.compareHint(formatTimeExact(props.from)) : words.dailyHint}
      reason="none"
      isWide
      disabled={preview === null || (staysHeld && entered === 0)}
      send={() =>
        sendStatement({ ...preview?.body, ...stated, ...(keepHeld && { keepHeld }) }, (...counts) =>
          setProgress(cashier.bank.progress(...counts)),
        )
      }
      onInput={(form) => {
        setUnits(formText(form, "units") as typeof units);
        setEncoding(formText(form, "encoding"));
        setPart(form.has("keepHeld"));
      }}
      onDone={props.onDone}
      onClose={props.onClose}
    >
      <label>
        <span>{words.file}</span>
        <input
          type="file"
          accept=".csv,.tsv,.txt,.xlsx,.xml,.zip"
          onChange={(event) => void pick(event.currentTarget.files?.[0])}
        />
      </label>
      {(problem?.code === NEEDS_ENCODING || encoding !== "") && <EncodingChoice />}
      {preview?.notes.map((note) => (
        <p key={note} class="quiet">
          {note}
        </p>
      ))}
      <Choice name="units" label={words.units} choices={words.unitChoices} />
      {props.from && <Checkbox name="keepHeld" label={words.keepHeld} initial={false} />}
      {file && reading && (
        <Columns
          reading={reading}
          answers={preview?.body.meanings ?? file.meanings}
          onAnswer={(meanings) => setFile({ ...file, meanings })}
        />
      )}
      {file && reading?.kinds && (
        <Kinds
          found={reading.kinds}
          answers={file.kinds ?? preview?.kinds ?? {}}
          onAnswer={(kinds) => setFile({ ...file, kinds })}
        />
      )}
      {progress && <p role="status">{progress}</p>}
      {preview ? <Comparison of={preview.compared} isPreview /> : file && <Pending problem={problem} />}
      {mustAsk && !isInDoubt && restore && (
        <div class="stack">
          <label class="choice">
            <input
              type="checkbox"
              checked={reaches}
              onInput={(event) => setReaches(event.currentTarget.checked)}
            />
            <span>
              {cashier.period.question(
                formatTimeExact(restore.lacksFrom),
                formatTimeExact(restore.lacksUntil),
              )}
            </span>
          </label>
          <p class="quiet">{cashier.period.questionHint}</p>
        </div>
      )}
      {restore?.comparedAt === null && <p>{staysHeld ? words.planned.held : words.planned.goOn}</p>}
    </ActionDialog>
  );
}

function Columns(props: { reading: Reading; answers: Meanings; onAnswer: (answers: Meanings) => void }) {
  const { format, columns, skipped, kinds } = props.reading;
  const needed: readonly unknown[] = kinds ? ["amount", "credit"] : ["reference"];
  const lacksColumn = columns.every(({ meaning }) => !needed.includes(meaning));
  const unclear = columns.flatMap(({ name, meaning }) => (meaning === null ? name : []));
  const [isOpen, setOpen] = useState(lacksColumn || unclear.length > 0);
  return (
    <>
      {format !== null && <p class="quiet">{words.readAs(format)}</p>}
      {skipped > 0 && <p class="quiet">{words.skipped(skipped)}</p>}
      {unclear.length > 0 && <p class="caution">{words.unclear(unclear.join(", "))}</p>}
      <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{strings.import.form.columns}</summary>
        {isOpen && (
          <div class="stack">
            <ColumnChoices
              columns={columns}
              meanings={MEANINGS}
              answers={props.answers}
              onAnswer={props.onAnswer}
            />
          </div>
        )}
      </details>
    </>
  );
}

function Kinds(props: {
  found: NonNullable<Reading["kinds"]>;
  answers: Answers;
  onAnswer: (answers: Answers) => void;
}) {
  const { found, answers, onAnswer } = props;
  const { bank } = cashier;
  return (
    <div class="stack" data-testid="row-kinds">
      {found.length > 0 && <b>{bank.question}</b>}
      {found.map(({ id, row, rows, example }) => (
        <label key={id} class="choice">
          <input
            type="checkbox"
            checked={answers[id] === true}
            onInput={(event) => onAnswer({ ...answers, [id]: event.currentTarget.checked })}
          />
          <span>{bank.kind(row, rows, example)}</span>
        </label>
      ))}
      {Object.keys(answers).length > 0 && (
        <p class="quiet">
          {bank.hint}{" "}
          <button type="button" class="link" onClick={() => onAnswer({})}>
            {bank.forget}
          </button>
        </p>
      )}
    </div>
  );
}
