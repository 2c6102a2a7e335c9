// The points that an organiser has given or taken. Rows are only added, so a mistake stays next to its correction.

import { append } from "../../kernel/base/append.ts";
import type { UserId } from "../../kernel/base/units.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export const ADJUSTMENTS: TableDeclaration = { tag: 183, section: 183, digestPart: "bets" };

interface Adjustment {
  readonly season: number;
  /** Without it, the points count for the season alone. */
  readonly round?: number;
  readonly account: number;
  readonly tenths: number;
  readonly reason: string;
  readonly actor: UserId;
  readonly at: number;
}

export class AdjustmentsTable extends RecordTable<Adjustment> {
  readonly #bySeason = new Map<number, Adjustment[]>();

  /** Oldest first. */
  ofSeason(season: number): readonly Adjustment[] {
    return this.#bySeason.get(season) ?? [];
  }

  override restore(row: number, adjustment: Adjustment): void {
    super.restore(row, adjustment);
    append(this.#bySeason, adjustment.season, adjustment);
  }
}
