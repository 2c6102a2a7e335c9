import "../../styles/lasting-notices.css";
import type { ComponentChildren } from "preact";
import { strings } from "../../strings/strings.ts";
import { Icon } from "../graphics/icon.tsx";

export function LastingNotice(props: {
  tone: string;
  state: string;
  onClose: (() => void) | undefined;
  children: ComponentChildren;
}) {
  return (
    <div class={`lasting ${props.tone}`} data-testid="outcome" data-state={props.state}>
      <div>{props.children}</div>
      {props.onClose && (
        <button
          type="button"
          class="icon-button"
          aria-label={strings.notices.dismiss}
          onClick={props.onClose}
        >
          <Icon name="close" />
        </button>
      )}
    </div>
  );
}
