// Reads the matches that the desk shows. The stream keeps their prices current; their risk is read again after bets and goals.
import { batch, computed } from "@preact/signals";
import type { Answer, ExposedFixture, FixtureFilter } from "@quorumbook/client";
import { readPages } from "../../api/read-pages.ts";
import { book, commands, fixtures, games, offer, serverClock } from "../../page/client.ts";
import { startOfDay } from "../../text/time.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import { awaitedGames } from "../staff/requests.ts";
import { matchesToSettle } from "./to-settle.ts";

export const MATCH_VIEWS = ["live", "today", "ahead"] as const;
export type View = (typeof MATCH_VIEWS)[number] | "toSettle";
export const ROWS_STEP = 50;

/** The live desk has the matches that start within this time. */
const LIVE_AHEAD_MS = 12 * 3_600_000;
const LIST_EVERY_MS = 500;
const RISK_EVERY_MS = 2_000;
/** Prices, limits and voided legs change a risk without moving money, so it is also read this often in any case. */
const RISK_AGE_MS_MAX = 10_000;

const today = computed(() => startOfDay(serverClock.now.value));
/** Changes when a match is new, has moved, or has a result or another market. */
const schedule = computed(() =>
  fixtures.all.value.map(({ id, startsAt, state, gameIds }) => [id, startsAt, state, gameIds.length]).join(),
);

const scores = computed(() =>
  fixtures.all.value.map(({ live }) => live && [live.phase, live.score, live.halfTime]).join(),
);
const riskRound = computed(() => Math.floor(serverClock.now.value / RISK_AGE_MS_MAX));

/** Returns a value that changes whenever the risk should be read again. */
export function useRiskChanges(): string {
  return useThrottled(`${book.changedAt.value} ${scores.value} ${riskRound.value}`, RISK_EVERY_MS);
}

/** Reads what may have to be settled, which the offer leaves out. @returns whether the book has matches, once that is known */
export function useWholeBook(): boolean | undefined {
  const { value: hasMatches } = useAnswer<boolean>(async () => {
    const [first, others] = await Promise.all([
      commands.fixtures({ limit: 1 }),
      readMatches([{ state: "postponed" }, { lacking: true }], Number.POSITIVE_INFINITY, true),
    ]);
    if (!others.ok) return others;
    return first.ok ? { ...first, value: first.value.items.length > 0 } : first;
  }, []);
  useReading(() => offer.readGames("closed"), []);
  // A correction may be about a game that was settled long ago.
  const unknown = awaitedGames.value.filter((id) => !games.peek(id));
  useReading(
    async () => (await Promise.all(unknown.map((id) => offer.readGame(id)))).every(({ ok }) => ok),
    [unknown.join()],
  );
  return fixtures.all.value.length > 0 || hasMatches;
}

/** @param query searches all days, whatever the view */
export function useDesk(view: View, query: string, most: number) {
  const changes = useThrottled(
    `${query} ${today.value} ${matchesToSettle.value.length} ${schedule.value}`,
    LIST_EVERY_MS,
  );
  const riskChanges = useRiskChanges();
  const list = useAnswer(() => readMatches(filtersOf(view, query), most, true), [view, most, changes]);
  const risk = useAnswer(() => readMatches(filtersOf(view, query), most, false), [riskChanges]);
  const newer = risk.value && list.value && risk.value.index > list.value.index ? risk.value.matches : [];
  const exposures = new Map(newer.map(({ id, exposure }) => [id, exposure]));
  const isListed = ({ id }: ExposedFixture): boolean =>
    view !== "toSettle" || query !== "" || matchesToSettle.value.includes(id);
  return {
    matches: list.value?.matches.filter(isListed).map((match) => ({
      ...match,
      exposure: exposures.get(match.id) ?? match.exposure,
    })),
    hasMore: list.value?.hasMore ?? false,
    problem: list.problem ?? risk.problem,
    reload: list.reload,
  };
}

/** Every view includes the earlier matches that still need a result, or more of it. */
function filtersOf(view: View, query: string): FixtureFilter[] {
  if (query !== "") return [{ q: query }];
  const now = serverClock.now.peek();
  const time = (at: number): string => new Date(at).toISOString();
  const unsettled = (to: string): FixtureFilter[] => [
    ...(["scheduled", "halfTime", "postponed"] as const).map((state) => ({ state, to })),
    { lacking: true },
  ];
  if (view === "live") return unsettled(time(now + LIVE_AHEAD_MS));
  if (view === "toSettle") return unsettled(time(now + 1));
  const from = time(startOfDay(now));
  return [...unsettled(from), { from, to: view === "today" ? time(startOfDay(now, 1) - 1) : undefined }];
}

async function readMatches(
  filters: readonly FixtureFilter[],
  most: number,
  withMarkets: boolean,
): Promise<Answer<{ matches: ExposedFixture[]; hasMore: boolean; index: number }>> {
  const lists = await Promise.all(
    filters.map((filter) =>
      readPages(
        (cursor) => commands.exposedFixtures({ ...filter, cursor, limit: ROWS_STEP, games: withMarkets }),
        most,
      ),
    ),
  );
  const found = new Map<number, ExposedFixture>();
  let hasMore = false;
  let index = Number.POSITIVE_INFINITY;
  for (const list of lists) {
    if (!list.ok) return list;
    for (const match of list.value.items) found.set(match.id, match);
    hasMore ||= list.value.nextCursor !== null;
    index = Math.min(index, list.index);
  }
  const matches = [...found.values()].sort((a, b) => a.startsAt.localeCompare(b.startsAt) || a.id - b.id);
  if (withMarkets)
    batch(() => {
      for (const match of matches) fixtures.put(match, index);
    });
  return { ok: true, index, value: { matches, hasMore, index } };
}
