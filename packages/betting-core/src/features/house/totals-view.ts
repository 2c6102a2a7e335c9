// The house's money as queries show it.

import { SINCE } from "../../base/versions.ts";
import type { BookState } from "../../state/book-state.ts";
import { type MinorUnits, trusted } from "../../base/units.ts";
import type { TotalsView } from "../../views.ts";

export function totalsView(state: BookState): TotalsView {
  const { counters } = state;
  return {
    house: trusted<MinorUnits>(counters.house),
    escrow: trusted<MinorUnits>(counters.escrow),
    balances: trusted<MinorUnits>(counters.balances),
    debts: trusted<MinorUnits>(state.accounts.debts),
    customerFunds: trusted<MinorUnits>(counters.balances + state.accounts.debts),
    openingBankroll: trusted<MinorUnits>(counters.openingBankroll),
    deposits: trusted<MinorUnits>(counters.deposits),
    withdrawals: trusted<MinorUnits>(counters.withdrawals),
    ...(state.version >= SINCE.payments && {
      held: trusted<MinorUnits>(state.payments.waitingSums.withdrawal),
      requested: trusted<MinorUnits>(state.payments.waitingSums.deposit),
      chargebacks: trusted<MinorUnits>(counters.chargebacks ?? 0),
    }),
    exposure: trusted<MinorUnits>(counters.exposure),
    openGames: counters.openGames,
    accounts: state.accounts.count,
    games: state.games.count,
    bets: state.bets.count,
  };
}
