import { breakUntil } from "../../client.ts";
import { formatTime } from "../../format/time.ts";
import { strings } from "../../strings.ts";

/** Free advice in many languages. */
const HELP = "https://www.gamblingtherapy.org/";

export function BreakBanner() {
  if (breakUntil.value === null) return null;
  return (
    <p class="banner" data-testid="break">
      <strong>{strings.pause.until(formatTime(breakUntil.value))}</strong> {strings.pause.effect}{" "}
      <a href={HELP} rel="noreferrer">
        {strings.pause.help}
      </a>
    </p>
  );
}
