// Sums by account, and their order in a table.

import type { BookState } from "../../all-features/book-state.ts";
import type { Standing, Tally } from "./results.ts";

export type Sum = { -readonly [Field in keyof Tally]: number };

export function noTally(): Sum {
  return { result: 0, staked: 0, bets: 0 };
}

export function sumOf(sums: Map<number, Sum>, key: number): Sum {
  let sum = sums.get(key);
  if (sum === undefined) {
    sum = noTally();
    sums.set(key, sum);
  }
  return sum;
}

export function addTo(sum: Sum, { result, staked, bets }: Tally, sign: 1 | -1 = 1): void {
  sum.result += sign * result;
  sum.staked += sign * staked;
  sum.bets += sign * bets;
}

/** Whether the account takes part in the tables of that season. */
export function competes({ disabledMembers }: BookState, account: number, season: number): boolean {
  return season < (disabledMembers.get(account)?.fromSeason ?? Number.POSITIVE_INFINITY);
}

/** Ranks the accounts that have a result, if only of a partial cash-out, the best first. Equal results share a rank, and the older account comes first. */
export function ranked(state: BookState, sums: ReadonlyMap<number, Tally>, season: number): Standing[] {
  const rows = [...sums].filter(
    ([account, { bets, staked }]) => (bets > 0 || staked > 0) && competes(state, account, season),
  );
  rows.sort(([one, ones], [other, others]) => others.result - ones.result || one - other);
  let rank = 0;
  return rows.map(([account, { result, staked, bets }], place) => {
    if (result !== rows[place - 1]?.[1].result) rank = place + 1;
    return { rank, userId: state.accounts.nameOf(account), result, staked, bets };
  });
}
