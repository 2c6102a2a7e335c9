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
  seasonRows: { start: "New season", offset: "Offset for an earlier season" },
  rows: { chargeback: "Chargeback", returned: "Withdrawal returned", allowance: "Allowance" },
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
