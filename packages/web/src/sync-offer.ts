// Reads the offer: its outline and the first screen of the list, and all of it while the desk or a search needs that.
import { computed, effect } from "@preact/signals";
import type { Answer } from "@quorumbook/client";
import { fixtures, hasFirstScreen, isStranger, keepReading, offer, outline, serverClock } from "./client.ts";
import { isAtDesk } from "./follow-shown.ts";
import { firstOf, groupsOf, LATE_MATCH_MS } from "./matches/match-day.ts";
import { startOfDay } from "./text/time.ts";
import { firstUnknownDay, LINES_STEP, listedLines, search, today } from "./parts/day/listing.ts";
import { isNarrow } from "./parts/frame/screen-width.ts";
import { site } from "./site.ts";
import { KeptPlaces } from "./stores/kept-places.ts";

/** The scoreboards and the latest goals of a wide screen are chosen among this many live matches. */
const LIVE_MAX = 60;

const needsWhole = computed(() => isAtDesk.value || search.value !== "");

/**
 * Reads the outline at once, and the rest when the servers have answered. Reads again whenever the page may have missed
 * changes.
 *
 * @returns the log index of the first outline; undefined if it could not be read
 */
export async function followOffer(): Promise<number | undefined> {
  const first = await outline.read(resultsFrom());
  let unused: Answer<unknown> | undefined = first.ok ? first : undefined;
  keepReading(async () => {
    if (isStranger.peek()) return true;
    const answer = unused ?? (await outline.read(resultsFrom()));
    const stale = unused || needsWhole.peek() ? [] : unfinishedOrListed();
    unused = undefined;
    // A node of an older version has no outline.
    const isRead = answer.ok
      ? (await Promise.all([readFirstScreen(), outline.readAgain(stale), offer.readGamesOnOffer()])).every(
          Boolean,
        )
      : answer.problem.code === "not_found" && (await offer.readAll(resultsFrom()));
    if (isRead) hasFirstScreen.value = true;
    return isRead;
  });
  effect(() => (needsWhole.value ? keepReading(() => offer.readAll(resultsFrom())) : undefined));
  return first.ok ? first.index : undefined;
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
