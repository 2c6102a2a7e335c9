// Names all that a table of money, or of final points, is counted from.

import type { BookState } from "../../all-features/book-state.ts";
import { groupOf } from "../../features/results/count-in-season.ts";
import type { TableQuery } from "./club.ts";

export function tableStamp(state: BookState, season: number, { only, without = [] }: TableQuery): string {
  const { coupons, disabledMembers, fixtures, results, seasons, seasonSums } = state;
  const terms = [seasons, disabledMembers, state.adjustments].flatMap(({ digest }) => [
    digest.low,
    digest.high,
  ]);
  const revisionOf = (id: number): number | undefined => {
    const fixture = fixtures.get(id);
    return fixture && fixtures.revisions.of(fixture);
  };
  const rounds = new Set<ReadonlySet<number>>();
  const ofMatch = (id: number): string => {
    const coupon = coupons.find(id);
    // Where a joker counts depends on the starts of all matches of its round.
    const mates = coupon && coupons.fixturesOfRound(coupon);
    if (mates !== undefined) rounds.add(mates);
    return `${id} ${revisionOf(id)} ${seasonSums.revisionOf(groupOf(season, id))} ${coupon?.id}`;
  };
  const counted =
    only === undefined
      ? [results.revision, fixtures.revisions.latest, coupons.count, ...without]
      : [...only.map(ofMatch), "without", ...without.map(ofMatch)];
  return [season, ...terms, ...counted, ...[...rounds].flatMap((ids) => Array.from(ids, revisionOf))].join();
}
