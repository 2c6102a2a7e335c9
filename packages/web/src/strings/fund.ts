// The fund of multiples, as admins read it.
export const fund = {
  title: "Fund of accumulators",
  moveIn: "Move money in",
  moveOut: "Move money out",
  figures: {
    fund: "Fund",
    reserved: "Reserved",
    free: "Free",
    staked: "Staked",
    paid: "Paid",
    open: "Open accumulators",
  },
  bound: "Whatever the results are, the open accumulators pay at most what is reserved.",
  full: "Nothing is free, so the book takes no accumulators. Move money in to offer them.",
  olderBook: "This book takes accumulators once all nodes run this release.",
  results: "Results that would cost most",
  customers: "Customers who tie up most",
  couldWin: "Could win",
} as const;
