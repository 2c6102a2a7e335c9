import { breakUntil } from "../../client.ts";
import { formatTime } from "../../format/time.ts";
import { strings } from "../../strings/first-load.ts";
import { helpUrl } from "../frame/footer.tsx";
import { Icon } from "../look/icon.tsx";

export function BreakBanner() {
  if (breakUntil.value === null) return null;
  return (
    <p class="note warn" data-testid="break">
      <Icon name="pause" />
      <span>
        <strong>{strings.pause.until(formatTime(breakUntil.value))}</strong> {strings.pause.effect}{" "}
        <a href={helpUrl.value} rel="noreferrer">
          {strings.pause.help}
        </a>
      </span>
    </p>
  );
}
