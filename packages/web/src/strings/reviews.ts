// The words of the desk's reviews of payments.

const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

export const reviews = {
  title: "Reviews",
  open: "Review it",
  empty: "No withdrawal waits for a review.",
  more: (count: number) => `${count} more will follow as these are decided.`,
  withdraws: (amount: string) => `withdraws ${amount}`,
  chargesBack: (amount: string) => `has had ${amount} charged back`,
  profit: (amount: string) => `${amount} of profit to review`,
  causes: {
    person: "This person's unreviewed profit has passed its limit.",
    week: "The unreviewed profit of all customers has passed its limit for seven days.",
  },
  sent: "The provider has this withdrawal already, so the review cannot stop it.",
  chargeback:
    "The customer had already withdrawn this deposit, or asked to. Approving releases their waiting withdrawals, so first fail any that should not be paid, under Payments.",
  figures: {
    profit: "Profit to approve",
    earlier: "Of that, withdrawn earlier",
    won: "Won",
    spent: "Lost or still staked",
    given: "Gifts, credits and write-offs",
  },
  incomplete: "There was too much to read, or some of it has been deleted. Check the customer's file too.",
  unlisted: (amount: string) => `Smaller wins of ${amount} are not listed.`,
  won: (amount: string) => `won ${amount}`,
  signs: {
    early: "Early result",
    odds: "Odds far above the closing price",
    refunds: (amount: string) => `${amount} refunded`,
  },
  people: (priced: string, settled: string) => `Priced by ${priced}. ${settled && `Settled by ${settled}.`}`,
  toMatch: "Open the match",
  byFeed: "the feed alone",
  byUnknown: "staff or a feed (the audit log says who)",
  early: (at: string, end: string) => `The result came at ${at}, but the match could not end before ${end}.`,
  closedAt: (odds: string) => `closed at ${odds}`,
  cashedOut: "cashed out",
  columns: {
    bet: "Bet",
    pick: "Pick",
    odds: "Odds",
    stake: "Stake",
    profit: "Profit",
    customer: "Refunded to",
    how: "Refund",
    paid: "Paid",
    onLosers: "On picks that lost",
  },
  refunds: {
    cashOut: (bets: number) => counted(bets, "hand-priced cash-out"),
    void: (bets: number) => counted(bets, "void bet"),
  },
  tick: "The profit is in order",
  approve: (count: number) =>
    count === 0 ? "Approve the ticked reviews" : `Approve ${counted(count, "review")}`,
  request: "Approve withdrawals",
  decline: "Decline",
  declineHint:
    "The money returns to the balance, and the customer reads your reason. To take a false profit back, also correct the result or void the bet.",
  deposit: {
    failed: "It was credited, but the provider says that it has failed.",
    attempt: (failed: string, credited: string) =>
      `It was credited as ${credited}, but the provider says that ${failed} has failed. That may be an earlier attempt.`,
    takeBack: "Take it back",
    takeBackHint: "This books a chargeback, which may leave the customer in debt.",
    keep: "Let it stand",
    keepHint: "Choose this if the money has arrived after all, or if a chargeback has been entered already.",
  },
} as const;
