// What one account's archived rows add to its limits. The sums by day do not say when in its day a row came. So the day on
// a window's edge counts at its worst: all its stakes and deposits, and its largest loss from any moment to its end.

import type { LimitKind, LimitWindow } from "../../kernel/base/rejections.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { dayOf } from "../results/count-result.ts";
import type { DayUse } from "./day-sums.ts";
import type { Stake } from "./limit-rows.ts";
import { WINDOW_MS } from "./limit-windows.ts";

type Total = Record<LimitKind | "returned", number>;

const NOTHING: Readonly<Total> = { deposit: 0, stake: 0, loss: 0, returned: 0 };

/** It is valid until another of the account's rows is archived. */
export class ArchivedUsage {
  readonly #state: BookState;
  readonly #account: number;
  #totals: Partial<Record<LimitWindow, Total & { readonly firstDay: number }>> = {};
  /** The archived stakes that rows in memory have changed, and how much more went back than the sums say. */
  #changed: Map<number, { readonly day: number; readonly more: number }> | undefined;

  constructor(state: BookState, account: number) {
    this.#state = state;
    this.#account = account;
  }

  /** Whether the window that ends at that time begins in the archive. */
  reaches(window: LimitWindow, at: number): boolean {
    return this.#state.archive.floor.at > at - WINDOW_MS[window];
  }

  total(window: LimitWindow, at: number): Readonly<Total> {
    if (!this.reaches(window, at)) return NOTHING;
    const firstDay = dayOf(at - WINDOW_MS[window]);
    const known = this.#totals[window];
    if (known?.firstDay === firstDay) return known;
    const total = { deposit: 0, stake: 0, loss: 0, returned: 0, firstDay };
    for (const [day, use] of this.days(firstDay)) {
      total.deposit += use.deposit;
      total.stake += use.stake;
      total.loss += day === firstDay ? use.worstLoss : use.loss;
      total.returned += use.returned;
    }
    this.#totals[window] = total;
    return total;
  }

  /** The account's sums from that day on, oldest first. */
  days(firstDay: number): Map<number, DayUse> {
    const { archive, daySums } = this.#state;
    const days = new Map<number, DayUse>();
    for (let day = firstDay; day <= dayOf(archive.floor.at); day++) {
      const use = daySums.of(day, this.#account);
      if (use !== undefined) days.set(day, use);
    }
    for (const { day, more } of this.#changed?.values() ?? []) {
      const use = days.get(day);
      if (use !== undefined) days.set(day, { ...use, returned: use.returned + more });
    }
    return days;
  }

  noteStake({ row, at, returned }: Stake): void {
    const day = dayOf(at);
    const more = returned - (this.#state.daySums.returnedOf(day, row) ?? returned);
    if (more === (this.#changed?.get(row)?.more ?? 0)) return;
    (this.#changed ??= new Map()).set(row, { day, more });
    this.#totals = {};
  }
}
