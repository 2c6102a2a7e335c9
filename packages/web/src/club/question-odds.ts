// The odds of a question for the season, from the organiser's opinion of each team.

/** A favourite is four times as likely as a contender, and so on. */
const WEIGHTS = { favourite: 64, contender: 16, outsider: 4, longShot: 1, out: 0 };
/** In cents. The book takes no odds of 1. */
const ODDS = { least: 101, most: 100_000 };

export type Chance = keyof typeof WEIGHTS;

/** Returns null for a team that is not offered. Odds are rounded down, so backing all teams never wins. */
export function questionOdds(chances: readonly Chance[], overroundBp: number): (number | null)[] {
  const sum = chances.reduce((total, chance) => total + WEIGHTS[chance], 0);
  return chances.map((chance) => {
    if (chance === "out") return null;
    const cents = Math.floor((sum * 1_000_000) / (WEIGHTS[chance] * (10_000 + overroundBp)));
    return Math.min(Math.max(cents, ODDS.least), ODDS.most) / 100;
  });
}
