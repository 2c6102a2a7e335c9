// What version 9 will say to a change of the rules. A server asks before it sends one to an older book.

import { isFirstCashier, kindFault } from "../all-features/change-of-kind.ts";
import type { RulesChange } from "../all-features/rules.ts";
import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";

export function changeOfKind(
  book: Book,
  change: RulesChange,
  bankroll: number | undefined,
): { readonly fault: FieldFault | undefined; readonly isFirstCashier: boolean } {
  const state = stateOf.get(book)!;
  return { fault: kindFault(state, change, bankroll), isFirstCashier: isFirstCashier(state, change) };
}
