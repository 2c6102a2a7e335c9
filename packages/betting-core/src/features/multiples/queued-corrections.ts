// A correction reaches multiples with the next ticks. Until then, what it will take back must not leave the book.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { factsOf } from "../due/facts.ts";
import { asDue } from "./change-multiple.ts";
import { HEAD, recordOf } from "./multiple-row.ts";
import { PASS } from "./multiples-index.ts";
import { followsResults } from "./visit-multiples.ts";
import { isResting } from "../freezes/failing-often.ts";
import { possibleMultiples } from "../freezes/frozen-money.ts";

/** What queued corrections will take from the accounts of this account's person. O(their multiples) while one is queued. */
export function owedToCorrections(state: BookState, account: number): number {
  const { at, freezes, multiples, multiplesIndex, persons, version } = state;
  // `frozenMoneyOf` holds back the whole payouts of multiples that are frozen or resting.
  if (version < SINCE.winnersFirst || multiplesIndex.queue.length === 0 || isResting(freezes, "multiple", at))
    return 0;
  const games = new Set(multiplesIndex.queuedIn(PASS.correction));
  let owed = 0;
  for (const owner of persons.accountsOf(account)) {
    for (const id of new Set(possibleMultiples(state, owner, games))) {
      const row = multiples.inMemory(id);
      if (row?.numbers[HEAD.account] !== owner || !followsResults(row, at) || freezes.hasId("multiple", id))
        continue;
      const multiple = recordOf(row);
      if (multiple.payout > 0) owed += Math.max(0, multiple.payout - asDue(multiple, factsOf(state)).payout);
    }
  }
  return owed;
}
