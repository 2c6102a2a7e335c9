// The book counts sold bets and the house's hedges of them as stakes, but nobody has that money on the game.

interface Staked {
  readonly outcomes: readonly { readonly staked: number }[];
}

/** What customers have on a game. @param cashedOut from the game's details, which may be newer than the game */
export function standingStakes({ outcomes }: Staked, cashedOut: readonly number[] = []): number {
  return outcomes.reduce((sum, { staked }, at) => sum + Math.max(0, staked - (cashedOut[at] ?? 0)), 0);
}
