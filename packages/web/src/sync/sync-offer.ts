// Reads the offer: its outline and the first screen of the list, and all of it while the desk or a search needs that.
import { batch, computed, effect } from "@preact/signals";
import type { RouteAnswer, Rules } from "@quorumbook/client";
import {
  fixtures,
  games,
  hasFirstScreen,
  http,
  isStranger,
  keepReading,
  offer,
  outline,
  serverClock,
} from "../page/client.ts";
import { isAtDesk } from "./follow-shown.ts";
import { firstOf, groupsOf, LATE_MATCH_MS } from "../matches/match-day.ts";
import { startOfDay } from "../text/time.ts";
import { firstUnknownDay, LINES_STEP, listedLines, search, today } from "../page/listing.ts";
import { isNarrow } from "../page/screen-width.ts";
import { site } from "../page/site.ts";
import { KeptPlaces } from "../matches/kept-places.ts";

type FirstScreen = RouteAnswer<"GET /api/first-screen">;

/** The scoreboards and the latest goals of a wide screen are chosen among this many live matches. */
const LIVE_MAX = 60;

const needsWhole = computed(() => isAtDesk.value || search.value !== "");

/**
 * Reads the first screen in one request. If that fails, its parts are read one by one when
 * the servers have answered. They are read again whenever the page may have missed changes.
 *
 * @returns the log index of the first screen; undefined if it could not be read
 */
export async function followOffer(takeRules: (rules: Rules) => void): Promise<number | undefined> {
  const from = resultsFrom();
  const first = await http.get<FirstScreen>(
    `/api/first-screen?resultsFrom=${new Date(from).toISOString()}&today=${new Date(today.peek()).toISOString()}`,
    { retries: 0 },
  );
  let unused: FirstScreen | undefined;
  if (first.ok) {
    const { value, index } = first;
    unused = value;
    batch(() => {
      takeRules(value.rules);
      outline.begin(value.offer, from, index);
      for (const fixture of value.fixtures) fixtures.put(fixture, index);
      for (const game of [...value.games.open.items, ...value.games.suspended.items]) games.put(game);
    });
  }
  keepReading(async () => {
    if (isStranger.peek()) return true;
    const reading = unused ? readWhatIsLacking(unused) : readInParts();
    unused = undefined;
    const isRead = await reading;
    if (isRead) hasFirstScreen.value = true;
    return isRead;
  });
  effect(() => (needsWhole.value ? keepReading(() => offer.readAll(resultsFrom())) : undefined));
  return first.ok ? first.index : undefined;
}

/** This usually sends no request. */
async function readWhatIsLacking({ games: { open, suspended } }: FirstScreen): Promise<boolean> {
  const hasAllGames = open.nextCursor === null && suspended.nextCursor === null;
  return (await readFirstScreen()) && (hasAllGames || (await offer.readGamesOnOffer()));
}

async function readInParts(): Promise<boolean> {
  const answer = await outline.read(resultsFrom());
  if (!answer.ok) return false;
  const stale = needsWhole.peek() ? [] : unfinishedOrListed();
  const parts = await Promise.all([readFirstScreen(), outline.readAgain(stale), offer.readGamesOnOffer()]);
  return parts.every(Boolean);
}

function resultsFrom(): number {
  return startOfDay(serverClock.now.peek()) - LATE_MATCH_MS;
}

/** The page also knows the old matches of a customer's bets. Their cards read them by themselves. */
function unfinishedOrListed(): number[] {
  return fixtures.all
    .peek()
    .filter(({ state, startsAt }) => state !== "final" || Date.parse(startsAt) >= resultsFrom())
    .map(({ id }) => id);
}

async function readFirstScreen(): Promise<boolean> {
  while (firstUnknownDay.peek() <= today.peek()) if (!(await outline.readFurther())) return false;
  const listed = listedLines.peek();
  const groups = firstOf(groupsOf(new KeptPlaces().arrange(listed, listed, false)), LINES_STEP);
  const live = isNarrow.peek() ? [] : listed.filter(({ stage }) => stage === "live").slice(0, LIVE_MAX);
  const lines = [...groups.flatMap((group) => group.lines), ...live].map(({ unread }) => unread);
  return await outline.readFixtures(
    [...new Set([...lines, ...site.peek().featured])].filter((id) => id !== undefined),
  );
}
