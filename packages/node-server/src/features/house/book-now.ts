// Reads the house's money for an answer.

import type { Services } from "../../services.ts";

export function bookNow({ machine, gateway }: Services) {
  const totals = machine.book.totals();
  const { house, escrow, balances, openingBankroll, deposits, withdrawals } = totals;
  const { exposure, openGames, debts, customerFunds } = totals;
  const money = { house, escrow, balances, openingBankroll, deposits, withdrawals };
  return { index: gateway.index, ...money, exposure, openGames, debts, customerFunds };
}
