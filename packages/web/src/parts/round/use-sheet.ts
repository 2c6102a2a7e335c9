import { batch, computed } from "@preact/signals";
import type { RoundSheet } from "@quorumbook/client";
import { commands, fixtures } from "../../client.ts";
import { presentGame } from "../club/has-rounds.ts";
import { useClubChanges } from "../club/use-club-changes.ts";
import { type Reading, useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import { lastStart } from "../day/listing.ts";

const READ_AT_MOST_EVERY_MS = 1_000;

const play = computed(() =>
  JSON.stringify([
    lastStart.value,
    fixtures.all.value.map(({ startsAt, live, facts }) => [startsAt, live?.score, facts]),
  ]),
);

/** Returns a value that also changes with each start, goal and correction. */
export function useRoundChanges(): string {
  return useClubChanges() + useThrottled(play.value, READ_AT_MOST_EVERY_MS);
}

/** Keeps a round current, by default the present one. @param changes it is also read again when this changes */
export function useSheet(round: string | null, changes = 0): Reading<RoundSheet & { index: number }> {
  return useAnswer(async () => {
    const answer = await commands.call("GET /api/round", { query: round ? { round } : {} });
    if (!answer.ok) return answer;
    const { value, index } = answer;
    batch(() => {
      for (const { fixture } of [...value.matches, ...value.moved, ...value.questions])
        fixtures.put(fixture, index);
      if (!round) presentGame.value = value.game;
    });
    return { ...answer, value: { ...value, index } };
  }, [round, changes, useRoundChanges()]);
}
