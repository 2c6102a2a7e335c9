// Lists and sums that follow from the stored multiples. No snapshot holds them: a restore makes them again.

import { countWhile } from "../../base/numbers/count-while.ts";
import type { BookState } from "../../state/book-state.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { Reserves } from "./reserves.ts";

/** The row of a game that multiples have picked. It goes when the game comes to rest in the archive. */
export interface MultipleGameRecord {
  /** By position. */
  readonly loads: readonly number[];
  /** Null unless its multiples wait for a visit. */
  readonly queued: {
    /** Games are visited in the order of their tickets. */
    readonly ticket: number;
    /** The last multiple that was visited; 0 for none. */
    readonly after: number;
  } | null;
}

export class MultiplesIndex {
  readonly reserves = new Reserves();
  /** The ids of each account's open multiples, and how many there are in all. */
  readonly openByAccount = new Map<number, Set<number>>();
  count = 0;
  /** The ids of each game's multiples, ascending. They may name multiples that have left memory. */
  readonly byGame = new Map<number, number[]>();
  /** The games whose multiples wait for a visit, first to last. */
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

  /** Lists the newest multiple. */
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

  /** Queues a game whose grades have changed. If it is queued already, its list starts again. O(1). */
  enqueue(game: number): void {
    const { multipleGames } = this.#state;
    const row = multipleGames.get(game);
    if (row === undefined) return;
    const ticket = row.queued?.ticket ?? (multipleGames.get(this.queue.at(-1) ?? 0)?.queued?.ticket ?? 0) + 1;
    if (row.queued === null) this.queue.push(game);
    multipleGames.put(game, { loads: row.loads, queued: { ticket, after: 0 } });
  }

  /** The game's list, and the place in it of the first multiple after this one. */
  listAfter(game: number, id: number): readonly [readonly number[], number] {
    const list = this.byGame.get(game) ?? [];
    return [list, countWhile(list.length, (place) => list[place]! <= id)];
  }

  /** Forgets a game that comes to rest. Its picks keep their stored grades. */
  dropGame(game: number): void {
    this.#state.multipleGames.remove(game);
    this.byGame.delete(game);
  }
}
