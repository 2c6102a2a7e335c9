// Reads the house's money for an answer.

import type { Services } from "../../services.ts";

export function bookNow({ machine, gateway }: Services) {
  const totals = machine.book.totals();
  const { house, escrow, balances, openingBankroll, deposits, withdrawals } = totals;
  const { exposure, openGames, debts, customerFunds } = totals;
  const money = { house, escrow, balances, openingBankroll, deposits, withdrawals };
  const multiples = machine.book.version >= 3 && { multiples: machine.book.multiples.totals() };
  return { index: gateway.index, ...money, exposure, openGames, debts, customerFunds, ...multiples };
}
