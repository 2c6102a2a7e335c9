// Who has touched the prices of a match, and whose prices the book watches. A review of profit shows them, and
// the older rules about gains decide by them.

import type { UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

/** A row is a fixture that was created under one of these rules. Anybody may have priced one that has no row. */
export const PRICERS: TableDeclaration = { tag: 151, section: 151, digestPart: "games" };
export const WATCH: TableDeclaration = { tag: 152, section: 152, digestPart: "counters" };

export interface Pricer {
  readonly by: UserId;
  readonly byKey: boolean;
  /** The markets whose prices it has touched, or null for the whole match. */
  readonly games: readonly number[] | null;
}

/** What only the nodes know about gains of cash-outs. */
export interface GainsWatch {
  /** The book has two admins, so gains beyond the default limit wait for approval. */
  readonly needsApproval: boolean;
  /** The accounts whose keys are those of the server's own feeds. */
  readonly feedAccounts: readonly UserId[];
}

const UNWATCHED: GainsWatch = { needsApproval: false, feedAccounts: [] };

/** It has one row. */
export class WatchTable extends RecordTable<GainsWatch> {
  get now(): GainsWatch {
    return this.get(1) ?? UNWATCHED;
  }
}

/** Returns who could have made the prices of these markets, apart from the server's own feeds, or null if anybody could. */
export function peopleBehind(state: BookState, ids: readonly number[]): UserId[] | null {
  const people = new Set<UserId>();
  for (const id of ids) {
    const known = state.games.isArchived(id) ? null : pricersOf(state, id);
    if (known === null) return null;
    for (const person of known) people.add(person);
  }
  return [...people];
}

/** The same for one market. It reads a file if that market is in the archive. */
export function pricersOf({ games, pricers, watch }: BookState, id: number): UserId[] | null {
  const fixture = games.get(id)?.trading?.fixture ?? 0;
  const known = fixture === 0 ? undefined : pricers.get(fixture);
  const counts = ({ by, byKey, games: touched }: Pricer): boolean =>
    !(byKey && watch.now.feedAccounts.includes(by)) && (touched?.includes(id) ?? true);
  return known?.filter(counts).map(({ by }) => by) ?? null;
}
