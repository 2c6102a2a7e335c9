import { zoneWarning } from "@quorumbook/server-kit/text";
import { rules } from "../../page/client.ts";

/** Stands wherever the book's days are shown or set, if its time zone has an ambiguous name. */
export function ZoneNotice() {
  const warning = zoneWarning(rules.value?.timeZone);
  return warning === undefined ? null : <p class="note warn">{warning}</p>;
}
