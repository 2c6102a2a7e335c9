// What waits for a result, among matches and games alike. It includes all that `quorumbook check` counts.
import { computed } from "@preact/signals";
import type { Fixture } from "@quorumbook/client";
import { isBeingPlayed } from "../../matches/being-played.ts";
import { fixtures, games, serverClock } from "../../page/client.ts";
import { awaitedGames, awaitedResults } from "../staff/requests.ts";
import { hasResult, hasStarted } from "./match-state.tsx";

/** Their ids. A result that awaits approval is not settled yet, and neither is a correction. */
export const matchesToSettle = computed(() => [
  ...new Set([...fixtures.all.value.filter(needsResult).map(({ id }) => id), ...awaitedResults.value]),
]);

/** The ids of those that belong to no match. */
export const gamesToSettle = computed(() =>
  games.catalog.value
    .filter(
      ({ id, status, fixtureId }) => !fixtureId && (status === "closed" || awaitedGames.value.includes(id)),
    )
    .map(({ id }) => id),
);

function needsResult(match: Fixture): boolean {
  if (!hasResult(match)) return hasStarted(match) && !isBeingPlayed(match, serverClock.now.value);
  // A market that waits for the rest of a tie has no deadline, and counts once bets wait for it.
  const lacking = (match.lacking ?? []).map(({ gameId }) => games.find(gameId)?.value);
  return Boolean(match.voidsAt) || lacking.some((game) => game?.status === "closed" && game.totalStaked > 0);
}
