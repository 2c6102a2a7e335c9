import type { Signal } from "@preact/signals";

/** A drop-down list that sets a signal. */
export function Choice<Value extends string>(props: {
  label: string;
  names: Record<Value, string>;
  chosen: Signal<Value>;
}) {
  return (
    <select
      aria-label={props.label}
      value={props.chosen.value}
      onChange={(event) => {
        props.chosen.value = event.currentTarget.value as Value;
      }}
    >
      {Object.entries<string>(props.names).map(([value, name]) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </select>
  );
}
