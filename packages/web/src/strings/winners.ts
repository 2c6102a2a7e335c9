// The words of the desk's screen of winners.
const matches = (count: number): string => (count === 1 ? "1 match" : `${count} matches`);

export const winners = {
  title: "Winners",
  order: "Rank by",
  orders: [
    { value: "closing", text: "Closing price" },
    { value: "moves", text: "Price moves" },
    { value: "goals", text: "Goals" },
    { value: "profit", text: "Profit" },
  ],
  explained: {
    closing: "These customers beat the closing price. A score above 4 is rarely down to luck.",
    moves: "These customers took odds at least 5% higher than those on offer ten minutes later.",
    goals:
      "These customers bet in the minute before a goal or red card, or after it happened but before it was reported.",
    profit: "These customers have won the most. Over a small sample, this is mostly luck.",
  },
  nobody: {
    closing:
      "No one beat the closing price in this period. This ranking only covers markets whose odds moved before the start.",
    moves: "No bets were placed just before a price move in this period.",
    goals: "No bets were placed just before a goal or red card in this period.",
    profit: "No customers made a profit in this period.",
  },
  period: "Period",
  periods: [
    { value: "1", text: "24 hours" },
    { value: "7", text: "7 days" },
    { value: "30", text: "30 days" },
  ],
  shortened: (from: string) =>
    `Over a million selections were backed in this period, so only those since ${from} are included.`,
  customer: "Customer",
  score: "Score",
  edge: "Closing line value",
  matches: "Matches",
  staked: "Staked",
  profit: "Profit",
  signs: "Flags",
  beforeMove: "Before a price move",
  beforeGoal: "Before a goal or red card",
  inMatches: (sign: string, count: number) => `${sign}: ${matches(count)}`,
  withOthers: (count: number) =>
    count === 1 ? "Similar bets to 1 other customer" : `Similar bets to ${count} other customers`,
  accounts: (count: number) => `${count} linked accounts`,
  hasTerms: "Custom terms",
  back: "All winners",
  file: "View customer",
  tighten: "Tighten terms",
  tightenHint: "The terms apply to new bets. Only an admin can relax them.",
  together: "Others who took the same price within a minute",
  sharedMatches: matches,
  picks: "Latest selections",
  noPicks: "This customer placed no bets in this period.",
  pick: "Selection",
  single: (id: number) => `Bet ${id}`,
  leg: (id: number) => `Leg of accumulator ${id}`,
  stake: "Stake",
  odds: "Odds",
  closingOdds: "Closing odds",
} as const;
