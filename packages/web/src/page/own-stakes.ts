// What the customer has at stake. The list marks these prices, and keeps their matches in sight until they are settled.
import { computed } from "@preact/signals";
import { bets, multiples } from "./client.ts";

/** The open singles, and the undecided legs of open multiples. */
export const openStakes = computed(() => [
  ...bets.all.value.filter(({ status }) => status === "open"),
  ...multiples.all.value.flatMap(({ status, legs }) =>
    status === "open" ? legs.flatMap(({ picks }) => picks).filter(({ grade }) => grade === undefined) : [],
  ),
]);

export const marketsAtStake = computed(() => new Set(openStakes.value.map(({ gameId }) => gameId)));
