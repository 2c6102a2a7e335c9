import { rules } from "../../page/client.ts";
import { strings } from "../../strings/first-load.ts";

/** What a break means. A book of play money has no deposits or withdrawals to speak of. */
export function breakEffect(): string {
  return rules.value?.payments === "none" ? strings.pause.effectOnPlay : strings.pause.effect;
}
