// What games say about how they will be decided. Rows are games.

import type { UnixMillis } from "../../kernel/base/units.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export const DESCRIPTIONS: TableDeclaration = { tag: 212, section: 212, digestPart: "games" };

/** A description is a list of these, oldest first. */
export interface DescriptionPart {
  readonly text: string;
  /** Only a part that came after the game's first bet has a time. */
  readonly addedAt?: UnixMillis;
}
