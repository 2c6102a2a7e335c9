// A protection as bytes.

import {
  fieldsOf,
  type Layout,
  listOf,
  number,
  optional,
  userId,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { factsLayout } from "../matches/record-facts.ts";
import type { MatchResult, Protection } from "./protection.ts";

/** A request names at most so many customers, which bounds the size of the inbox. */
export const DEBITS_MAX = 4_096;

type Item<Name extends keyof Protection> = NonNullable<Protection[Name]>[number];

const results = optional(listOf(fieldsOf<MatchResult>({ fixtureId: number, facts: factsLayout })));

export const protectionLayout: Layout<Protection> = fieldsOf({
  games: optional(listOf(number)),
  results,
  starts: optional(listOf(fieldsOf<Item<"starts">>({ fixtureId: number, startsAt: number }))),
  corrections: results,
  regrades: optional(listOf(fieldsOf<Item<"regrades">>({ gameId: number, grades: listOf(word) }))),
  debits: optional(listOf(fieldsOf<Item<"debits">>({ userId, amount: number }), DEBITS_MAX)),
  withdrawals: optional(listOf(number)),
});
