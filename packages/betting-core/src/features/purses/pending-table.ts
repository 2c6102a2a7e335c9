// What the rules `pendingMoney` and `reviewGains` must remember. An account has a row only while one of its cash-outs is
// pending, or while it has a gain that nobody has approved.

import type { UserId } from "../../kernel/base/units.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import type { MovedOdds } from "./older-gain-rules/moved-odds.ts";
import type { Staked } from "./purses-table.ts";

export const PENDING: TableDeclaration = { tag: 150, section: 150, digestPart: "accounts" };

/** So much of a bet's stake was pending money. The same share of what the bet returns is pending again. */
export interface PendingStake {
  readonly of: Staked;
  readonly part: number;
  readonly stake: number;
}

/** The price of a cash-out that may still be taken back. A full list joins two holds, so one can have several. */
export interface Hold {
  /** What each bet has added to `price`. A joined hold names only the bets that pending money has paid for. */
  readonly sold: readonly { readonly of: Staked; readonly price: number }[];
  /** The times of its first and its last cash-out. */
  readonly from: number;
  readonly at: number;
  readonly price: number;
  /** The price without the gift's share. */
  readonly amount: number;
  /** This much of it is a gain that waits for approval. */
  readonly waiting: number;
  /** What has been won or lost by the bets that have made room in `stakes`. */
  readonly result: number;
  /** The markets that were open at the cash-out, and their matches. `games` is null if there are too many to wait for. */
  readonly games: readonly number[] | null;
  readonly fixtures: readonly number[];
  readonly stakes: readonly PendingStake[];
  /** Its money has gone into a bet for which `stakes` had no room. So whatever any bet returns may have come from it. */
  readonly hasOverflowed?: true;
}

/** Why a gain is unusual: the bet took moved odds, or the person had made this profit in the days before. */
export type Cause = MovedOdds | { readonly profit: number };

/** What a cash-out or a win has paid above its stake, at prices that one person could have made. */
export interface Gain {
  readonly of: Staked;
  readonly at: number;
  /** The log indexes of its first cash-out or oldest winning bet, and of the entry that counted its newest part. */
  readonly from: number;
  readonly index: number;
  /** One of the two is 0. The other is above 1 if a full list has joined gains, and the newest gives `of`, `at` and `cause`. */
  readonly cashOuts: number;
  readonly wins: number;
  readonly stake: number;
  readonly amount: number;
  /** It can be neither staked nor withdrawn. */
  readonly waits: boolean;
  /** Who has touched the prices. Null if the book does not know. */
  readonly by: readonly UserId[] | null;
  readonly cause: Cause | null;
}

export interface Pending {
  /** Both lists have the oldest first. */
  readonly holds: readonly Hold[];
  readonly gains: readonly Gain[];
  /** No hold reaches this much of the balance. It was the customer's own after their last payment, stake or cash-out. */
  readonly free: number;
  /** A correction or a chargeback had taken this much of the gains that wait. A deposit does not take their place. */
  readonly gone: number;
}

export const NOTHING_PENDING: Pending = { holds: [], gains: [], free: 0, gone: 0 };

export class PendingTable extends RecordTable<Pending> {
  /** The sum of all gains that do not wait. It follows from the rows, as the lists of accounts do. */
  allowed = 0;
  readonly withAllowedGains = new Set<number>();
  /** Each account whose gains wait, with how much of its balance they block. */
  readonly waiting = new Map<number, number>();
  /** Each game with the accounts whose holds follow a single on it. */
  readonly followers = new Map<number, Set<number>>();

  /** Every bet asks for this, so a book in which nothing waits answers without a search. */
  waitingOf(account: number): number {
    return this.waiting.size === 0 ? 0 : (this.waiting.get(account) ?? 0);
  }

  /** Stores a row, or removes one that has nothing left to remember. */
  store(account: number, { holds, gains, ...sums }: Pending): void {
    if (holds.length + gains.length === 0) return this.remove(account);
    const free = holds.length === 0 ? 0 : Math.max(0, sums.free);
    this.put(account, { holds, gains, free, gone: Math.min(sums.gone, sumOfGains(gains, true)) });
  }

  override restore(account: number, row: Pending): void {
    this.#index(account, row);
    super.restore(account, row);
  }

  override remove(account: number): void {
    this.#index(account, NOTHING_PENDING);
    super.remove(account);
  }

  #index(account: number, { holds, gains, gone }: Pending): void {
    const { followers } = this;
    for (const game of gamesFollowedBy(this.get(account)?.holds ?? [])) {
      followers.get(game)?.delete(account);
      if (followers.get(game)?.size === 0) followers.delete(game);
    }
    for (const game of gamesFollowedBy(holds))
      followers.set(game, (followers.get(game) ?? new Set<number>()).add(account));
    const [allowed, waiting] = [sumOfGains(gains, false), sumOfGains(gains, true)];
    this.allowed += allowed - sumOfGains(this.get(account)?.gains ?? [], false);
    if (allowed > 0) this.withAllowedGains.add(account);
    else this.withAllowedGains.delete(account);
    if (waiting > 0) this.waiting.set(account, waiting - gone);
    else this.waiting.delete(account);
  }
}

function gamesFollowedBy(holds: readonly Hold[]): number[] {
  return holds.flatMap(({ stakes }) => stakes.flatMap(({ of }) => ("game" in of ? of.game : [])));
}

export function sumOfGains(gains: readonly Gain[], waits: boolean): number {
  return gains.reduce((sum, gain) => sum + (gain.waits === waits ? gain.amount : 0), 0);
}
