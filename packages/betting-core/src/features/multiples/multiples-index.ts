// Lists and sums that follow from the stored multiples. No snapshot holds them: a restore makes them again.

import { countWhile } from "../../base/numbers/count-while.ts";
import type { BookState } from "../../state/book-state.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { Reserves } from "./reserves.ts";

/** A game that multiples have picked has this row, until it is archived. */
export interface MultipleGameRecord {
  /** Each outcome has its load here, by position. */
  readonly loads: readonly number[];
  /** This is null unless the game's multiples wait for a visit. */
  readonly queued: {
    /** Games are visited in the order of their tickets. */
    readonly ticket: number;
    /** This is the id of the last multiple that was visited, or 0. */
    readonly after: number;
  } | null;
}

export class MultiplesIndex {
  readonly reserves = new Reserves();
  /** This has the ids of each account's open multiples. `count` is their number in all. */
  readonly openByAccount = new Map<number, Set<number>>();
  count = 0;
  /** Each game has the ids of its multiples here, ascending. Some of those may have left memory. */
  readonly byGame = new Map<number, number[]>();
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
    for (const [game] of queued) this.queue.push(game);
    return this;
  }

  /** Adds a multiple, which must be the newest one. */
  add(id: number, multiple: MultipleRecord): void {
    for (const { game } of picksOf(multiple)) {
      const list = this.byGame.get(game);
      if (list !== undefined) list.push(id);
      else if (this.#state.multipleGames.get(game) !== undefined) this.byGame.set(game, [id]);
    }
    if (multiple.status === "open") this.countOpen(id, multiple, 1);
  }

  /** Counts a multiple as open, or with a sign of −1 as ended. */
  countOpen(id: number, multiple: MultipleRecord, sign: 1 | -1): void {
    const { account } = multiple;
    const open = this.openByAccount.get(account) ?? new Set();
    if (sign === 1) this.openByAccount.set(account, open.add(id));
    else if (open.delete(id) && open.size === 0) this.openByAccount.delete(account);
    this.count += sign;
    this.reserves.count(multiple, sign);
  }

  /** Queues a game whose grades have changed, in constant time. If it is queued already, its list starts again. */
  enqueue(game: number): void {
    const { multipleGames } = this.#state;
    const row = multipleGames.get(game);
    if (row === undefined) return;
    const ticket = row.queued?.ticket ?? (multipleGames.get(this.queue.at(-1) ?? 0)?.queued?.ticket ?? 0) + 1;
    if (row.queued === null) this.queue.push(game);
    multipleGames.put(game, { loads: row.loads, queued: { ticket, after: 0 } });
  }

  /** Returns the game's list, and the place in it of the first multiple after this one. */
  listAfter(game: number, id: number): readonly [readonly number[], number] {
    const list = this.byGame.get(game) ?? [];
    return [list, countWhile(list.length, (place) => list[place]! <= id)];
  }

  /** Forgets a game that is being archived. Its picks keep their stored grades. */
  dropGame(game: number): void {
    this.#state.multipleGames.remove(game);
    this.byGame.delete(game);
  }
}
