// Which changes of the odds a single accepts. A room bets at one signal and mostly one way, so there the default is any
// change. That never enters the preferences, because another book may later run at the same address.
import { computed, signal } from "@preact/signals";
import type { AcceptPolicy } from "@quorumbook/client";
import { preferences, tabStorage } from "./client.ts";
import { isRoom } from "./site.ts";

const OPT_OUT_KEY = "quorumbook.room-exact-odds";

const hasOptedOut = signal(tabStorage.getItem(OPT_OUT_KEY) !== null);

export const acceptPolicy = computed((): AcceptPolicy => {
  if (!isRoom.value) return preferences.accept.value;
  return hasOptedOut.value ? "better" : "any";
});

export function acceptAnyOddsInRoom(accepts: boolean): void {
  hasOptedOut.value = !accepts;
  tabStorage.setItem(OPT_OUT_KEY, accepts ? null : "yes");
}
