import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

/** A button that opens a dialog. */
export function DialogButton(props: {
  text: string;
  kind?: "primary" | "danger" | undefined;
  dialog: (close: () => void) => ComponentChildren;
}) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        aria-haspopup="dialog"
        class={`button small ${props.kind ?? ""}`}
        onClick={() => setOpen(true)}
      >
        {props.text}
      </button>
      {isOpen && props.dialog(() => setOpen(false))}
    </>
  );
}
