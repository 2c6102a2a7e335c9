// Whether a bet is also placed if its odds have just fallen a little. With real money, only the customer can allow that.
import { computed } from "@preact/signals";
import { leastOdds } from "../../betting/least-odds.ts";
import { preferences } from "../../page/client.ts";
import { isRoom, neverHadCashier } from "../../page/site.ts";

export const allowsSmallMoves = computed(() => {
  if (isRoom.value) return false;
  const chosen = preferences.smallMoves.value;
  return (
    preferences.accept.value === "better" && (chosen === "auto" ? neverHadCashier.value : chosen === "on")
  );
});

export function allowSmallMoves(isAllowed: boolean): void {
  preferences.smallMoves.value = isAllowed ? "on" : "off";
  if (isAllowed) preferences.accept.value = "better";
}

/** The lowest odds that the customer has agreed to by seeing these. */
export function lowestAllowed(odds: number): number {
  return allowsSmallMoves.value ? leastOdds(odds) : odds;
}
