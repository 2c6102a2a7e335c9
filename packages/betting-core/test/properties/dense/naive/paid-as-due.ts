// After every entry, each bet and each balance is what the naive rules make of the naive notes.

import { equal, fail } from "node:assert/strict";
import type { BetView, FreezeView, MultipleView } from "../../../../src/index.ts";
import { DAY } from "../../../fixtures.ts";
import { CUSTOMERS, type Logged, type Stage, type Watcher } from "../stage.ts";
import { type Due, dueOfMultiple, dueOfSingle, linesOf, type Multiple, type Single } from "./due.ts";
import { Notes } from "./notes.ts";

const FINAL_AFTER = 30 * DAY;

/** What the book has posted for a bet. */
interface Posted {
  readonly lines: number;
  got: Due;
  changedAt: number;
  /** What a multiple has been due since the book last had to be up to date. */
  owed: Due[];
}

export function paidAsDue(stage: Stage): Watcher {
  const notes = new Notes(stage);
  const posted = new Map<Single | Multiple, Posted>();
  /** The part of each balance that does not come from bets. */
  const paidIn = new Map<string, number>();
  let seasonIndex = 0;
  let isNewSeason = false;

  /** @param mayLag whether the book may still show what the bet was due earlier */
  function compare(bet: Single | Multiple, view: BetView | MultipleView, mayLag: boolean): void {
    const isMultiple = "parts" in bet;
    const due = isMultiple ? dueOfMultiple(bet) : dueOfSingle(bet);
    if (!posted.has(bet))
      posted.set(bet, {
        lines: isMultiple ? linesOf(bet).length : 1,
        got: due,
        changedAt: stage.now,
        owed: [],
      });
    const post = posted.get(bet)!;
    const isFinal = isMultiple && post.got.status !== "open" && stage.now >= post.changedAt + FINAL_AFTER;
    if (isFinal && due.due !== post.got.due) stage.met.add("a final multiple that keeps its money");
    post.owed = isFinal ? [post.got] : [due, ...(mayLag ? post.owed : [])];
    const got = post.owed.find((each) => isShown(each, view));
    if (got === undefined) fail(`${JSON.stringify(view)} is due ${JSON.stringify(post.owed[0])}`);
    if (got.status !== post.got.status || got.due !== post.got.due) post.changedAt = stage.now;
    if (stage.version >= 5) for (const name of casesOf(bet, post.got, got)) stage.met.add(name);
    post.got = got;
  }

  function compareAccounts({ command }: Logged): void {
    if (seasonIndex > 0 && stage.book.freezes().some(holdsSeasonsBack)) return;
    const isPaidIn = isNewSeason || ["openAccount", "enterPayment", "requestPayment"].includes(command.type);
    isNewSeason = false;
    for (const userId of CUSTOMERS) {
      const account = stage.book.account(userId);
      let [won, openStake] = [0, 0];
      for (const [{ owner, stake, moment }, { got, lines }] of posted) {
        if (owner !== userId) continue;
        // The house offsets a correction of an earlier season.
        if (moment.index > seasonIndex) won += got.due - stake * lines;
        if (got.status === "open") openStake += got.unsold * lines;
      }
      if (account === undefined) continue;
      if (isPaidIn) paidIn.set(userId, account.balance - won);
      equal(account.balance, paidIn.get(userId)! + won, `the balance of ${userId}`);
      equal(account.openStake, openStake, `the open stake of ${userId}`);
    }
  }

  return {
    afterEntry(logged) {
      if (stage.lastVersion < 5) return;
      notes.take(logged);
      const { command, entry, applied } = logged;
      if (applied.outcome.status === "accepted") {
        if (command.type === "startSeason") [seasonIndex, isNewSeason] = [entry.index, true];
        if (command.type === "creditCustomer")
          paidIn.set(command.userId, paidIn.get(command.userId)! + command.amount);
        if (command.type === "reverseCredit")
          paidIn.set(command.userId, paidIn.get(command.userId)! - command.amount);
        if (command.type === "voidMultiple" || command.type === "voidMultipleSale")
          posted.get(notes.multiples[command.multipleId - 1]!)!.changedAt = stage.now;
      }
      if (applied.outcome.status !== "rejected") {
        const isBehind = stage.book.multiples.totals().pending > 0;
        for (const view of stage.singles()) compare(notes.singles[view.id - 1]!, view, false);
        for (const view of stage.multiples())
          compare(notes.multiples[view.id - 1]!, view, isBehind || view.underReview === true);
      }
      compareAccounts(logged);
    },
    atEnd() {
      if (stage.lastVersion >= 5) equal(stage.singles().length + stage.multiples().length, posted.size);
    },
  };
}

/** A season's levelling and offsets wait while one of these tasks is frozen. */
function holdsSeasonsBack({ subject }: FreezeView): boolean {
  return subject.kind === "task" && ["seasons", "settlements"].includes(subject.task);
}

function isShown({ status, due, unsold, sold }: Due, view: BetView | MultipleView): boolean {
  if (view.status !== status || view.payout !== (status === "open" ? null : due)) return false;
  if (view.cashOuts === undefined) return sold.every(({ stake }) => stake === view.stake);
  return view.stakeLeft === unsold && JSON.stringify(view.cashOuts) === JSON.stringify(sold);
}

/** Names what has just happened to a bet, so that a test can tell what the lives have met. */
function casesOf(bet: Single | Multiple, before: Due, after: Due): string[] {
  const kind = "parts" in bet ? "multiple" : "single";
  const { length } = after.sold;
  const cases = [];
  if (length > 0 && after.unsold > 0 && after.status === "won")
    cases.push(`a ${kind} that wins after a part was sold`);
  if (length < before.sold.length) cases.push(`a ${kind} whose cash-out stops counting`);
  if (length > before.sold.length + 1 || (length > 0 && before.status === "void"))
    cases.push(`a ${kind} whose cash-out counts again`);
  if (length === before.sold.length && after.sold.some(({ price }, at) => price !== before.sold[at]!.price))
    cases.push("a cash-out that is priced again");
  if ("parts" in bet) return cases;
  if (bet.market.pool !== undefined && after.status === "won") cases.push("a bet that wins in a pool");
  if (bet.isLateOfOld) cases.push("a single that a start has voided before the raise");
  return cases;
}
