// The words that tell a match which must have a winner from one of a league, which has no extra time.

const CUP =
  /cup|copa|coppa|coupe|pokal|beker|ta[cç]a\b|troph|shield|\bvase\b|uefa|fifa|conmebol|concacaf|libertadores|\beuro\b|(champions|europa|conference|nations) league|relegation/i;
const KNOCK_OUT_ROUND = /final|semi|quarter|round of|last \d|play-?off|knock-?out|^(qf|sf|r16)$/i;

export function isKnockOutRound(round: string): boolean {
  return KNOCK_OUT_ROUND.test(round);
}

/** Whether any of these names of competitions and rounds is that of a cup or of a knock-out round. */
export function namesKnockOut(...names: readonly (string | undefined)[]): boolean {
  return names.some((name = "") => CUP.test(name) || isKnockOutRound(name));
}
