// Sentences that support reads out to a customer.
export const caller = {
  open: "Your bet is open.",
  awaitsResult: "Your bet is open. We are waiting for the result.",
  pays: (label: string, amount: string) => `If ${label} wins, you will receive ${amount}.`,
  poolPays: (label: string, amount: string) =>
    `If ${label} wins, you will receive a share of the pool, currently estimated at ${amount}.`,
  won: (label: string, paid: string) => `Your bet on ${label} won. We paid ${paid} into your account.`,
  halfWon: (label: string, paid: string) =>
    `Half of your bet on ${label} won, and the other half was refunded. We paid you ${paid}.`,
  deadHeat: (label: string, part: string, paid: string) =>
    `${label} finished in a dead heat, so your bet pays ${part} of the full amount. We paid you ${paid}.`,
  lost: (label: string, winner: string | undefined) =>
    `Your bet on ${label} lost.${winner === undefined ? "" : ` The result was: ${winner}.`}`,
  finalScore: (score: string) => `The match ended ${score}.`,
  halfLost: (label: string, paid: string) =>
    `Half of your bet on ${label} lost. We refunded the other half (${paid}).`,
  cashedOut: (paid: string) => `You cashed out this bet for ${paid}, so the result does not affect it.`,
  partSold: (stake: string, price: string, time: string) =>
    `You cashed out ${stake} of your stake for ${price} (${time}).`,
  withdrawn: (label: string) => `${label} was withdrawn.`,
  marketVoid: "We voided all bets on this market.",
  push: "The result was a push, so your bet neither won nor lost.",
  noWinningBets: "Nobody in the pool backed the winner.",
  legsVoid: "Every leg of this bet was void.",
  betVoid: "We voided this bet.",
  refunded: (stake: string) => `Your stake of ${stake} is back in your account.`,
  replaced: (id: number) => `We corrected the odds on this bet. Your stake has moved to bet ${id}.`,
  byKey: (id: string) => `This bet was placed with your API key ${id}.`,
  replaces: (id: number) => `This bet replaces bet ${id}, with corrected odds.`,
  corrected: (time: string) => `We amended this bet on ${time}.`,
  score: (from: string, to: string) => `We corrected the score from ${from} to ${to}.`,
  takenBack: (amount: string) => `We deducted ${amount}.`,
  paidThen: (amount: string) => `That change added ${amount} at the time.`,
  paidAllThen: "That is when the money reached your account.",
  includesPart: (amount: string) => `The total includes the ${amount} from this change.`,
  reason: (reason: string) => `The reason was: “${reason}”`,
  refused: (label: string, stake: string) => `Your in-play bet of ${stake} on ${label} was not placed.`,
  stopped: "Betting was suspended during the in-play delay, for example after a goal.",
  priceFell: "The odds changed during the in-play delay.",
  keptStake: "No stake was deducted.",
  multipleOpen: (decided: number, count: number, most: string) =>
    `Your bet is open, with ${decided} of ${count} selections settled. It could return up to ${most}.`,
  multiplePaid: (paid: string) => `Your bet has been settled. We paid ${paid} into your account.`,
  multipleLost: (labels: string) => `Your bet lost because ${labels} did not win.`,
  payments: {
    deposit: {
      requested: (amount: string) =>
        `Your deposit of ${amount} is pending. It will be credited once our cashier confirms it.`,
      confirmed: (amount: string) => `Your deposit of ${amount} has been credited to your account.`,
      failed: (amount: string) => `We did not receive your deposit of ${amount}.`,
      cancelled: (amount: string) => `Your request to deposit ${amount} was cancelled.`,
    },
    withdrawal: {
      requested: (amount: string) =>
        `Your withdrawal of ${amount} has been deducted from your balance and is awaiting processing.`,
      confirmed: (amount: string) => `We have paid out your withdrawal of ${amount}.`,
      failed: (amount: string) =>
        `Your withdrawal of ${amount} could not be paid. The money is back in your account.`,
      cancelled: (amount: string) =>
        `Your withdrawal of ${amount} was cancelled. The money is back in your account.`,
    },
  },
  chargeback: (amount: string) =>
    `Your bank or card issuer reversed a payment of ${amount}, so we deducted it from your balance.`,
  cashOut: {
    offered: (price: string) => `You can cash out for ${price} now.`,
    stopped: "You cannot cash out while betting is suspended or closed on any of your selections.",
    pool: "Pool bets cannot be cashed out.",
    noOdds: "You cannot cash out until every selection in this market has odds.",
    noOffer:
      "Cash out is not available for this bet at the current odds. The bet stands until it is settled.",
  },
  most: {
    single: (amount: string) => `You can currently stake up to ${amount} on this selection.`,
    combined: (amount: string) => `You can combine these selections and stake up to ${amount} on them now.`,
    stopped: "This market is not accepting bets right now.",
    onBreak: "You cannot bet during your time-out or self-exclusion.",
    setBy: {
      price: "That is the current maximum for all customers.",
      terms: "That is the maximum for your account.",
      balance: "That is your available balance.",
      limit: "That is the most you can stake within the limit you set.",
    },
  },
  notCombined: (why: string) => `You cannot combine these selections. ${why}`,
  cutLegs:
    "A void selection is settled at odds of 1.00. Half wins, half losses, dead heats and deductions reduce a selection's odds.",
  deduction: (percent: number) =>
    `That is after a ${percent}% deduction from your winnings, because another runner was withdrawn.`,
} as const;
