// A protection as bytes.

import {
  added,
  fieldsOf,
  flag,
  type Layout,
  listOf,
  number,
  optional,
  userId,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { providerReference } from "../payments/references-table.ts";
import { factsLayout } from "../matches/record-facts.ts";
import type { Debit, Item, MatchResult, Protection } from "./protection.ts";

/** A request names at most so many customers, which bounds the size of the inbox. */
export const DEBITS_MAX = 4_096;

const start = fieldsOf<Item<"starts">>({ fixtureId: number, startsAt: number });
const debit = fieldsOf<Debit>({
  userId,
  amount: number,
  reference: added(SINCE.holds, providerReference),
  depositId: added(SINCE.holds, number),
  creditId: added(SINCE.holds, number),
});
const voidedBet = fieldsOf<Item<"voidedBets">>({
  id: number,
  onlyCashOuts: optional(flag),
  odds: optional(number),
});
const voidedMultiple = fieldsOf<Item<"voidedMultiples">>({ id: number, onlyCashOuts: optional(flag) });
const voidedSpan = fieldsOf<Item<"voidedSpans">>({
  gameId: optional(number),
  fixtureId: optional(number),
  from: number,
  until: optional(number),
});
const results = optional(listOf(fieldsOf<MatchResult>({ fixtureId: number, facts: factsLayout })));

export const protectionLayout: Layout<Protection> = fieldsOf({
  games: optional(listOf(number)),
  results,
  starts: optional(listOf(start)),
  corrections: results,
  regrades: optional(listOf(fieldsOf<Item<"regrades">>({ gameId: number, grades: listOf(word) }))),
  debits: optional(listOf(debit, DEBITS_MAX)),
  withdrawals: optional(listOf(number)),
  voidedBets: added(SINCE.holds, listOf(voidedBet)),
  voidedMultiples: added(SINCE.holds, listOf(voidedMultiple)),
  voidedSpans: added(SINCE.holds, listOf(voidedSpan)),
  realStarts: added(SINCE.holds, listOf(start)),
});
