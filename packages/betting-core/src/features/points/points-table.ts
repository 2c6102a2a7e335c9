// The table of points of a season, or of some of its matches. It adds up the sums of their rounds, and the adjustments.

import type { BookState } from "../../all-features/book-state.ts";
import { competes } from "../leaderboards/ranked.ts";
import { type Contest, contestOf } from "./contest.ts";
import type { PointsQuery, PointsStanding } from "./points.ts";
import { FIELDS, type RoundSums, sumRound } from "./round-sums.ts";
import { TENTHS } from "./score-pick.ts";

type Sum = Record<"tenths" | "picks" | "right", number> & { adjusted?: number };

export function pointsTable(
  state: BookState,
  kept: RoundSums,
  season: number,
  query: PointsQuery,
): PointsStanding[] {
  const { accounts, coupons } = state;
  const { only = coupons.ofSeason(season).map(({ fixtureId }) => fixtureId), asItStands = false } = query;
  const without = new Set(query.without);
  const rounds = new Map<number, Contest[]>();
  for (const contest of only.flatMap((id) => (without.has(id) ? [] : (contestOf(state, id, season) ?? [])))) {
    const { round } = contest.coupon;
    rounds.set(round, [...(rounds.get(round) ?? []), contest]);
  }
  // An account's first cell counts the rounds that list it.
  const totals = new Float64Array(FIELDS * (accounts.count + 1));
  for (const contests of rounds.values()) {
    const rows = asItStands ? sumRound(state, contests, true) : kept.of(contests);
    for (let at = 0; at < rows.length; at += FIELDS) {
      const own = FIELDS * rows[at]!;
      totals[own]!++;
      for (let field = 1; field < FIELDS; field++) totals[own + field]! += rows[at + field]!;
    }
  }
  const sums = new Map<number, Sum>();
  for (let own = 0; own < totals.length; own += FIELDS)
    if (totals[own]! > 0)
      sums.set(own / FIELDS, { tenths: totals[own + 1]!, picks: totals[own + 2]!, right: totals[own + 3]! });
  for (const { account, tenths } of adjustmentsIn(state, season, query)) {
    const sum = sums.get(account) ?? { tenths: 0, picks: 0, right: 0 };
    sums.set(account, sum);
    sum.tenths += tenths;
    sum.adjusted = (sum.adjusted ?? 0) + tenths;
  }
  // Released clients rely on points that are not negative.
  for (const sum of sums.values()) sum.tenths = Math.max(0, sum.tenths);
  return ranked(state, sums, season);
}

function adjustmentsIn(state: BookState, season: number, { only, without = [] }: PointsQuery) {
  const roundsOf = (ids: readonly number[]) =>
    new Set(ids.map((id) => contestOf(state, id, season)?.coupon.round));
  const [wanted, unwanted] = [only && roundsOf(only), roundsOf(without)];
  return state.adjustments
    .ofSeason(season)
    .filter(({ round }) =>
      round === undefined ? only === undefined : (wanted?.has(round) ?? true) && !unwanted.has(round),
    );
}

/** Equal points share a rank, and the older account comes first. Members without a result come last. */
function ranked(state: BookState, sums: ReadonlyMap<number, Sum>, season: number): PointsStanding[] {
  const hasRank = ({ picks, adjusted }: Sum): boolean => picks > 0 || adjusted !== undefined;
  const merit = (sum: Sum): number => (hasRank(sum) ? sum.tenths : -1);
  const rows = [...sums].filter(([account]) => competes(state, account, season));
  rows.sort(([one, ones], [other, others]) => merit(others) - merit(ones) || one - other);
  let rank = 0;
  return rows.map(([account, sum], place) => {
    const { tenths, picks, right, adjusted } = sum;
    if (tenths !== rows[place - 1]?.[1].tenths) rank = place + 1;
    const userId = state.accounts.nameOf(account);
    const row = { rank: hasRank(sum) ? rank : null, userId, points: tenths / TENTHS, picks, right };
    return adjusted === undefined ? row : Object.assign(row, { adjusted: adjusted / TENTHS });
  });
}
