// A book with a cashier gets every safety rule and guard by default. A test of something else turns them off by name.

export const NO_SAFETY_RULES = {
  refuseGuessedPrices: false,
  oddsLadder: false,
  pendingMoney: false,
  reviewProfit: null,
  risk: null,
  inPlay: null,
  payoutsByClaim: false,
  finalWithdrawals: false,
  archiveEarly: false,
  confirmResults: "oneSource",
  verifiedOnly: false,
  linkAccounts: false,
  confirmLoosening: false,
  promptLimits: false,
  showNotices: false,
} as const;

export const NO_GUARDS = { QUORUMBOOK_SECOND_PERSON: "none", QUORUMBOOK_ADMIN_SECOND_FACTOR: "0" } as const;

/** The change of the rules that gives an unused book such a cashier. Its servers need `NO_GUARDS`. */
export const FIRST_CASHIER = { ...NO_SAFETY_RULES, payments: "cashier", bankroll: 100_000_000 } as const;

/** The settings of a new book that has a cashier, and only these other rules. */
export function bareCashier(rules: object = {}): Record<string, string> {
  return {
    ...NO_GUARDS,
    QUORUMBOOK_BANKROLL: "100000000",
    QUORUMBOOK_NO_BACKUP: "1",
    QUORUMBOOK_SESSION_IDLE: "2592000",
    QUORUMBOOK_RULES: JSON.stringify({ ...NO_SAFETY_RULES, payments: "cashier", ...rules }),
  };
}
