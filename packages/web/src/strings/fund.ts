// The fund of multiples, as admins read it.
export const fund = {
  title: "Accumulators",
  moveIn: "Transfer in",
  moveOut: "Transfer out",
  figures: {
    fund: "Fund",
    reserved: "Reserved",
    free: "Available",
    staked: "Staked",
    paid: "Paid",
    open: "Open accumulators",
  },
  bound: "The reserved amount covers all open accumulators, whatever the results.",
  full: "No funds are available, so accumulators are not being accepted. To accept them, transfer money into the fund.",
  olderBook: "Accumulators will be available once all nodes run this release.",
  results: "Largest liabilities by result",
  customers: "Largest liabilities by customer",
  couldWin: "Potential payout",
} as const;
