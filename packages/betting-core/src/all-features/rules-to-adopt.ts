// A book of an earlier release gets the rules that protect money. It gets each only if it has never had a value for it, so
// nothing needs to remember an adoption, and a rule that somebody turns off stays off through restores and rollbacks.

import type { Book } from "../book.ts";
import { hadCashier } from "../features/payments/had-cashier.ts";
import { countsProfit } from "../features/reviews/paid-in.ts";
import { countBefore } from "../features/reviews/reading.ts";
import { ArchiveError } from "../kernel/base/errors.ts";
import { SYSTEM } from "../kernel/base/units.ts";
import { UPGRADE_DELAY_MS } from "../kernel/base/versions.ts";
import type { AuditRow } from "../kernel/views.ts";
import { withFigures } from "./default-figures.ts";
import { type Recommendation, RECOMMENDED_RULES, recommendedFor } from "./recommended-rules.ts";
import type { RulesChange } from "./rules.ts";
import { stateOf } from "./state-of.ts";

export const ADOPTION_REASON = "The rules that protect money are now the default";

/** These leave no value behind when they are turned off, so only the audit log knows of them. */
const WITHOUT_TRACE = ["risk", "inPlay"] as const;
const ROWS_PER_READ = 2_000;

/** What the audit log says about the rules of one book. */
export class RulesHistory {
  readonly book: Book;
  /** The rules that the book has adopted by itself, with the time and the log index of each. */
  readonly adopted: { readonly at: number; readonly index: number; readonly rule: Recommendation }[] = [];
  readonly #had = new Set<string>();
  #read: number | undefined;

  constructor(book: Book) {
    this.book = book;
  }

  /** Reads a few more rows. @returns whether it has reached the end */
  readOn(): boolean {
    const state = stateOf.get(this.book)!;
    const { audit, at } = state;
    const needsAll = hadCashier(state) && WITHOUT_TRACE.some((name) => state.rules?.[name] === undefined);
    const isOld = (row: number): boolean => row <= audit.floor || audit.get(row).at < at - UPGRADE_DELAY_MS;
    if (this.#read === undefined) {
      for (const name of WITHOUT_TRACE) if (state.rules?.[name] !== undefined) this.#had.add(name);
      this.#read = needsAll ? 0 : countBefore(audit.count, isOld);
    }
    for (const last = Math.min(audit.count, this.#read + ROWS_PER_READ); this.#read < last; this.#read++) {
      try {
        this.#note(audit.get(this.#read + 1));
      } catch (error) {
        // At worst, the book gets a rule a second time.
        if (!(error instanceof ArchiveError)) throw error;
      }
    }
    return this.#read === audit.count;
  }

  /** The change that the book still lacks. Call it once `readOn` has reached the end. */
  toAdopt(): RulesChange {
    const state = stateOf.get(this.book)!;
    const rules = this.book.rules();
    const isRealMoney = hadCashier(state);
    const isNew = ({ name, isPolicy }: Recommendation): boolean =>
      isPolicy !== true &&
      rules[name] === undefined &&
      !this.#had.has(name) &&
      !(name === "reviewProfit" && countsProfit(state));
    const lacking = recommendedFor(isRealMoney ? "cashier" : rules.payments, rules.site !== undefined).filter(
      isNew,
    );
    const change: RulesChange = Object.fromEntries(lacking.flatMap((one) => Object.entries(one.rules)));
    const after = { ...rules, ...change };
    // Without its rule, a gain that waits would count as paid in.
    const endsGains =
      after.reviewGains &&
      after.reviewProfit &&
      this.book.gains.unapproved().customers.every(({ waiting }) => waiting === 0);
    return {
      ...withFigures(change, rules.currency),
      ...(after.holdSaleGains && after.pendingMoney && { holdSaleGains: false }),
      ...(endsGains && { reviewGains: false }),
    };
  }

  #note({ action, actor, reason, at, index, before = {}, after = {} }: AuditRow): void {
    if (action !== "setRules") return;
    for (const name of WITHOUT_TRACE) if (name in before || name in after) this.#had.add(name);
    if (actor !== SYSTEM || reason !== ADOPTION_REASON) return;
    for (const rule of RECOMMENDED_RULES)
      if (rule.name in after && !(rule.name in before)) this.adopted.push({ at, index, rule });
  }
}
