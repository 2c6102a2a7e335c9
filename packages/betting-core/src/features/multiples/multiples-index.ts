// Lists and sums that follow from the stored multiples. No snapshot holds them: a restore makes them again.

import { BET } from "../../kernel/base/codes.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import { Hasher } from "../../kernel/base/hash/hasher.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { TAG } from "../../kernel/base/tags.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { openCostOf, unsoldOf } from "../due/unsold.ts";
import { loadsFreedBy, storeFreedLoads } from "./loads.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { packedPick } from "./multiple-row.ts";
import { Reserves } from "./reserves.ts";

/** A game that multiples have picked has this row, until it is archived. A correction after that makes it again. */
export interface MultipleGameRecord {
  /** Each outcome has its load here, by position. The list is empty once the game has been in the archive. */
  readonly loads: readonly number[];
  /** This is null unless the game's multiples wait for a visit. */
  readonly queued: {
    /** Games are visited in the order of their tickets. */
    readonly ticket: number;
    /** This is the id of the last multiple that was visited, or 0. */
    readonly after: number;
    /** The fund reserves this much more until the visit is over, for voided legs that it has not reached yet. */
    readonly reserved?: number;
  } | null;
}

/** The multiples with a pick in one game. The list lasts as long as one of them is in memory, even if the game is not. */
export class GameLegs {
  /** The ids ascend. Some of these multiples may have left memory. */
  readonly ids: number[] = [];
  /** These have left, and ascend too. */
  readonly gone: number[] = [];
  /** These of them have a cash-out in their record. */
  readonly sold = new Set<number>();
  /** Those that have ended could win this much more, if their lost legs were void. */
  unpaid = 0;
  /** By position: the part of the stored load that belongs to those which are lost or void. */
  readonly freedLoads: number[] = [];
  /** This sum changes whenever one of them comes, goes, or gets other grades or another payout. */
  readonly mark = new DigestSum();

  /** This many of them are in memory. */
  get held(): number {
    return this.ids.length - this.gone.length;
  }
}

/** Returns how many of the ascending ids are at most `last`. */
export function countUpTo(ids: readonly number[], last: number): number {
  return countWhile(ids.length, (place) => ids[place]! <= last);
}

const hasher = new Hasher();

export class MultiplesIndex {
  readonly reserves = new Reserves();
  /** This has the ids of each account's open multiples. `count` is their number in all, and `cost` what they cost. */
  readonly openByAccount = new Map<number, Set<number>>();
  count = 0;
  cost = 0;
  readonly byGame = new Map<number, GameLegs>();
  /** The multiples of these games wait for a visit, in this order. */
  readonly queue: number[] = [];

  readonly #state: BookState;

  constructor(state: BookState) {
    this.#state = state;
  }

  /** Fills an empty index from the book's tables. */
  fill(): this {
    const { multiples, multipleGames, waiting } = this.#state;
    for (const [id, multiple] of multiples.allHeld()) this.add(id, multiple);
    for (const record of waiting.all())
      if (record.type === "placeMultiple") this.reserves.count(record.claim, 1);
    const queued = [...multipleGames.entries()].filter(([, row]) => row.queued !== null);
    queued.sort(([, one], [, other]) => one.queued!.ticket - other.queued!.ticket);
    for (const [game, row] of queued) {
      this.queue.push(game);
      this.reserves.total += row.queued!.reserved ?? 0;
    }
    return this;
  }

  /** Adds a multiple, which must be the newest one. */
  add(id: number, multiple: MultipleRecord): void {
    for (const { game } of picksOf(multiple)) {
      const legs = this.byGame.get(game) ?? new GameLegs();
      if (legs.ids.push(id) === 1) this.byGame.set(game, legs);
    }
    this.#count(id, multiple, 1);
  }

  change(id: number, before: MultipleRecord, after: MultipleRecord): void {
    this.#count(id, before, -1);
    this.#count(id, after, 1);
  }

  /** Takes out a multiple that leaves memory. */
  remove(id: number, multiple: MultipleRecord): void {
    this.#count(id, multiple, -1);
    storeFreedLoads(this.#state, multiple);
    for (const { game } of picksOf(multiple)) {
      const { ids, gone } = this.byGame.get(game)!;
      gone.splice(countUpTo(gone, id), 0, id);
      if (gone.length === ids.length) this.byGame.delete(game);
    }
  }

  /**
   * Queues a game whose grades have changed, in constant time. If it is queued already, its list starts again.
   *
   * @param reserve what the fund is to reserve more until the visit is over
   */
  enqueue(game: number, reserve = 0): void {
    const { multipleGames } = this.#state;
    if (!this.follows(game)) return;
    const { loads, queued } = multipleGames.get(game) ?? { loads: [], queued: null };
    const ticket = queued?.ticket ?? (multipleGames.get(this.queue.at(-1) ?? 0)?.queued?.ticket ?? 0) + 1;
    const reserved = (queued?.reserved ?? 0) + reserve;
    if (queued === null) this.queue.push(game);
    this.reserves.total += reserve;
    multipleGames.put(game, { loads, queued: { ticket, after: 0, ...(reserved > 0 && { reserved }) } });
  }

  /** Whether a new result of the game reaches multiples. In an older book it does not once the game was archived. */
  follows(game: number): boolean {
    const { multipleGames, version } = this.#state;
    return multipleGames.get(game) !== undefined || (version >= SINCE.positions && this.byGame.has(game));
  }

  /** Returns the game's list, and the place in it of the first multiple after this one. */
  listAfter(game: number, id: number): readonly [readonly number[], number] {
    const list = this.byGame.get(game)?.ids ?? [];
    return [list, countUpTo(list, id)];
  }

  /** Counts a multiple into the sums, or takes it out with a sign of −1. */
  #count(id: number, multiple: MultipleRecord, sign: 1 | -1): void {
    const { account, status, payout, cashOuts } = multiple;
    const picks = picksOf(multiple);
    hasher.start(TAG.preview).integer(id).word(BET[status]).integer(payout);
    for (const pick of picks) hasher.word(packedPick(pick));
    if (cashOuts.length > 0 && status !== "cashedOut") hasher.integer(unsoldOf(multiple).stake);
    hasher.finish();
    for (const { game } of picks) {
      const legs = this.byGame.get(game)!;
      const { mark, sold } = legs;
      if (status === "won" || status === "lost") legs.unpaid += sign * (multiple.potentialPayout - payout);
      if (sign === 1) mark.add(hasher);
      else mark.remove(hasher);
      if (cashOuts.length === 0) continue;
      if (sign === 1) sold.add(id);
      else sold.delete(id);
    }
    for (const { game, position, load } of loadsFreedBy(multiple)) {
      const { freedLoads } = this.byGame.get(game)!;
      freedLoads[position] = (freedLoads[position] ?? 0) + sign * load;
    }
    if (status !== "open") return;
    const open = this.openByAccount.get(account) ?? new Set();
    if (sign === 1) this.openByAccount.set(account, open.add(id));
    else if (open.delete(id) && open.size === 0) this.openByAccount.delete(account);
    this.count += sign;
    this.cost += sign * openCostOf(multiple);
    this.reserves.count(multiple, sign);
  }
}
