// How much of a welcome gift cannot be withdrawn yet. It is summed when somebody asks, so a bet pays nothing for it. Not
// part of snapshots or digest.

import type { BookState } from "../../all-features/book-state.ts";
import { GIFT } from "../../kernel/accounts/open-account.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { ownBetsOn } from "../../kernel/settlement/own-bets.ts";
import { owedRows } from "../../kernel/settlement/settlement.ts";
import { accountNow, settlementsAffecting } from "../../kernel/settlement/unwritten-rows.ts";
import { resultChangeOf } from "../results/count-result.ts";
import type { ResultSums } from "../results/results-table.ts";

/** What is locked right after a welcome's row. A gift that only results free is given as a negative amount. */
export function lockedAtWelcome({ ledger }: BookState, row: number): number {
  const rule = ledger.reference.get(row);
  if (rule === GIFT.riskFirst) return 0 - ledger.balance.get(row);
  return rule === GIFT.stakeFirst ? ledger.balance.get(row) : 0;
}

/** An answer that took more ledger rows than this is cached. */
const LOOKS_MAX = 32;

/** What was locked after one of an account's ledger rows. */
interface Known {
  readonly row: number;
  readonly locked: number;
}

/** What an account's bets have done to its gift. */
export interface GiftStanding {
  /** So much of the gift is not freed yet. If that is 0, the other fields mean nothing. */
  readonly unrisked: number;
  /** The open stakes that have not freed any of it. */
  readonly openStake: number;
  /** What sales have gained or lost, together with the payouts of all won bets. The sums do not tell these apart. */
  readonly soldResult: number;
  /** The stakes of the sold bets. */
  readonly sold: number;
  /** Whether some bet was won or lost. */
  readonly hasResults: boolean;
}

export class LockedGifts {
  /** The cached answer of each account. */
  readonly #known = new Map<number, Known>();

  standingOf(state: BookState, account: number): GiftStanding {
    const oldest = oldestKnown(state, account);
    const gift = oldest.locked < 0 ? 0 - oldest.locked : this.lockedOf(state, account);
    // A gift of version 2 is freed by placing singles. It knows no multiples, so only they need the sums.
    if (gift === 0 || (oldest.locked > 0 && state.newestMultiples.get(account) === undefined))
      return { unrisked: gift, openStake: 0, soldResult: 0, sold: 0, hasResults: false };
    return { ...afterResults(state, account, gift), openStake: accountNow(state, account).openStake };
  }

  /** Amortized O(1). */
  lockedOf(state: BookState, account: number): number {
    const { accounts, ledger, bets, departures } = state;
    const oldest = oldestKnown(state, account);
    if (oldest.locked < 0) return afterResults(state, account, 0 - oldest.locked).unrisked;
    const cached = this.#known.get(account);
    const known = cached !== undefined && cached.row > oldest.row ? cached : oldest;
    const newest = accounts.lastPosting.get(account);
    let { locked } = known;
    let looks = 0;
    for (let row = newest; row > known.row && locked > 0; row = ledger.previous.get(row), looks++) {
      if (ledger.cause.get(row) !== CAUSE.stake) continue;
      const bet = ledger.reference.get(row);
      // A bet that replaces another one is the same stake again.
      if (departures.replaced(bet) === undefined) locked = Math.max(0, locked - bets.stake.get(bet));
    }
    if (looks > LOOKS_MAX) this.#known.set(account, { row: newest, locked });
    return locked;
  }
}

/** Returns what was locked after the account's last archived row, or else after its welcome. */
function oldestKnown(state: BookState, account: number): Known {
  const { accounts, archive } = state;
  const archived = archive.accounts.row.get(account);
  if (archived !== 0) return { row: archived, locked: archive.accounts.locked.get(account) };
  const row = accounts.opening.get(account);
  return { row, locked: lockedAtWelcome(state, row) };
}

/** Takes the stakes of won and lost bets off the gift, also those of a settlement that is still pending. */
function afterResults(state: BookState, account: number, gift: number): Omit<GiftStanding, "openStake"> {
  const { accounts, order, results } = state;
  let locked = gift;
  let soldResult = 0;
  let sold = 0;
  const count = (sums: ResultSums | undefined): void => {
    if (sums === undefined) return;
    locked -= sums.staked - sums.sold;
    soldResult += sums.result + sums.staked - sums.sold;
    sold += sums.sold;
  };
  const standing = () => ({ unrisked: Math.max(0, locked), soldResult, sold, hasResults: locked < gift });
  count(results.totalOf(account));
  const pending = settlementsAffecting(state, account);
  const corrections = pending.filter(({ before }) => before !== null);
  for (const settlement of [...corrections, ...pending.filter(({ before }) => before === null)]) {
    const { game, before, done, effects } = settlement;
    const from = order.betAt(game, done + 1);
    for (const bet of ownBetsOn(state, account, game, from, accounts.lastPosting.get(account))) {
      // A first result only frees more, and all corrections are counted by now.
      if (locked <= 0 && before === null) return standing();
      count(resultChangeOf(state, settlement, bet, owedRows(state, settlement, effects, bet, 0)));
    }
  }
  return standing();
}
