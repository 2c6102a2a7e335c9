// The slack of an outcome is the one test of the house's risk. kernel/games/risk.ts says why it is enough.

/** What the house may still lose on the outcome before its margin is used up. */
export function slackOf(totalStaked: number, margin: number, liability: number): number {
  return totalStaked + margin - liability;
}
