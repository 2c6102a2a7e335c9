import { computed, signal } from "@preact/signals";
import type { PointsGame } from "@quorumbook/client";
import { rules, session } from "./client.ts";

/** These are versions of `SINCE`, which the first load does not import. */
const ROUNDS_SINCE = 4;
const POINTS_SINCE = 5;
const KEPT_PICKS_SINCE = 6;

/** The game of the present season, once a screen has read it. It is null in a season of money. */
export const presentGame = signal<PointsGame | null | undefined>(undefined);

/** The season is for points without side bets, so the page shows no money. */
export const isPointsOnly = computed(() => rules.value?.pointsOnly === true && presentGame.value !== null);

/** The rules are read once, and a new season can begin while the page is open. */
export const isRoundFirst = computed(() => {
  const game = presentGame.value === undefined ? rules.value?.seasonGame : presentGame.value;
  return hasPoints() && !!game && (isPointsOnly.value || session.state.value.type !== "guest");
});

/** The address of the list of prices. */
export function listPath(): string {
  return isRoundFirst.value ? "/matches" : "/";
}

/** Whether the club can choose to play for points. */
export function hasPoints(): boolean {
  return rules.value?.table === true && rules.value.version >= POINTS_SINCE;
}

/** An older book calls a postponed match off after 48 hours. */
export function keepsPostponedPicks(): boolean {
  return isRoundFirst.value && (rules.value?.version ?? 1) >= KEPT_PICKS_SINCE;
}

export function hasRounds(): boolean {
  return rules.value?.table === true && rules.value.version >= ROUNDS_SINCE;
}

export function showsPicks(): boolean {
  return rules.value?.showPicks === true && rules.value.payments === "none";
}
