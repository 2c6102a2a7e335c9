/** A year of five digits can be typed, but `Date` cannot read it. */
const LATEST = "9999-12-31T23:59";

/** A date and time in the reader's zone. `formTime` reads it. */
export function TimeInput(props: {
  name: string;
  label: string;
  initial?: string | undefined;
  required?: boolean;
  withSeconds?: boolean;
}) {
  const { name, label, initial, required = false, withSeconds = false } = props;
  const shown = initial === undefined ? "" : localTime(initial).slice(0, withSeconds ? 19 : 16);
  return (
    <label>
      <span>{label}</span>
      <input
        name={name}
        type="datetime-local"
        max={LATEST}
        step={withSeconds ? 1 : 60}
        required={required}
        defaultValue={shown}
      />
    </label>
  );
}

/** The time as a field of a request; no field if the input is empty. */
export function formTime<Name extends string>(form: FormData, name: Name): { [Key in Name]?: string } {
  const local = form.get(name);
  if (typeof local !== "string" || local === "") return {};
  return { [name]: new Date(local).toISOString() } as { [Key in Name]: string };
}

function localTime(time: string): string {
  const date = new Date(time);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString();
}
