// What must hold in every dense life. A new law needs one line in the list: it makes a watcher for each life.

import { equal, ok } from "node:assert/strict";
import { checkBook, checkConservation, type Page, type PageQuery } from "../../../src/index.ts";
import { checkUsage } from "../../archive/naive-usage.ts";
import { asReleased } from "./as-released.ts";
import { followed } from "./followed.ts";
import { disabledHaveNoRank, lastProposalsAreShown } from "./members.ts";
import { monthsClose } from "./months-close.ts";
import { paidAsDue } from "./naive/paid-as-due.ts";
import { withinRisk } from "./naive/within-risk.ts";
import { picksInTime } from "./picks-in-time.ts";
import { ledgerSumsHold } from "./ledger-sums-hold.ts";
import { reportsAddUp } from "./reports-add-up.ts";
import { CUSTOMERS, type Stage, type Watcher } from "./stage.ts";

/** The naive book knows only the markets of fixtures. `market-lives.test.ts` checks what a question pays. */
export const LAWS_OF_FIXTURES: readonly ((stage: Stage) => Watcher)[] = [paidAsDue, withinRisk];

export const LAWS: readonly ((stage: Stage) => Watcher)[] = [
  moneyAddsUp,
  picksInTime,
  disabledHaveNoRank,
  lastProposalsAreShown,
  asReleased,
  reportsAddUp,
  ledgerSumsHold,
  monthsClose,
  followed,
  depositsAreFree,
  limitsCountAllRows,
];

function moneyAddsUp(stage: Stage): Watcher {
  return {
    afterEntry: () => checkConservation(stage.book),
    atEnd() {
      const { book } = stage;
      checkBook(book);
      equal(
        sumOf((query) => book.houseStatement(query)),
        book.totals().house,
        "the house's statement",
      );
      for (const user of CUSTOMERS)
        equal(
          sumOf((query) => book.transactions(user, query)),
          book.account(user)!.balance,
          `the statement of ${user}`,
        );
    },
  };
}

/** No correction leaves a hold on money that is paid in afterwards. Only a debt takes from it. */
function depositsAreFree(stage: Stage): Watcher {
  return {
    atEnd() {
      for (const userId of stage.isClub ? [] : CUSTOMERS) {
        const debt = Math.max(0, 0 - stage.book.account(userId)!.balance);
        stage.send("enterPayment", { userId, kind: "deposit", amount: 50_000, reference: `${userId}-again` });
        const { withdrawable } = stage.book.account(userId, stage.now)!;
        ok(withdrawable >= 50_000 - debt, `${userId} can withdraw only ${withdrawable} of a fresh deposit`);
      }
    },
  };
}

function limitsCountAllRows(stage: Stage): Watcher {
  return {
    afterEntry({ command, applied }) {
      if (!stage.archivesEarly || stage.book.archive.segments.length === 0) return;
      if (applied.events.length === 0 && command.type !== "storeSegment") return;
      stage.met.add("limits that count an early archive");
      for (const userId of CUSTOMERS) checkUsage(stage.book, userId);
    },
  };
}

function sumOf(read: (query: PageQuery) => Page<{ readonly amount: number }>, query: PageQuery = {}): number {
  const { items, nextCursor } = read({ ...query, limit: 200 });
  const rest = nextCursor === null ? 0 : sumOf(read, { cursor: nextCursor });
  return items.reduce((sum, { amount }) => sum + amount, rest);
}
