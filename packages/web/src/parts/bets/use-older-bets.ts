import { lacksOlderBets, readNewestBets } from "../../sync/sync-own.ts";
import { useReading } from "../controls/use-reading.ts";

/** For a view that shows ended bets. In a large book, the first reading has only those of the last two days. */
export function useOlderBets(isWanted = true): void {
  const mustRead = isWanted && lacksOlderBets.value;
  useReading(async () => !mustRead || (await readNewestBets()), [mustRead]);
}
