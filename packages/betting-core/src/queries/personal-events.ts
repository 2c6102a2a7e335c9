// One user's events of a settlement. They are the same before and after its rows are written.

import { type BetId, type MinorUnits, type Sequence, trusted, type UserId } from "../kernel/base/units.ts";
import type { BalanceChanged, BetSettled } from "../kernel/events.ts";
import type { BookState } from "../all-features/book-state.ts";
import { comingRows } from "../kernel/settlement/coming-rows.ts";
import { eachOwnBet } from "../kernel/settlement/own-bets.ts";
import type { Owed } from "../kernel/settlement/pending-settlements.ts";
import {
  balanceCauseOf,
  effectsOf,
  firstRowOf,
  owedRows,
  type Settlement,
} from "../kernel/settlement/settlement.ts";
import { owedTo } from "../kernel/settlement/unwritten-rows.ts";
import { betViewUnder } from "../kernel/bets/bet-view.ts";
import { withCorrections } from "../kernel/bets/corrections.ts";
import { openStakeChangeOf } from "./open-stake-change.ts";

/**
 * Makes one user's events of some settlements. It reads the user's ledger since the games' first bets, or the games'
 * bets if those are fewer.
 *
 * @param settlements oldest first
 * @param betsMax how many bets the user may have in all of them; with more the result is undefined
 * @returns a list for each settlement: the user's bets that it settled, oldest first, and then the balance after the
 * whole entry. The list is empty if it settled no bet of the user
 */
export function settledFor(
  state: BookState,
  userId: UserId,
  settlements: readonly Settlement[],
  betsMax: number,
): (BetSettled | BalanceChanged)[][] | undefined {
  const account = state.accounts.find(userId);
  if (account === 0) return settlements.map(() => []);
  const own = ownBets(state, account, settlements);
  const count = settlements.reduce((sum, { game }) => sum + (own.get(game)?.length ?? 0), 0);
  if (count === 0) return settlements.map(() => []);
  if (count > betsMax) return undefined;
  const history = new BalanceHistory(state, account);
  const events: (BetSettled | BalanceChanged)[][] = [];
  let toldIndex = 0;
  // The newest settlement comes first, because `BalanceHistory` can only go backwards.
  for (let at = settlements.length - 1; at >= 0; at--) {
    const settlement = settlements[at] as Settlement;
    const list: (BetSettled | BalanceChanged)[] = [];
    events.push(list);
    const effects = effectsOf(state, settlement);
    let seq = 0;
    for (const { bet, place = state.order.placeOf(settlement.game, bet) } of (
      own.get(settlement.game) ?? []
    ).toReversed()) {
      const rows = owedRows(state, settlement, effects, bet, firstRowOf(settlement, place));
      const last = rows.at(-1);
      if (last === undefined) continue;
      seq = last.row;
      const view = withCorrections(
        state,
        betViewUnder(state, bet, settlement.after, settlement.index),
        settlement.index,
      );
      list.push({ type: "betSettled", userId, betId: trusted<BetId>(bet), bet: view });
    }
    // An entry that settles many games gives the balance once, after the last of them.
    if (seq === 0 || settlement.index === toldIndex) continue;
    toldIndex = settlement.index;
    const { balance, openStake } = history.goBackTo(seq);
    list.push({
      type: "balanceChanged",
      userId,
      balance: trusted<MinorUnits>(balance),
      openStake: trusted<MinorUnits>(openStake),
      seq: trusted<Sequence>(seq),
      cause: balanceCauseOf(settlement),
    });
  }
  return events.reverse();
}

/** `place` is the bet's place in its game. It is set only for an archived game, because `BetOrder` has all others. */
interface OwnBet {
  readonly bet: number;
  readonly place?: number;
}

/** The account's bets on the settlements' games, newest first, by game. */
function ownBets(
  state: BookState,
  account: number,
  settlements: readonly Settlement[],
): Map<number, OwnBet[]> {
  const found = new Map<number, OwnBet[]>();
  const held = new Set<number>();
  let from = Number.POSITIVE_INFINITY;
  for (const game of new Set(settlements.map((each) => each.game))) {
    found.set(game, state.games.isArchived(game) ? ownBetsAtRest(state, account, game) : []);
    if (state.games.isArchived(game)) continue;
    held.add(game);
    from = Math.min(from, state.order.firstOf(game));
  }
  if (held.size > 0) eachOwnBet(state, account, held, from, (bet, game) => found.get(game)?.push({ bet }));
  return found;
}

/** Reads all bets of the game from files. */
function ownBetsAtRest(state: BookState, account: number, game: number): OwnBet[] {
  const all: number[] = [];
  state.bets.eachOfGame(state.files.game(game).game.lastBet, (bet) => all.push(bet));
  return all.flatMap((bet, newer) =>
    state.ownerOf(bet) === account ? [{ bet, place: all.length - newer }] : [],
  );
}

/** An account's balance and open stake after the last rows of its settlements, from the newest backwards. */
class BalanceHistory {
  readonly #state: BookState;
  /** What pending settlements still owe to the account, oldest first. */
  readonly #owed: Owed[];
  readonly #account: number;
  #row: number;
  #balance: number;
  #openStake: number;

  constructor(state: BookState, account: number) {
    this.#state = state;
    this.#account = account;
    const { accounts } = state;
    this.#row = accounts.lastPosting.get(account);
    this.#balance = accounts.balance.get(account);
    this.#openStake = accounts.openStake.get(account);
    this.#owed = [...owedTo(state, account)];
    for (const { gain, released } of this.#owed) {
      this.#balance += gain;
      this.#openStake -= released;
    }
  }

  /** Returns the stakes that a summary row has released for rows that are not written yet. Any other row gives 0. */
  #releasedBy(row: number): number {
    const settlement = this.#state.settlements.ofRow(row);
    if (settlement?.credited.get(this.#account) !== row) return 0;
    let released = 0;
    for (const { owed } of comingRows(this.#state, this.#account, settlement))
      if (owed.row !== row) released += owed.released;
    return released;
  }

  /**
   * Returns the account as it was after a row.
   *
   * @param seq the account's last row of a settlement. It must not be newer than in the previous call
   */
  goBackTo(seq: number): { readonly balance: number; readonly openStake: number } {
    for (
      let newest = this.#owed.at(-1);
      newest !== undefined && newest.last.row > seq;
      newest = this.#owed.at(-1)
    ) {
      this.#balance -= newest.gain;
      this.#openStake += newest.released;
      this.#owed.pop();
    }
    const { ledger } = this.#state;
    while (this.#row > seq) {
      const posting = ledger.postingOf(this.#row)!;
      this.#balance -= posting.amount;
      this.#openStake -= openStakeChangeOf(this.#state, this.#row, posting) - this.#releasedBy(this.#row);
      this.#row = posting.previous;
    }
    return { balance: this.#balance, openStake: this.#openStake };
  }
}
