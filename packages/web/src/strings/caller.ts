// Sentences that support reads out to a customer.
export const caller = {
  open: "Your bet is on the book.",
  awaitsResult: "Your bet is on the book. We are waiting for the result.",
  pays: (label: string, amount: string) => `If ${label} wins, you get ${amount}.`,
  poolPays: (label: string, amount: string) =>
    `If ${label} wins, you get your share of the pool, currently an estimated ${amount}.`,
  won: (label: string, paid: string) => `Your bet on ${label} won. We paid ${paid} into your account.`,
  halfWon: (label: string, paid: string) =>
    `Half of your bet on ${label} won, and the other half was returned. We paid you ${paid}.`,
  deadHeat: (label: string, part: string, paid: string) =>
    `${label} finished in a dead heat, so your bet pays ${part} of the full amount. We paid you ${paid}.`,
  lost: (label: string, winner: string | undefined) =>
    `Your bet on ${label} lost.${winner === undefined ? "" : ` The result was: ${winner}.`}`,
  halfLost: (label: string, paid: string) =>
    `Half of your bet on ${label} lost. We returned the other half, ${paid}.`,
  cashedOut: (paid: string) => `You cashed this bet out for ${paid}. The result does not change that.`,
  partSold: (stake: string, price: string, time: string) =>
    `You cashed out ${stake} of your stake for ${price} (${time}).`,
  withdrawn: (label: string) => `${label} was withdrawn.`,
  marketVoid: "We cancelled all bets on this market.",
  push: "The result gave no winner in this market.",
  noWinningBets: "Nobody in the pool backed the winner.",
  legsVoid: "Every leg of this bet was void.",
  betVoid: "We cancelled this bet.",
  refunded: (stake: string) => `Your stake of ${stake} is back in your account.`,
  replaced: (id: number) => `We corrected the odds of this bet. Your stake is now on bet ${id}.`,
  byKey: (id: string) => `A program placed this bet with your key ${id}.`,
  replaces: (id: number) => `This bet replaces bet ${id}, with corrected odds.`,
  corrected: (time: string) => `We changed this bet on ${time}.`,
  score: (from: string, to: string) => `We corrected the score from ${from} to ${to}.`,
  takenBack: (amount: string) => `We took back ${amount}.`,
  paidMore: (amount: string) => `We paid you ${amount}.`,
  reason: (reason: string) => `The reason was: “${reason}”`,
  refused: (label: string, stake: string) => `Your live bet of ${stake} on ${label} was not placed.`,
  stopped: "Betting was stopped while it waited, as it is after a goal.",
  priceFell: "The price changed while it waited.",
  keptStake: "You kept your stake.",
  multipleOpen: (decided: number, count: number, most: string) =>
    `Your bet is on the book: ${decided} of its ${count} picks are decided. It pays up to ${most}.`,
  multiplePaid: (paid: string) => `Your bet is decided. We paid ${paid} into your account.`,
  multipleLost: (labels: string) => `Your bet lost, because of ${labels}.`,
  payments: {
    deposit: {
      requested: (amount: string) =>
        `We are waiting for your deposit of ${amount}. It counts once our cashier has confirmed it.`,
      confirmed: (amount: string) => `Your deposit of ${amount} has arrived, and is in your account.`,
      failed: (amount: string) => `Your deposit of ${amount} did not reach us.`,
      cancelled: (amount: string) => `Your request to deposit ${amount} was cancelled.`,
    },
    withdrawal: {
      requested: (amount: string) =>
        `Your withdrawal of ${amount} has left your balance, and still waits for our cashier.`,
      confirmed: (amount: string) => `We have paid out your withdrawal of ${amount}.`,
      failed: (amount: string) =>
        `Your withdrawal of ${amount} could not be paid. It is back in your account.`,
      cancelled: (amount: string) =>
        `Your withdrawal of ${amount} was cancelled. It is back in your account.`,
    },
  },
  chargeback: (amount: string) => `Your bank or card took ${amount} back, so we took that from your balance.`,
  cashOut: {
    offered: (price: string) => `You can cash out for ${price} now.`,
    stopped: "You cannot cash out while betting on a pick is suspended or closed.",
    pool: "A bet in a pool cannot be cashed out.",
    noOdds: "You cannot cash out while an outcome of this market has no odds.",
    noOffer: "We offer no cash-out for this bet at the current odds. It stands until its result.",
  },
  most: {
    single: (amount: string) => `You can stake up to ${amount} on this now.`,
    combined: (amount: string) => `You can combine these picks, and stake up to ${amount} on them now.`,
    stopped: "This market takes no bets now.",
    onBreak: "You cannot bet during your time-out or self-exclusion.",
    setBy: {
      price: "We take no more than that from anybody at the moment.",
      terms: "That is the most that we take from your account.",
      balance: "That is your balance.",
      limit: "That is what your own limit leaves.",
    },
  },
  notCombined: (why: string) => `You cannot combine these picks. ${why}`,
  cutLegs:
    "A void pick counts as odds of 1, and half results, dead heats and deductions lower a pick's odds.",
  deduction: (percent: number) =>
    `That is after a deduction of ${percent}% from the winnings, because another runner was withdrawn.`,
} as const;
