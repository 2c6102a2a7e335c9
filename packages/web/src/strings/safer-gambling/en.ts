export const en = {
  firstLimit: {
    title: "Set a deposit limit",
    intro:
      "Choose the maximum amount you want to deposit. The limit applies immediately, but you must wait 24 hours for any increase.",
    amount: "Deposit limit",
    period: "Period",
    save: "Set limit and deposit",
    decline: "Deposit without a limit",
  },
  net: (amount: string, since: string) =>
    `Your net deposits (deposits minus withdrawals) since ${since} are ${amount}.`,
  review: "Please review your statement and limits.",
  open: "Go to my account",
  reviewed: "I have reviewed them",
  limitsWait: (at: string) => `You can confirm your limit increase from ${at}.`,
  limitsDue: "Your limit increase will only take effect if you confirm it.",
  confirmLimits: "Confirm higher limits",
  keepLimits: "Keep my limits",
  longBreak: "After that date, your exclusion continues until you choose to end it.",
  endBreak: "End my self-exclusion",
  wantsToReturn: "I have considered this carefully and want to resume betting",
  lag: "Live broadcasts and the scores on this page are delayed. Others may have more up-to-date information.",
  rules: {
    bets: [
      "Bet acceptance",
      "A bet stands once it appears with a number under My bets. It is placed at the odds you accepted, and you cannot cancel it. We may refuse any bet or limit its stake.",
    ],
    inPlay: [
      "In-play betting",
      "In-play bets may be subject to a delay, which is shown on the bet slip. A bet is rejected if the market is suspended or closed during the delay, or if the odds move further than you accepted. TV, radio and streams are delayed, so we and other customers may know about a goal before you do. If a goal or red card is overturned, we may void all bets and cash-outs priced on it, whichever side they favour. Unless we void them, those bets and cash-outs stand.",
    ],
    results: [
      "Results",
      "Match bets are settled on regular time plus stoppage time, unless the market states otherwise. Handicaps and totals count from the start of the match. A winning bet returns the stake multiplied by the odds, rounded down. Pool odds are estimates until betting closes.",
    ],
    lines: [
      "Lines and dead heats",
      "If the result lands exactly on the line, your stake is refunded. A bet on a quarter line can be half won or half lost. In a dead heat, the tied selections share the remaining places, and returns are reduced in proportion.",
    ],
    voids: [
      "Void bets",
      "Stakes on void bets are refunded. If a match is abandoned, markets already decided stand and all others are void. A postponed match is treated as abandoned unless a new start time is set within 48 hours. Bets placed after the actual start are void, unless placed as in-play bets.",
    ],
    runners: [
      "Non-runners",
      "Bets on a withdrawn runner are void. Up to 90% may be deducted from the winnings of earlier bets on the other runners. Any deduction is shown on your bet.",
    ],
    corrections: [
      "Errors",
      "If a result was incorrect, we resettle the affected bets and reclaim anything paid in error. We may void a late bet, replace a bet at incorrect odds with one at the correct odds, and reverse a cash-out at an incorrect price. Every correction appears on your statement.",
    ],
    breaks: [
      "Limits and self-exclusion",
      "Under Account, you can set deposit, stake and loss limits, take a time-out or self-exclude. You cannot end a time-out or self-exclusion early, and open bets stand during both.",
    ],
  },
  multiples: (most: string) => [
    "Accumulators",
    `A void leg is settled at odds of 1. Related selections cannot be combined as separate legs. The maximum total payout across your open accumulators is ${most}.`,
  ],
  cashOut: (cut: string) => [
    "Cash-out",
    `Cashing out settles your bet for the amount shown, but is not always available. On fixed-odds markets, we offer the current value of your bet less a ${cut} margin.`,
  ],
};
