// The goal that the desk has to deal with now, and the bets that may have known of it.
import { computed } from "@preact/signals";
import { fixtures, games, serverClock, ticker } from "../../page/client.ts";
import { LATE_MS, lateSpanOf } from "../../trading/late-span.ts";
import type { ScoreChange } from "../../stores/fixtures.ts";

/** Prices that a trader sets by hand can take this long. */
const SHOWN_MS = 60_000;

export function lateFrom(goal: ScoreChange | undefined): number | undefined {
  return goal && goal.at - LATE_MS;
}

export const latestGoal = computed(() => {
  const now = serverClock.now.value;
  const [latest] = [...fixtures.scoreChanges.value]
    .filter(([, { at }]) => now - at < SHOWN_MS)
    .sort(([, a], [, b]) => b.at - a.at)
    .flatMap(([id, change]) => {
      const fixture = fixtures.find(id);
      return fixture && games.find(fixture.gameIds[0] ?? 0)?.value.status === "suspended"
        ? { fixture, ...change }
        : [];
    });
  if (!latest) return undefined;
  const goal = latest.isTakenBack ? undefined : latest.fixture.allGoals?.at(-1);
  const { from = latest.at - LATE_MS, until } = (goal && lateSpanOf(latest.fixture, goal)) ?? {};
  const lateBets = ticker.bets.value.filter(
    ({ gameId, placedAt, status }) =>
      status === "open" && latest.fixture.gameIds.includes(gameId) && Date.parse(placedAt) >= from,
  );
  return { ...latest, lateFrom: from, lateUntil: until, lateBets };
});
