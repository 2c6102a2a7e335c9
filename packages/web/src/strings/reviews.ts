// The words of the desk's reviews of payments.

const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

export const reviews = {
  title: "Reviews",
  open: "Review",
  empty: "No withdrawals awaiting review.",
  more: (count: number) => `${count} more will appear as you clear these.`,
  withdraws: (amount: string) => `is withdrawing ${amount}`,
  chargesBack: (amount: string) => `has a chargeback of ${amount}`,
  profit: (amount: string) => `${amount} of profit to review`,
  causes: {
    person: "This customer's unreviewed profit is over the limit.",
    week: "Total unreviewed profit across all customers is over the 7-day limit.",
  },
  sent: "This withdrawal has already been sent to the provider, so the review cannot stop it.",
  chargeback:
    "The customer had already withdrawn this deposit or requested a withdrawal. Approving releases their pending withdrawals, so first go to Payments and reject any that should not be paid.",
  figures: {
    profit: "Profit to approve",
    earlier: "Of which already withdrawn",
    won: "Won",
    spent: "Lost or in open bets",
    given: "Bonuses, credits and write-offs",
  },
  incomplete:
    "This history is incomplete because it is too long to show or has been partly deleted. Check the customer's page too.",
  unlisted: (amount: string) => `Smaller wins totalling ${amount} are not listed.`,
  won: (singles?: string, accumulators?: string) =>
    [singles && `won ${singles}`, accumulators && `is part of accumulators that won ${accumulators} in all`]
      .filter(Boolean)
      .join(", and "),
  signs: {
    early: "Early result",
    odds: "Odds far above the closing price",
    refunds: (amount: string) => `${amount} refunded`,
  },
  people: (priced: string, settled: string) => `Priced by ${priced}. ${settled && `Settled by ${settled}.`}`,
  toMatch: "View match",
  byFeed: "the feed only",
  byUnknown: "staff or a feed (see the audit log)",
  early: (at: string, end: string) =>
    `The result was entered at ${at}, but the match could not have ended before ${end}.`,
  closedAt: (odds: string) => `closed at ${odds}`,
  cashedOut: "cashed out",
  columns: {
    bet: "Bet",
    pick: "Selection",
    odds: "Odds",
    stake: "Stake",
    profit: "Profit",
    customer: "Refunded to",
    how: "Refund type",
    paid: "Paid",
    onLosers: "On losing selections",
  },
  refunds: {
    cashOut: (bets: number) => counted(bets, "manually priced cash-out"),
    void: (bets: number) => counted(bets, "void bet"),
  },
  tick: "Profit is legitimate",
  approve: (count: number) =>
    count === 0 ? "Approve selected reviews" : `Approve ${counted(count, "review")}`,
  decline: "Decline",
  declineHint:
    "The customer will see your reason, and the funds will be returned to their balance. To reclaim invalid winnings, also correct the result or void the bet.",
  deposit: {
    failed: "This deposit was credited, but the provider reports that it failed.",
    attempt: (failed: string, credited: string) =>
      `Credited under reference ${credited}, but the provider reports that payment ${failed} failed. That may have been an earlier attempt.`,
    takeBack: "Reverse deposit",
    takeBackHint: "This records a chargeback, which may leave the customer in debt.",
    keep: "Let it stand",
    keepHint: "Choose this if the funds did arrive, or if a chargeback has already been entered.",
  },
} as const;
