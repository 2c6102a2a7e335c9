// Tells the event stream what the page shows: the markets that are drawn, and in full the picks of the slip.
import { computed, effect } from "@preact/signals";
import type { EventStream, Shown } from "@quorumbook/client";
import { after, games, slip } from "../page/client.ts";
import { router } from "../page/routing.ts";

/** A node takes five such messages a second. */
const EVERY_MS = 250;
/** The limits of the message. */
const GAMES_MAX = 1_000;
const IN_FULL_MAX = 100;
const HELD_MAX = 100;

/** The desk shows stakes and limits of all markets, so it follows everything. */
export const isAtDesk = computed(() => router.path.value.startsWith("/admin"));

/**
 * @param from the log index at which the page has read its lists
 * @param readAgain is called when the page begins to follow markets that it has not followed
 */
export function followShown(stream: EventStream, from: number, readAgain: () => void): void {
  let sent = "";
  let isDue = false;
  const send = (): void => {
    isDue = false;
    const shown = isAtDesk.peek() ? undefined : shownNow();
    const text = JSON.stringify(shown ?? "all");
    if (text === sent) return;
    const start = sent === "" ? from : undefined;
    sent = text;
    if (shown !== undefined) stream.show({ ...shown, held: heldOf(shown.games) }, start);
    else stream.followChanges(start ?? stream.publicIndex);
    if (shown === undefined && start === undefined) readAgain();
  };
  send();
  const sendSoon = (): void => {
    if (!isDue) after(EVERY_MS, send);
    isDue = true;
  };
  games.onShownChanged = sendSoon;
  effect(() => {
    void [slip.picks.value, router.path.value, games.catalog.value];
    sendSoon();
  });
  const pauseIfHidden = (): void => (document.hidden ? stream.pause() : stream.resume());
  pauseIfHidden();
  document.addEventListener("visibilitychange", pauseIfHidden);
}

/** The page of one game shows its stakes, and a pool's dividends follow from them. */
function shownNow(): Shown {
  const own = /^\/games\/(\d+)/.exec(router.path.peek())?.[1];
  const pools = games.shown().filter((id) => games.peek(id)?.pool !== undefined);
  const inFull = [...slip.picks.peek().map(({ gameId }) => gameId), Number(own), ...pools];
  return { games: validIds(games.shown(), GAMES_MAX), inFull: validIds(inFull, IN_FULL_MAX) };
}

/** The lists have brought most markets already. Prices and status may be of two versions, and the older one counts. */
function heldOf(ids: readonly number[]): [number, number][] {
  return ids.slice(0, HELD_MAX).flatMap((id): [number, number][] => {
    const game = games.peek(id);
    return game ? [[id, Math.min(game.pricesVersion, game.statusVersion)]] : [];
  });
}

function validIds(ids: readonly number[], most: number): number[] {
  const valid = [...new Set(ids)].filter((id) => Number.isInteger(id) && id >= 1 && id < 2 ** 31);
  return valid.slice(0, most).sort((one, other) => one - other);
}
