import { strings } from "../../strings/strings.ts";
import { BusyButton } from "./busy-button.tsx";

/** The buttons that confirm or cancel a dialog. */
export function DialogButtons(props: {
  kind: "primary" | "danger";
  action: string;
  isBusy: boolean;
  disabled?: boolean;
  onClose: () => void;
}) {
  return (
    <p class="button-row">
      <BusyButton
        type="submit"
        class={`button ${props.kind}`}
        isBusy={props.isBusy}
        disabled={props.disabled ?? false}
      >
        {props.action}
      </BusyButton>
      <button
        type="button"
        class="button"
        onClick={({ currentTarget }) => {
          currentTarget.closest("dialog")?.dispatchEvent(new Event("cancel"));
          props.onClose();
        }}
      >
        {strings.cancel}
      </button>
    </p>
  );
}
