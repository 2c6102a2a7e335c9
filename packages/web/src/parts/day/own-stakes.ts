// What the customer has at stake. The list marks these prices, and keeps their matches in sight until they are settled.
import { computed } from "@preact/signals";
import { bets, games, multiples, offer, outline } from "../../client.ts";
import { useReading } from "../controls/use-reading.ts";

/** The list reads the matches of so many markets, the newest bets first. */
const MARKETS_READ_MAX = 100;

/** The open singles, and the undecided legs of open multiples. */
export const openStakes = computed(() => [
  ...bets.all.value.filter(({ status }) => status === "open"),
  ...multiples.all.value.flatMap(({ status, legs }) =>
    status === "open" ? legs.flatMap(({ picks }) => picks).filter(({ grade }) => grade === undefined) : [],
  ),
]);

export const marketsAtStake = computed(() => new Set(openStakes.value.map(({ gameId }) => gameId)));

/** Reads the matches of the open bets, because the outline names only what is on offer. */
export function useMatchesAtStake(): void {
  const ids = [...marketsAtStake.value].slice(0, MARKETS_READ_MAX);
  useReading(async () => {
    for (const id of ids) if (!games.peek(id) && !(await offer.readGame(id)).ok) return false;
    return await outline.readFixtures([...new Set(ids.flatMap((id) => games.peek(id)?.fixtureId ?? []))]);
  }, [ids.join()]);
}
