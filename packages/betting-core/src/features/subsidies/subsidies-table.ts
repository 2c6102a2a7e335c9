// The questions that customers have funded. Rows are games. They stay in memory, because limits read them after the archive.

import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export const SUBSIDIES: TableDeclaration = { tag: 224, section: 224, digestPart: "games", isPacked: true };

export interface Subsidy {
  readonly account: number;
  readonly amount: number;
  /** The ledger row that took it, with its time and season. */
  readonly row: number;
  readonly at: number;
  readonly season: number;
  /** It is absent until the question is settled or called off. */
  readonly end?: SubsidyEnd;
}

export interface SubsidyEnd {
  /** The time of the first result. */
  readonly at: number;
  /** What the creator has got back under the present result. */
  readonly returned: number;
  readonly isCalledOff: boolean;
}

export function isSubsidised({ subsidies }: BookState, { text }: GameRecord): boolean {
  return text.isQuestion === true && subsidies.get(text.id) !== undefined;
}
