// What the match day lists. The filters and the search are read from the address.
import { computed, signal } from "@preact/signals";
import { fixtures, games, offer, outline, serverClock } from "./client.ts";
import { ANY_TIME, dayOf, type Line, linesOf } from "../matches/match-day.ts";
import { matchesWords } from "../input/search.ts";
import { formatDay, startOfDay } from "../text/time.ts";
import { strings } from "../strings/first-load.ts";
import { type Filter, listAddress, readListAddress } from "../matches/list-address.ts";
import { router } from "./routing.ts";
import { listPath } from "./has-rounds.ts";
import { marketsAtStake } from "./own-stakes.ts";

const asked = computed(() =>
  router.route.value.page === "games"
    ? readListAddress(router.path.value, router.query.value)
    : { filter: {}, search: "" },
);
export const search = computed(() => asked.value.search);
export const filter = computed((): Filter => asked.value.filter);

/** The list has this many lines, and gets as many more whenever its end comes near. */
export const LINES_STEP = 40;
export const linesDrawn = signal(LINES_STEP);

/** The fixtures that a club's round shows above the list, which therefore leaves them out. */
export const shownInRound = signal<readonly number[]>([]);

export const today = computed(() => startOfDay(serverClock.now.value));

const starts = computed(() =>
  [...fixtures.all.value, ...games.catalog.value, ...outline.known.value.rows].map(({ startsAt = "" }) =>
    Date.parse(startsAt),
  ),
);
/** The latest start that has passed today. The list depends on this, and not on every second of the clock. */
export const lastStart = computed(() => {
  const now = serverClock.now.value;
  return starts.value.reduce((last, at) => (at <= now && at > last ? at : last), today.value);
});

/** How far the page knows the offer. A search reads all of it. */
export const reach = computed(() =>
  search.value !== "" && offer.isWhole.value
    ? { until: Number.POSITIVE_INFINITY, later: [] }
    : outline.known.value,
);
/** The page knows all matches of the days before this one, so it can arrange them. */
export const firstUnknownDay = computed(() => dayOf(reach.value.until, today.value));

export const allLines = computed(() =>
  linesOf(
    fixtures.all.value,
    games.catalog.value,
    lastStart.value,
    outline.known.value.rows,
    marketsAtStake.value,
  ),
);
/** A match beyond the outline, which a message or a bet has brought, is left out: `later` counts it already. */
export const listedLines = computed(() =>
  allLines.value.filter(({ stage, fixture, at }) => stage !== "off" && !(fixture && at > reach.value.until)),
);
export const foundLines = computed(() =>
  listedLines.value.filter((line) => matchesWords(line.words, search.value)),
);

export function fits(
  line: Pick<Line, "sport" | "competition"> & Partial<Line>,
  { when, sport = line.sport, competition = line.competition }: Filter,
): boolean {
  const isThen = when === undefined || when === line.day || when === line.stage;
  return isThen && sport === line.sport && competition === line.competition;
}

/** A search looks at all days and competitions. It is one step of the history, however many letters it has. */
export function searchFor(words: string): void {
  showList({}, words, search.peek() !== "");
}

export function choose(wanted: Filter): void {
  showList(wanted, search.peek(), false);
}

function showList(wanted: Filter, words: string, replace: boolean): void {
  const address = listAddress(wanted, words);
  linesDrawn.value = LINES_STEP;
  router.go(address === "/matches" ? listPath() : address, { replace });
}

/** Names the list in the browser's tab and history. */
export function listTitle(): string {
  const { when, sport, competition } = filter.value;
  const words = strings.day;
  const time = typeof when === "number" ? dayName(when) : when && words[when === "live" ? "live" : "results"];
  const parts = [search.value, competition ?? (sport && words.sports[sport]), time];
  return parts.filter(Boolean).join(" · ") || strings.nav.matches;
}

export function dayName(day: number): string {
  if (day === ANY_TIME) return strings.day.anyTime;
  if (day === today.value) return strings.day.today;
  return day === startOfDay(today.value, 1) ? strings.day.tomorrow : formatDay(day);
}
