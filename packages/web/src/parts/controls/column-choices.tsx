import { strings } from "../../strings/staff.ts";

interface Props<Meaning extends string> {
  readonly columns: readonly { name: string; example: string; meaning?: string | null | undefined }[];
  /** What a column can hold, each with its text. */
  readonly meanings: readonly (readonly [Meaning, string])[];
  readonly answers: Readonly<Record<string, Meaning>>;
  readonly onAnswer: (answers: Record<string, Meaning>) => void;
}

/** Asks what each column of a file holds. Only `ignore` can be said of several. */
export function ColumnChoices<Meaning extends string>({
  columns,
  meanings,
  answers,
  onAnswer,
}: Props<Meaning>) {
  const say = (name: string, meaning: Meaning): void => {
    const others = Object.entries(answers).filter(([, its]) => its !== meaning || meaning === "ignore");
    onAnswer({ ...Object.fromEntries(others), [name]: meaning });
  };
  return (
    <>
      {columns.map(({ name, example, meaning }) => (
        <label key={name}>
          <span>
            {name} <small class="quiet">{example.slice(0, 40)}</small>
          </span>
          <select
            value={answers[name] ?? meaning ?? ""}
            onInput={(event) => say(name, event.currentTarget.value as Meaning)}
          >
            <option value="" disabled>
              {strings.import.form.unknown}
            </option>
            {meanings.map(([one, text]) => (
              <option key={one} value={one}>
                {text}
              </option>
            ))}
          </select>
        </label>
      ))}
    </>
  );
}
