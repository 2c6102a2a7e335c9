import { computed, signal } from "@preact/signals";
import { account, fixtures, refreshes, serverClock } from "../../page/client.ts";
import { useThrottled } from "../controls/use-throttled.ts";

/** No message tells of another member's result, so a club's screens also read again this often. */
const READ_EVERY_MS = 20_000;
const READ_AT_MOST_EVERY_MS = 1_000;

/** Counts the seasons that this page has started. */
export const seasonsStarted = signal(0);

const changes = computed(() =>
  [
    account.money.value?.balance,
    account.money.value?.openStake,
    refreshes.value,
    seasonsStarted.value,
    fixtures.all.value.filter(({ state }) => state === "final").length,
    Math.floor(serverClock.now.value / READ_EVERY_MS),
  ].join(),
);

/** Returns a value that changes whenever a table may have. */
export function useClubChanges(): string {
  return useThrottled(changes.value, READ_AT_MOST_EVERY_MS);
}
