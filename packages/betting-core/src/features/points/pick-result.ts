// What picks are compared with. It follows from the fixture alone, which never leaves memory.

import { present } from "../../base/present.ts";
import { type Facts, lastScore, type Score } from "../../markets/facts.ts";
import { SPORT, sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../state/book-state.ts";
import { standingOf } from "../../state/tables/fixture-life.ts";
import { pickPhaseOf } from "../../state/tables/pick-times.ts";
import { whoWentThrough } from "../competitions/knock-out.ts";
import type { Contest } from "./contest.ts";
import type { PickResult } from "./points.ts";

export function finalResult(state: BookState, contest: Contest): PickResult | undefined {
  const { coupon, fixture, asksThrough } = contest;
  const { facts, tie } = fixture;
  if (tie !== undefined && tie.leg === undefined) {
    const side = whoWentThrough(state, fixture);
    return side && { winners: [side] };
  }
  if (facts?.state !== "final") return undefined;
  const score = scoreIn(contest, facts);
  const named = facts.winner === undefined ? facts.order?.[0] : [facts.winner];
  const byScore = score && [sideAhead(score)];
  const winners = coupon.market === "1x2" ? (byScore ?? named) : (named ?? byScore);
  const through = asksThrough ? whoWentThrough(state, fixture) : undefined;
  return winners && { winners, ...present("score", score), ...present("through", through) };
}

/** The final result, or else the score of a match that is being played. */
export function resultAsItStands(state: BookState, contest: Contest): PickResult | undefined {
  const { fixture } = contest;
  const isLive = pickPhaseOf(fixture, state.at) === "running" && decidedBy(contest) === "score";
  const score = isLive ? standingOf(fixture)?.score : undefined;
  return finalResult(state, contest) ?? (score && { winners: [sideAhead(score)], score });
}

export function sideAhead([home, away]: Score): number {
  if (home === away) return 0;
  return home > away ? 1 : 2;
}

function scoreIn(contest: Contest, facts: Facts): Score | undefined {
  if (decidedBy(contest) === "sets") return facts.sets;
  return contest.coupon.market === "1x2" ? facts.score : lastScore(facts);
}

function decidedBy({ fixture }: Contest) {
  return SPORT[sportOf(fixture)].score.decidedBy;
}
