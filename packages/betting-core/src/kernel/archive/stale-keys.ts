// The keys of kept bets that have left memory, until they are out of the index of requests. A game can have so many that
// this takes several entries. The index passes over them meanwhile, so no outcome depends on when they go.

import { countWhile } from "../base/numbers/count-while.ts";
import type { RequestsTable } from "../keys/requests-table.ts";
import { KEPT_WORDS, numberIn } from "./kept-bets.ts";

/** One sweep removes more keys than a segment has bets, so that the sweep keeps up. */
const SWEPT_KEYS_MAX = 32_768;

export class StaleKeys {
  readonly #rows: Int32Array[] = [];

  /** Takes the rows of a game's kept bets that are newer than the bet `after`. */
  add(rows: Int32Array, after: number): void {
    const older = countWhile(
      rows.length / KEPT_WORDS,
      (place) => numberIn(rows, place * KEPT_WORDS) <= after,
    );
    if (older * KEPT_WORDS < rows.length) this.#rows.push(rows.subarray(older * KEPT_WORDS));
  }

  sweep(requests: RequestsTable): void {
    for (let left = SWEPT_KEYS_MAX * KEPT_WORDS; left > 0 && this.#rows.length > 0;) {
      const rows = this.#rows.pop() as Int32Array;
      const end = Math.min(left, rows.length);
      requests.forgetBets((forget) => {
        for (let at = 0; at < end; at += KEPT_WORDS) forget(numberIn(rows, at), rows, at);
      });
      if (end < rows.length) this.#rows.push(rows.subarray(end));
      left -= end;
    }
  }
}
