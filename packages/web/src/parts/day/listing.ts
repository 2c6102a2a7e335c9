// What the match day lists. The filters outlive the page: coming back from a match shows the same list.
import { computed, signal } from "@preact/signals";
import type { Sport } from "@quorumbook/client";
import { fixtures, games, serverClock } from "../../client.ts";
import { ANY_TIME, type Line, linesOf } from "../../format/match-day.ts";
import { matchesWords } from "../../format/search.ts";
import { formatDay, startOfDay } from "../../format/time.ts";
import { strings } from "../../strings/first-load.ts";
import type { IconName } from "../look/icons.ts";

export interface Filter {
  /** A day, or a stage. */
  readonly when?: number | "live" | "over" | undefined;
  readonly sport?: Sport | undefined;
  readonly competition?: string | undefined;
}

export const SPORT_ICONS: Record<Sport, IconName> = {
  football: "ball",
  basketball: "basket",
  americanFootball: "oval",
  iceHockey: "stick",
  tennis: "racket",
  racing: "horseshoe",
  other: "cup",
};

export const search = signal("");
export const filter = signal<Filter>({});

export const today = computed(() => startOfDay(serverClock.now.value));

const starts = computed(() =>
  [...fixtures.all.value, ...games.catalog.value].map(({ startsAt = "" }) => Date.parse(startsAt)),
);
/** The latest start that has passed today. The list depends on this, and not on every second of the clock. */
export const lastStart = computed(() => {
  const now = serverClock.now.value;
  return starts.value.reduce((last, at) => (at <= now && at > last ? at : last), today.value);
});

export const allLines = computed(() => linesOf(fixtures.all.value, games.catalog.value, lastStart.value));
export const listedLines = computed(() => allLines.value.filter(({ stage }) => stage !== "off"));
export const foundLines = computed(() =>
  listedLines.value.filter((line) => matchesWords(line.words, search.value)),
);

export function fits(
  line: Line,
  { when, sport = line.sport, competition = line.competition }: Filter,
): boolean {
  const isThen = when === undefined || when === line.day || when === line.stage;
  return isThen && sport === line.sport && competition === line.competition;
}

/** A search looks at all days and competitions. */
export function searchFor(words: string): void {
  search.value = words;
  filter.value = {};
}

export function dayName(day: number): string {
  if (day === ANY_TIME) return strings.day.anyTime;
  if (day === today.value) return strings.day.today;
  return day === startOfDay(today.value, 1) ? strings.day.tomorrow : formatDay(day);
}
