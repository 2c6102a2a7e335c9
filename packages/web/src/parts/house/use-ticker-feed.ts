import type { Answer, Page } from "@quorumbook/client";
import { useEffect, useMemo } from "preact/hooks";
import { book, commands, ticker, watching } from "../../page/client.ts";
import type { TickerLine } from "../../stores/ticker.ts";
import { isFinal } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";
import { useThrottled } from "../controls/use-throttled.ts";

/** The stream has neither multiples nor results, so the lines are read again while the book changes. */
const READ_EVERY_MS = 2_000;
const LINES_READ = 20;
/** The routes have no filter by stake, so a filter searches this many of the latest bets. */
const LINES_SEARCHED = 200;

/** Fills the ticker with the latest bets that fit the filter, and keeps it current. */
export function useTickerFeed(minStake: number | null, userId: string | undefined): void {
  const ofUser = userId !== undefined && { userId };
  const filter = useMemo(() => ({ ...(minStake !== null && { minStake }), ...ofUser }), [minStake, userId]);
  useEffect(() => {
    ticker.clear(filter);
    // The server filters too: under load it drops bets, and one customer's would be lost among the others.
    watching.bets(filter);
  }, [filter]);
  useEffect(() => () => watching.bets(null), []);

  const take = (answer: Answer<Page<TickerLine>>): boolean => {
    if (!answer.ok) return isFinal(answer.problem);
    ticker.put(answer.value.items);
    return true;
  };
  const query = { ...ofUser, limit: minStake === null ? LINES_READ : LINES_SEARCHED };
  const inputs = [filter, useThrottled(book.changedAt.value, READ_EVERY_MS)];
  useReading(async () => take(await commands.call("GET /api/admin/bets", { query })), inputs);
  useReading(async () => take(await commands.call("GET /api/admin/multiples", { query })), inputs);
}
