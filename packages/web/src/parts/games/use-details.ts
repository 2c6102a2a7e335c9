// A game's description and latest stakes. The stream has neither, so they are read again whenever the game has changed.
import { signal } from "@preact/signals";
import type { RouteAnswer } from "@quorumbook/client";
import { commands, serverClock } from "../../page/client.ts";
import type { LiveGame } from "../../stores/games.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";

export type GameDetails = RouteAnswer<"GET /api/games/:id/details">;

const READ_EVERY_MS = 1_000;
/** A new description does not change the game's version. */
const REFRESH_MS = 15_000;

/** Counts the descriptions that this page has written. */
export const descriptionChanges = signal(0);

/** It is undefined until it has been read, and stays so on a node that has no such route. */
export function useDetails({ id, version, status }: LiveGame): GameDetails | undefined {
  const isOver = status === "settled" || status === "voided";
  const period = isOver ? 0 : Math.floor(serverClock.now.value / REFRESH_MS);
  const { value } = useAnswer(
    () => commands.call("GET /api/games/:id/details", { params: { id }, query: {} }),
    [id, useThrottled(version, READ_EVERY_MS), period, descriptionChanges.value],
  );
  return value;
}
