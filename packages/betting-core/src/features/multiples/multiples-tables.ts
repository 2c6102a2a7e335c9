// The tables of multiples.

import type { TableDeclaration } from "../../state/tables/record-table.ts";

/** A row is a multiple. */
export const MULTIPLES: TableDeclaration = { tag: 50, section: 30, digestPart: "bets" };
/** A row is a game that multiples have picked. */
export const MULTIPLE_GAMES: TableDeclaration = { tag: 51, section: 31, digestPart: "games" };
/** A row is an account, and names its newest multiple. */
export const NEWEST_MULTIPLES: TableDeclaration = { tag: 52, section: 32, digestPart: "accounts" };
export const MULTIPLES_FUND: TableDeclaration = { tag: 53, section: 33, digestPart: "counters" };
