// The address of a slip. It has only the picks: whoever opens it gets the present odds, and chooses their own stake.

export interface Selection {
  readonly gameId: number;
  readonly outcome: string;
}

/** The most picks that a multiple can have. */
const PICKS_MAX = 32;

export function slipAddress(picks: readonly Selection[]): string {
  return `/slip?picks=${picks.map(({ gameId, outcome }) => `${gameId}-${outcome}`).join()}`;
}

export function readSlipAddress(query: string): Selection[] {
  const picks = new Set(new URLSearchParams(query).get("picks")?.split(","));
  return [...picks].slice(0, PICKS_MAX).flatMap((pick) => {
    const [, gameId, outcome] = /^([1-9]\d{0,9})-(\w+)$/.exec(pick) ?? [];
    return outcome === undefined ? [] : { gameId: Number(gameId), outcome };
  });
}
