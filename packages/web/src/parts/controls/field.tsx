import { useId } from "preact/hooks";

/** A labelled text field of a form. */
export function Field(props: {
  name: string;
  label: string;
  initial?: string | undefined;
  placeholder?: string;
  hint?: string;
  required?: boolean;
  inputMode?: "decimal" | "numeric";
  maxLength?: number;
}) {
  const { label, initial = "", hint, maxLength = 200, ...input } = props;
  const hintId = useId();
  return (
    <div>
      <label>
        <span>{label}</span>
        <input
          {...input}
          defaultValue={initial}
          maxLength={maxLength}
          autocomplete="off"
          aria-describedby={hint && hintId}
        />
      </label>
      {hint && (
        <small class="quiet" id={hintId}>
          {hint}
        </small>
      )}
    </div>
  );
}

/** A labelled list to choose from. @param choices texts by value */
export function Choice(props: {
  name: string;
  label: string;
  choices: Readonly<Record<string, string>>;
  /** The choices that are not offered. */
  without?: readonly string[] | undefined;
  initial?: string | undefined;
}) {
  return (
    <label>
      <span>{props.label}</span>
      <select name={props.name}>
        {Object.entries(props.choices)
          .filter(([value]) => props.without?.includes(value) !== true)
          .map(([value, text]) => (
            <option key={value} value={value} selected={value === props.initial}>
              {text}
            </option>
          ))}
      </select>
    </label>
  );
}

export function Checkbox({ name, label, initial }: { name: string; label: string; initial: boolean }) {
  return (
    <label class="choice">
      <input type="checkbox" name={name} defaultChecked={initial} />
      <span>{label}</span>
    </label>
  );
}
