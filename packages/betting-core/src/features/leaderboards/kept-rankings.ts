// A table is ranked once and kept until a result changes. A bet changes none, so most readers get a kept table.

import type { UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { Standing } from "./results.ts";

/** Members ask for the same few spans. The oldest table makes room for a further one. */
const SPANS_MAX = 8;

class Ranking {
  readonly rows: readonly Standing[];
  #byUser: Map<UserId, Standing> | undefined;

  constructor(rows: readonly Standing[]) {
    this.rows = rows;
  }

  find(id: UserId): Standing | undefined {
    this.#byUser ??= new Map(this.rows.map((row) => [row.userId, row]));
    return this.#byUser.get(id);
  }
}

export class KeptRankings {
  readonly #state: BookState;
  readonly #bySpan = new Map<string, Ranking>();
  #madeAt = "";

  constructor(state: BookState) {
    this.#state = state;
  }

  /** @param span names the results that `rank` counts */
  of(span: string, rank: () => readonly Standing[]): Ranking {
    const { results, settlements, index } = this.#state;
    // A settlement counts from its entry on, before it has changed any sum. While one is pending, any entry may matter.
    const now =
      settlements.list.length === 0
        ? `${results.revision}`
        : `${results.revision} ${index} ${settlements.list.length}`;
    if (now !== this.#madeAt) this.#bySpan.clear();
    this.#madeAt = now;
    const ranking = this.#bySpan.get(span) ?? new Ranking(rank());
    this.#bySpan.set(span, ranking);
    if (this.#bySpan.size > SPANS_MAX) this.#bySpan.delete(this.#bySpan.keys().next().value as string);
    return ranking;
  }
}
