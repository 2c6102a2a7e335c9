import { games, offer, outline } from "../../page/client.ts";
import { useReading } from "../controls/use-reading.ts";
import { marketsAtStake } from "../../page/own-stakes.ts";

/** The list reads the matches of so many markets, the newest bets first. */
const MARKETS_READ_MAX = 100;

/** Reads the matches of the open bets, because the outline names only what is on offer. */
export function useMatchesAtStake(): void {
  const ids = [...marketsAtStake.value].slice(0, MARKETS_READ_MAX);
  useReading(async () => {
    for (const id of ids) if (!games.peek(id) && !(await offer.readGame(id)).ok) return false;
    return await outline.readFixtures([...new Set(ids.flatMap((id) => games.peek(id)?.fixtureId ?? []))]);
  }, [ids.join()]);
}
