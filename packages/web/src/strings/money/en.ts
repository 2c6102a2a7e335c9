export const en = {
  payments: {
    title: "Payments",
    kinds: { deposit: "Deposit", withdrawal: "Withdrawal", chargeback: "Chargeback" },
    states: { requested: "Waiting", confirmed: "Done", failed: "Failed", cancelled: "Cancelled" },
    number: (id: number) => `no. ${id}`,
    depositWaits: (amount: string) => `Your deposit of ${amount} counts when the money has arrived.`,
    withdrawalWaits: (amount: string) => `Your withdrawal of ${amount} waits to be paid.`,
    pay: "Pay now",
    cancel: "Cancel",
  },
  review: {
    badge: "Being checked",
    note: "We are checking this withdrawal before we pay it. That is routine for winnings.",
  },
  howToPay: {
    title: (amount: string) => `How to pay ${amount}`,
    reference: "Give this reference with your payment:",
    notSetUp:
      "This site has not set up a way to pay yet. Ask its staff how to pay before you send any money.",
  },
  withdraw: {
    most: (amount: string) => `You can withdraw up to ${amount}.`,
    goesTo: "The money goes to:",
    byProvider: "The money goes to your account with our payment provider.",
    where: "Where should the money go?",
    whereHint: "The account holder's name, and the IBAN or account number.",
    change: "Use another account",
    password: "Your password",
    check: "Check where the money goes",
    unsentOnly: "A change applies only to withdrawals that we have not begun to pay.",
    save: "Save",
    signInAgain: "To change the account, sign out and sign in again first.",
    wrongIban: "This IBAN has a wrong, missing or extra character. Please check it.",
    inTwo: (free: string, rest: string) =>
      `Make two withdrawals, so that ${free} need not wait while we check the other ${rest}.`,
    restFailed: (amount: string) => `There was a problem with the second withdrawal, of ${amount}.`,
    final: "The amount leaves your balance at once, and you cannot cancel the withdrawal.",
    finalUnlessChecked:
      "The amount leaves your balance at once. You can cancel only if we hold it for a check.",
  },
  seasonRows: { start: "New season", offset: "Offset for an earlier season" },
  rows: {
    credit: "Credit",
    creditReversed: "Credit reversed",
    chargeback: "Chargeback",
    returned: "Withdrawal returned",
    allowance: "Allowance",
  },
  allowance: {
    rule: (amount: string, days: number) =>
      `Once ${days === 1 ? "a day" : `in ${days} days`} you can fill your play money up to ${amount}. Open bets count.`,
    claim: (amount: string) => `Add ${amount}`,
    claimed: (amount: string) => `${amount} added.`,
    next: (time: string) => `You can do that again from ${time}.`,
  },
  table: {
    title: "Leaderboard",
    period: "Period",
    periods: { week: "This week", month: "This month", all: "All time" },
    columns: { rank: "Rank", member: "Member", bets: "Bets", staked: "Staked", result: "Result" },
    you: "You",
    member: (id: string) => `Member ${id}`,
    nobody: "No bet was decided in this period.",
    howTitle: "How it counts",
    how: "A result is what decided bets paid, less their stakes. Gifts and void bets do not count. Equal results share a rank. The week ends on Sunday at midnight UTC.",
  },
};
