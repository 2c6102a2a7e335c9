// The stops of single markets, and the emergency stop. Those of a match are in its record.

import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { StopCause } from "../../kernel/games/stop-cause.ts";
import { RecordTable } from "../../kernel/snapshot/record-table.ts";
import { NO_STOPS, type Stop } from "./stop.ts";

/** Rows are games without a result. */
export class MarketStopsTable extends RecordTable<readonly Stop[]> {
  constructor(hasher: Hasher) {
    super(hasher, { tag: 242, section: 242, digestPart: "games" });
  }

  of(gameId: number): readonly Stop[] {
    return this.get(gameId) ?? NO_STOPS;
  }

  /** The caller brings the market's status in line. @returns whether the market had such a stop */
  end(gameId: number, causes: readonly StopCause[]): boolean {
    const before = this.of(gameId);
    const left = before.filter(({ cause }) => !causes.includes(cause));
    if (left.length === before.length) return false;
    if (left.length === 0) this.remove(gameId);
    else this.put(gameId, left);
    return true;
  }
}

export interface EmergencyStop {
  /** When it was first pulled. */
  readonly at: number;
  readonly reason: string;
  /** The users and keys that have pulled it. */
  readonly owners: readonly string[];
  /** Staff have resumed these since it was last pulled. */
  readonly fixtures: readonly number[];
  readonly games: readonly number[];
}

interface EmergencyRow {
  /** The entry that last pulled it. It outlasts the stop, for the requests that were waiting then. */
  readonly index: number;
  readonly stop?: EmergencyStop;
}

/** It has one row, once the stop was pulled for the first time. */
export class EmergencyTable extends RecordTable<EmergencyRow> {
  /** Every bet reads these two. */
  standing: EmergencyStop | undefined = undefined;
  pulledIndex = 0;

  constructor(hasher: Hasher) {
    super(hasher, { tag: 243, section: 243, digestPart: "games" });
  }

  covers({ text, trading }: GameRecord): boolean {
    const { standing } = this;
    return (
      standing !== undefined && !standing.games.includes(text.id) && this.coversMatch(trading?.fixture ?? 0)
    );
  }

  coversMatch(fixtureId: number): boolean {
    return this.standing?.fixtures.includes(fixtureId) === false;
  }

  set(stop: EmergencyStop | undefined, index = this.pulledIndex): void {
    this.put(1, { index, ...(stop && { stop }) });
  }

  override restore(row: number, record: EmergencyRow): void {
    super.restore(row, record);
    this.standing = record.stop;
    this.pulledIndex = record.index;
  }
}
