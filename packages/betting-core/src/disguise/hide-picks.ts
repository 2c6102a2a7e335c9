// An alias does not hide who made a pick in a small club. So a bug report has no pick or joker that is still private.

import { fixtureOfCoupon } from "../features/points/what-counts.ts";
import type { BookState } from "../state/book-state.ts";
import { hasReallyBegun } from "../state/tables/pick-times.ts";
import type { ChoicesTable } from "../state/tables/picks-tables.ts";

export function hidePicks(copy: BookState): void {
  const isShown = (coupon: number): boolean =>
    coupon !== 0 && hasReallyBegun(fixtureOfCoupon(copy, coupon), copy.at);
  keepOnly(copy.picks, (_pick, coupon) => isShown(coupon));
  keepOnly(copy.jokers, isShown);
}

function keepOnly(table: ChoicesTable, isKept: (choice: number, coupon: number) => boolean): void {
  for (const [row, { coupon, account, changes }] of table.entries()) {
    const kept = changes.map((value, place) => (place % 2 === 0 || isKept(value, coupon) ? value : 0));
    table.put(row, { coupon, account, salt: 0, changes: kept });
  }
}
