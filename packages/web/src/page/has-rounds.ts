import { computed, signal } from "@preact/signals";
import type { PointsGame } from "@quorumbook/client";
import { rules, session } from "./client.ts";

/** The game of the present season, once a screen has read it. It is null in a season of money. */
export const presentGame = signal<PointsGame | null | undefined>(undefined);

/** The season is for points without side bets, so the page shows no money. */
export const isPointsOnly = computed(() => rules.value?.pointsOnly === true && presentGame.value !== null);

/** The rules are read once, and a new season can begin while the page is open. */
export const isRoundFirst = computed(() => {
  const game = presentGame.value === undefined ? rules.value?.seasonGame : presentGame.value;
  return hasRounds() && !!game && (isPointsOnly.value || session.state.value.type !== "guest");
});

/** The address of the list of prices. */
export function listPath(): string {
  return isRoundFirst.value ? "/matches" : "/";
}

export function hasRounds(): boolean {
  return rules.value?.table === true;
}

export function showsPicks(): boolean {
  return rules.value?.showPicks === true && rules.value.payments === "none";
}
