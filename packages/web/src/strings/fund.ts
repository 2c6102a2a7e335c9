// The fund of multiples, as admins read it.
export const fund = {
  title: "Fund of multiples",
  moveIn: "Move money in",
  moveOut: "Move money out",
  figures: {
    fund: "Fund",
    reserved: "Reserved",
    free: "Free",
    staked: "Staked",
    paid: "Paid",
    open: "Open multiples",
  },
  bound: "Whatever the results are, the open multiples pay at most what is reserved.",
  full: "Nothing is free, so the book takes no multiples. Move money in to offer them.",
  olderBook: "This book takes multiples once all nodes run this release.",
  results: "Results that would cost most",
  customers: "Customers who tie up most",
  couldWin: "Could win",
} as const;
