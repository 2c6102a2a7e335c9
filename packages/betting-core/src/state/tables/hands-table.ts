// Who has had a hand in the prices of a match, and whose hands the book watches. With these it knows which gains need
// approval, and who may give it.

import type { UserId } from "../../base/units.ts";
import type { BookState } from "../book-state.ts";
import { RecordTable, type TableDeclaration } from "./record-table.ts";

/** A row is a fixture that was created under `pendingMoney` or `reviewGains`. Anybody may have priced one that has no row. */
export const HANDS: TableDeclaration = { tag: 151, section: 151, digestPart: "games" };
export const WATCH: TableDeclaration = { tag: 152, section: 152, digestPart: "counters" };

export interface Hand {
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
export function peopleBehind({ games, hands, watch }: BookState, ids: readonly number[]): UserId[] | null {
  const people = new Set<UserId>();
  for (const id of ids) {
    const fixture = games.isArchived(id) ? 0 : (games.get(id)?.desk?.fixture ?? 0);
    const known = fixture === 0 ? undefined : hands.get(fixture);
    if (known === undefined) return null;
    for (const { by, byKey, games: touched } of known) {
      const isOwnFeed = byKey && watch.now.feedAccounts.includes(by);
      if (!isOwnFeed && (touched?.includes(id) ?? true)) people.add(by);
    }
  }
  return [...people];
}
