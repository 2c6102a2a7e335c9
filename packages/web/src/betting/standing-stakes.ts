// The book counts sold bets and the house's hedges of them as stakes, but nobody has that money on the game.

interface Staked {
  readonly outcomes: readonly { readonly staked: number }[];
}

/** What customers have on each outcome. @param cashedOut from the game's details, which may be newer than the game */
export function standingStakes({ outcomes }: Staked, cashedOut: readonly number[] = []) {
  const staked = outcomes.map((outcome, at) => Math.max(0, outcome.staked - (cashedOut[at] ?? 0)));
  return { staked, total: staked.reduce((sum, amount) => sum + amount, 0) };
}
