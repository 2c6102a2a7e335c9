// Fixtures: found by id, by the sender's `ref`, and in the order of their starts.

import type { Facts } from "../../markets/facts.ts";
import { countWhile } from "../../base/numbers/count-while.ts";
import type { GameId, UnixMillis } from "../../base/units.ts";
import type { FixtureState } from "../../views.ts";
import { Deadlines } from "./deadlines.ts";
import { NONE } from "./game-record.ts";
import { RecordTable, type TableDeclaration } from "./record-table.ts";

/** Replaced as a whole, never changed in place. */
export interface FixtureRecord {
  readonly id: number;
  readonly ref: string;
  readonly competition: string;
  readonly name: string;
  readonly participants: readonly string[];
  readonly startsAt: UnixMillis;
  readonly inPlay: boolean;
  readonly delayMs: number;
  readonly facts: Facts | null;
  readonly gameIds: readonly GameId[];
}

export const FIXTURES: TableDeclaration = { tag: 27, section: 10, digestPart: "games" };

/** How long after its start the bets on a postponed fixture stand. */
const POSTPONED_MS = 48 * 3_600_000;
const RECENT = 256;

export function fixtureStateOf({ facts }: FixtureRecord): FixtureState {
  return facts?.state ?? "scheduled";
}

export function isOver({ facts }: FixtureRecord): boolean {
  return facts?.state === "final" || facts?.state === "abandoned";
}

export class FixturesTable extends RecordTable<FixtureRecord> {
  /** When postponed fixtures count as abandoned. */
  readonly abandoning: Deadlines = new Deadlines((id) => {
    const { facts, startsAt } = this.get(id) as FixtureRecord;
    return facts?.state === "postponed" ? startsAt + POSTPONED_MS : NONE;
  });
  readonly #byRef = new Map<string, number>();
  /** Ids, sorted by start and then by id. */
  readonly #byStart: number[] = [];

  find(ref: string): FixtureRecord | undefined {
    return this.get(this.#byRef.get(ref) ?? 0);
  }

  override restore(id: number, fixture: FixtureRecord): void {
    const before = this.get(id);
    if (before?.startsAt !== fixture.startsAt) {
      if (before !== undefined) this.#byStart.splice(this.#placeOf(before.startsAt, id), 1);
      this.#byStart.splice(this.#placeOf(fixture.startsAt, id), 0, id);
    }
    super.restore(id, fixture);
    this.#byRef.set(fixture.ref, id);
    this.abandoning.watch(id);
  }

  /** The first fixture that starts later, or at that time with at least that id. */
  firstFrom(startsAt: number, id: number): FixtureRecord | undefined {
    return this.get(this.#byStart[this.#placeOf(startsAt, id)] ?? 0);
  }

  #placeOf(startsAt: number, id: number): number {
    const { length } = this.#byStart;
    const isBefore = (place: number): boolean => {
      const other = this.get(this.#byStart[place] as number) as FixtureRecord;
      return other.startsAt < startsAt || (other.startsAt === startsAt && other.id < id);
    };
    // New fixtures belong near the end.
    const from = length > RECENT && isBefore(length - RECENT) ? length - RECENT : 0;
    return from + countWhile(length - from, (place) => isBefore(from + place));
  }
}
