import { rules } from "../../page/client.ts";

/** A book in which nobody pays has an organiser, and no support desk. */
export function isClub(): boolean {
  return rules.value?.payments === "none";
}
