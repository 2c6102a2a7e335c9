// The table of points of a season, or of some of its matches. It is counted afresh from picks and results.

import type { BookState } from "../../state/book-state.ts";
import { competes } from "../results/ranked.ts";
import { contestOf } from "./contest.ts";
import { pickOf } from "./pick-code.ts";
import { finalResult, resultAsItStands } from "./pick-result.ts";
import type { PointsQuery, PointsStanding } from "./points.ts";
import { JOKER_FACTOR, TENTHS, tenthsOf } from "./score-pick.ts";
import { countedJoker, countedPick } from "./what-counts.ts";

type Sum = Record<"tenths" | "picks" | "right", number>;

export function pointsTable(state: BookState, season: number, query: PointsQuery): PointsStanding[] {
  const { coupons, picks, jokers } = state;
  const { only = coupons.ofSeason(season).map(({ fixtureId }) => fixtureId), asItStands = false } = query;
  const without = new Set(query.without);
  const sums = new Map<number, Sum>();
  const sumOf = madeOnce(() => ({ tenths: 0, picks: 0, right: 0 }), sums);
  const jokersOf = madeOnce(
    (round) =>
      new Map(jokers.on(round).map(({ account, changes }) => [account, countedJoker(state, changes)])),
  );
  for (const contest of only.flatMap((id) => (without.has(id) ? [] : (contestOf(state, id, season) ?? [])))) {
    const { coupon, fixture } = contest;
    const result = (asItStands ? resultAsItStands : finalResult)(state, contest);
    if (result === undefined && !asItStands) continue;
    const worthOf = result && madeOnce((code) => tenthsOf(contest, pickOf(contest, code), result));
    const holders = jokersOf(coupons.firstOfRound(coupon));
    for (const { account, changes } of picks.on(coupon.id)) {
      const code = countedPick(fixture, changes);
      if (code === 0) continue;
      const sum = sumOf(account);
      if (worthOf === undefined) continue;
      const tenths = worthOf(code);
      sum.tenths += holders.get(account) === coupon.id ? JOKER_FACTOR * tenths : tenths;
      sum.picks++;
      sum.right += Math.sign(tenths);
    }
  }
  return ranked(state, sums, season);
}

/** Equal points share a rank, and the older account comes first. Members without a result come last. */
function ranked(state: BookState, sums: ReadonlyMap<number, Sum>, season: number): PointsStanding[] {
  const merit = ({ tenths, picks }: Sum): number => (picks === 0 ? -1 : tenths);
  const rows = [...sums].filter(([account]) => competes(state, account, season));
  rows.sort(([one, ones], [other, others]) => merit(others) - merit(ones) || one - other);
  let rank = 0;
  return rows.map(([account, { tenths, picks, right }], place) => {
    if (tenths !== rows[place - 1]?.[1].tenths) rank = place + 1;
    const userId = state.accounts.nameOf(account);
    return { rank: picks === 0 ? null : rank, userId, points: tenths / TENTHS, picks, right };
  });
}

function madeOnce<Value>(
  make: (key: number) => Value,
  made = new Map<number, Value>(),
): (key: number) => Value {
  return (key) => made.get(key) ?? (made.set(key, make(key)).get(key) as Value);
}
