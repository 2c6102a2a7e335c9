// The columns of `quorumbook report`.

export const BETTING_FIGURES = ["turnover", "refunds", "payouts", "corrections", "result"] as const;
export const ACCOUNT_FIGURES = [
  "deposits",
  "withdrawals",
  "gifts",
  "writeOffs",
  "customerFunds",
  "debts",
] as const;
export const PAYMENT_FIGURES = ["requested", "held", "chargebacks"] as const;
/** These stand after all other columns, so that a script finds those in their places. A match has no credits. */
export const LAST_FIGURES = ["settledResult", "openStakes", "credits"] as const;

export type ReportFigure =
  | "bets"
  | (typeof BETTING_FIGURES | typeof ACCOUNT_FIGURES | typeof PAYMENT_FIGURES | typeof LAST_FIGURES)[number];

export const REPORT_FIGURES: readonly ReportFigure[] = [
  "bets",
  ...BETTING_FIGURES,
  ...ACCOUNT_FIGURES,
  ...PAYMENT_FIGURES,
  ...LAST_FIGURES,
];

/** A report by payment adds nothing up, so it is not among these. */
export const GROUPINGS = ["day", "match", "customer"] as const;
