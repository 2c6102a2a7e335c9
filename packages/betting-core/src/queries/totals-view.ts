// The house's money as queries show it.

import type { BookState } from "../all-features/book-state.ts";
import { type MinorUnits, trusted } from "../kernel/base/units.ts";
import { SINCE } from "../kernel/base/versions.ts";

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

/** The house's money. balances + held + escrow + house = openingBankroll + deposits − chargebacks − withdrawals, always. */
export interface TotalsView {
  readonly house: MinorUnits;
  /** Stakes and margins of unsettled games, and the fund of multiples. */
  readonly escrow: MinorUnits;
  /** This is the sum over all accounts. */
  readonly balances: MinorUnits;
  /** Sum of what balances are below 0, as far as ledger rows are written. */
  readonly debts: MinorUnits;
  /** balances + debts: the sum of the positive balances. The house also owes what is `held`. */
  readonly customerFunds: MinorUnits;
  readonly openingBankroll: MinorUnits;
  readonly deposits: MinorUnits;
  /** The sum of the withdrawals that were paid out. */
  readonly withdrawals: MinorUnits;
  /** From version 3 on: withdrawals that wait, deposits that wait, and all chargebacks. */
  readonly held?: MinorUnits;
  readonly requested?: MinorUnits;
  readonly chargebacks?: MinorUnits;
  /** Sum of the worst cases of unsettled games. */
  readonly exposure: MinorUnits;
  /** Games neither settled nor voided. */
  readonly openGames: number;
  readonly accounts: number;
  readonly games: number;
  readonly bets: number;
}
