// What the match day lists. The filters outlive the page: coming back from a match shows the same list.
import { computed, signal } from "@preact/signals";
import { fixtures, games, serverClock } from "../../client.ts";
import { ANY_TIME, IN_PLAY, linesOf } from "../../format/match-day.ts";
import { matchesWords } from "../../format/search.ts";
import { formatDay, startOfDay } from "../../format/time.ts";
import { strings } from "../../strings.ts";

export const search = signal("");
export const chosenDay = signal<number | null>(null);
export const chosenCompetition = signal<string | null>(null);

export const today = computed(() => startOfDay(serverClock.now.value));

const starts = computed(() =>
  [...fixtures.all.value, ...games.catalog.value].map(({ startsAt = "" }) => Date.parse(startsAt)),
);
/** The latest start that has passed. The list depends on this, and not on every second of the clock. */
const lastStart = computed(() => {
  const now = serverClock.now.value;
  return starts.value.reduce((last, at) => (at <= now && at > last ? at : last), 0);
});

export const allLines = computed(() => linesOf(fixtures.all.value, games.catalog.value, lastStart.value));
export const foundLines = computed(() =>
  allLines.value.filter((line) => matchesWords(line.words, search.value)),
);
export const shownLines = computed(() =>
  foundLines.value.filter(
    ({ day, competition }) =>
      day === (chosenDay.value ?? day) && competition === (chosenCompetition.value ?? competition),
  ),
);

/** A search looks at all days and competitions. */
export function searchFor(words: string): void {
  search.value = words;
  chosenDay.value = null;
  chosenCompetition.value = null;
}

export function dayName(day: number): string {
  if (day === IN_PLAY) return strings.day.inPlay;
  if (day === ANY_TIME) return strings.day.anyTime;
  if (day === today.value) return strings.day.today;
  return day === startOfDay(today.value, 1) ? strings.day.tomorrow : formatDay(day);
}
