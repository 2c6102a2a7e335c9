import type { LogPosition } from "../core/entry.ts";
import type { Run } from "../core/run.ts";
import { logIndex, type LogIndex } from "../units.ts";

/** The term of each log index, stored as the positions where the term changes. */
export class TermHistory {
  /** Ascending; each term holds from its index on. The first is the position before the first entry. */
  #changes: LogPosition[];
  #lastIndex: LogIndex;

  constructor(base: LogPosition) {
    this.#changes = [base];
    this.#lastIndex = base.index;
  }

  get last(): LogPosition {
    return { index: this.#lastIndex, term: (this.#changes.at(-1) as LogPosition).term };
  }

  /** Undefined outside the log. */
  positionAt(index: LogIndex): LogPosition | undefined {
    const change = this.#changes.findLast((each) => each.index <= index);
    return change === undefined || index > this.#lastIndex ? undefined : { index, term: change.term };
  }

  push({ index, lastIndex, term }: Pick<Run, "index" | "lastIndex" | "term">): void {
    this.#lastIndex = lastIndex;
    if (term !== this.#changes.at(-1)?.term) this.#changes.push({ index, term });
  }

  truncateFrom(index: LogIndex): void {
    this.#lastIndex = logIndex(index - 1);
    while (this.#changes.length > 1 && (this.#changes.at(-1) as LogPosition).index >= index)
      this.#changes.pop();
  }
}
