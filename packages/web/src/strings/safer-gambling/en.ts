export const en = {
  firstLimit: {
    title: "Set a deposit limit",
    intro:
      "Decide how much you want to pay in at most. The limit applies at once, and raising it takes 24 hours.",
    amount: "Deposit limit",
    period: "Period",
    save: "Set the limit and deposit",
    decline: "Deposit without a limit",
  },
  net: (amount: string, since: string) =>
    `Since ${since}, your deposits less your withdrawals come to ${amount}.`,
  review: "Please look at your statement and your limits.",
  open: "Open my account",
  reviewed: "I have looked at them",
  limitsWait: (at: string) => `From ${at} you can confirm the higher limits that you asked for.`,
  limitsDue: "The higher limits that you asked for apply only if you confirm them.",
  confirmLimits: "Confirm higher limits",
  keepLimits: "Keep my limits",
  longBreak: "After that date it goes on until you end it yourself.",
  endBreak: "End my self-exclusion",
  wantsToReturn: "I have thought about it, and I want to bet again",
  lag: "Live broadcasts and the scores on this page are delayed. Other people may know more than you do.",
  rules: {
    bets: [
      "When a bet stands",
      "A bet stands once it has a number under My bets. It gets the odds that you accepted, and you cannot take it back. We may refuse a bet, or limit its stake.",
    ],
    inPlay: [
      "Betting in play",
      "A bet in play may have to wait, and the bet slip says for how long. It is refused if the market stops meanwhile, or if the odds move further than you accepted. Television, radio and streams show a match late, so we and other customers may know of a goal before you do. If a goal or a red card is taken back, we may void all bets and cash-outs that were priced with it, whichever side they favour. Until then they stand.",
    ],
    results: [
      "Results",
      "A bet on a match covers regular time with stoppage time, unless its market names another period. A line counts from the start of the match. A winning bet pays its stake times its odds, rounded down. In a pool the odds are an estimate until betting closes.",
    ],
    lines: [
      "Lines and dead heats",
      "If the result is exactly on the line, your stake comes back. A quarter line can be half won or half lost. In a dead heat, those who tie share the remaining places, and the payout is divided accordingly.",
    ],
    voids: [
      "Void bets",
      "A void bet returns its stake. In an abandoned match, markets that are already decided stand, and the others are void. A postponed match counts as abandoned if it gets no new start within 48 hours. A bet placed after the real start is void, unless it was placed as a live bet.",
    ],
    runners: [
      "Non-runners",
      "Bets on a withdrawn runner are void. Up to 90 % may be deducted from the winnings of earlier bets on the other runners. Your bet shows any deduction.",
    ],
    corrections: [
      "Mistakes",
      "If a result was wrong, we settle again, and take back what was paid by mistake. We may void a bet that came too late, replace one at wrong odds by one at the right odds, and undo a cash-out at a wrong price. Your statement shows each correction.",
    ],
    breaks: [
      "Limits and self-exclusion",
      "You can limit your deposits, stakes and losses, take a time-out or exclude yourself, under Account. You cannot end a time-out or a self-exclusion early, and open bets stand during both.",
    ],
  },
  multiples: (most: string) => [
    "Accumulators",
    `A void leg counts as odds of 1. Picks that depend on each other cannot be separate legs. Your open accumulators together can pay at most ${most}.`,
  ],
  cashOut: (cut: string) => [
    "Cash-out",
    `A cash-out ends your bet at the price shown, and is not always offered. At quoted odds, the price is the present worth of the bet less ${cut}.`,
  ],
};
