import type { ComponentChildren } from "preact";

/**
 * A button that ignores presses, and Enter in its form, while it is busy. Unlike a disabled button it keeps the focus.
 */
export function BusyButton(props: {
  type: "button" | "submit";
  class: string;
  isBusy: boolean;
  disabled?: boolean;
  onClick?: () => void;
  children: ComponentChildren;
}) {
  return (
    <button
      type={props.type}
      class={props.class}
      disabled={props.disabled ?? false}
      aria-disabled={props.isBusy}
      onClick={(event) => {
        if (props.isBusy) event.preventDefault();
        else props.onClick?.();
      }}
    >
      {props.children}
    </button>
  );
}
