// An alias does not hide who made a pick in a small club. So a bug report has no pick or joker that is still private.

import { PAGE_ROWS } from "../kernel/base/columns/page.ts";
import type { Command } from "../all-features/commands.ts";
import { openContest } from "../features/points/choose.ts";
import { fixtureOfCoupon } from "../features/points/what-counts.ts";
import type { BookState } from "../all-features/book-state.ts";
import { hasReallyBegun } from "../features/fixtures/pick-times.ts";
import type { ChoicesTable } from "../features/points/picks-tables.ts";
import { atOnce } from "../kernel/base/steps.ts";

export function hidePicks(copy: BookState): void {
  const isShown = (coupon: number): boolean =>
    coupon !== 0 && hasReallyBegun(fixtureOfCoupon(copy, coupon), copy.at);
  keepOnly(copy.picks, (_pick, coupon) => isShown(coupon));
  keepOnly(copy.jokers, isShown);
  if (copy.coupons.count > 0) clearFingerprints(copy);
}

/** Replaces a pick or a joker with one of the same shape that is the same whatever the member chose. */
export function withoutPick(state: BookState, command: Command): Command {
  if (command.type === "setJoker") {
    const own = state.coupons.find(command.fixtureId);
    const standIn = state.coupons
      .ofSeason(state.seasons.count)
      .findLast(
        ({ round, fixtureId }) =>
          round === own?.round && !("code" in openContest(state, fixtureId, state.at)),
      );
    return { ...command, fixtureId: standIn?.fixtureId ?? command.fixtureId, salt: 0 };
  }
  if (command.type !== "setPick") return command;
  return {
    ...command,
    ...(command.winner !== undefined && { winner: 1 }),
    ...(command.score !== undefined && { score: [1, 0] as const }),
    ...(command.through !== undefined && { through: 1 }),
    salt: 0,
  };
}

/** A pick has so few values that its request's fingerprint gives it away. A page still has its dropped rows. */
function clearFingerprints({ requests }: BookState): void {
  for (const page of requests.hour.pages())
    for (let row = 0; row < PAGE_ROWS; row++) requests.hour.fingerprint.set(page * PAGE_ROWS + row, 0);
  atOnce(requests.rehash());
}

function keepOnly(table: ChoicesTable, isKept: (choice: number, coupon: number) => boolean): void {
  for (const [row, { coupon, account, changes }] of table.entries()) {
    const kept = changes.map((value, place) => (place % 2 === 0 || isKept(value, coupon) ? value : 0));
    table.put(row, { coupon, account, salt: 0, changes: kept });
  }
}
