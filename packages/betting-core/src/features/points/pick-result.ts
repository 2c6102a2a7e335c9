// What picks are compared with. The bets' grader decides it from the fixture's facts, which never leave memory.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Facts, Score } from "../../kernel/base/refusal-details.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { factsForMarket, fieldLacked, lastScore } from "../../markets/facts.ts";
import { gradeMarket } from "../../markets/grade-market.ts";
import { normalKind } from "../../markets/market-kind.ts";
import { SPORT, sportOf } from "../../markets/sport.ts";
import { whoWentThrough } from "../competitions/knock-out.ts";
import { standingOf } from "../fixtures/fixture-life.ts";
import { type Contest, winnersOffered } from "./contest.ts";
import { pickPhaseOf } from "../fixtures/pick-times.ts";
import type { PickResult } from "./points.ts";

export function finalResult(state: BookState, contest: Contest): PickResult | undefined {
  const { fixture, asksThrough } = contest;
  const { facts, tie } = fixture;
  if (tie !== undefined && tie.leg === undefined) {
    const side = whoWentThrough(state, fixture);
    return side && { winners: [side] };
  }
  if (facts?.state !== "final") return undefined;
  const [kind, sport] = [kindOf(contest), sportOf(fixture)];
  if (fieldLacked(kind, facts, sport) !== undefined) return undefined;
  const winners = winnersBy(contest, factsForMarket(kind, facts, sport));
  const score = scoreIn(contest, facts);
  const through = asksThrough ? whoWentThrough(state, fixture) : undefined;
  return winners && { winners, ...present("score", score), ...present("through", through) };
}

/** The final result, or else the score of a match that is being played. */
export function resultAsItStands(state: BookState, contest: Contest): PickResult | undefined {
  const { fixture } = contest;
  const isLive = pickPhaseOf(fixture, state.at) === "running" && decidedBy(contest) === "score";
  const score = isLive ? standingOf(fixture)?.score : undefined;
  const winners = score && winnersBy(contest, { state: "final", score });
  return finalResult(state, contest) ?? (winners && { winners, score });
}

/** A pick is right if a bet on it would win, also in a dead heat. A push has no winner. */
function winnersBy(contest: Contest, facts: Facts): number[] | undefined {
  const offered = winnersOffered(contest.coupon, contest.fixture);
  const grades = gradeMarket(kindOf(contest), facts, offered.length);
  return (
    grades && offered.filter((_, position) => grades[position] !== "lost" && grades[position] !== "void")
  );
}

function kindOf({ coupon }: Contest): MarketKind {
  return normalKind({ type: coupon.market });
}

function scoreIn(contest: Contest, facts: Facts): Score | undefined {
  if (decidedBy(contest) === "sets") return facts.sets;
  return contest.coupon.market === "1x2" ? facts.score : lastScore(facts);
}

function decidedBy({ fixture }: Contest) {
  return SPORT[sportOf(fixture)].score.decidedBy;
}
