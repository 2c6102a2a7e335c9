// A member picks a match, or answers a season question.

import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import { fieldsOf, number, optional } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { scoreFault } from "../../markets/facts.ts";
import { scoreLayout } from "../matches/fixture-layouts.ts";
import { choose, type MemberChoice, openContest, PRIVATE_CHOICE } from "./choose.ts";
import { type Contest, winnersLeft } from "./contest.ts";
import { codeOf } from "./pick-code.ts";
import type { MatchPick } from "./points.ts";
import { countedPick } from "./what-counts.ts";

/** Replaces the actor's whole pick on a fixture. An empty one takes it back. */
export interface SetPick extends MemberChoice, MatchPick {
  readonly type: "setPick";
}

export const setPick: Declaration<SetPick, Changed, false> = {
  ...PRIVATE_CHOICE,
  type: "setPick",
  body: fieldsOf({
    fixtureId: number,
    winner: optional(number),
    score: optional(scoreLayout),
    through: optional(number),
    salt: optional(number),
  }),
  request: ({ salt: _random, ...asked }) => asked,

  decide(state, command) {
    const { accounts, picks } = state;
    const contest = openContest(state, command.fixtureId, state.at);
    if ("code" in contest) return contest;
    const wrong = pickFault(contest, command);
    if (wrong !== undefined) return wrong;
    const [coupon, choice] = [contest.coupon.id, codeOf(command)];
    const before = countedPick(contest.fixture, picks.changesOf(coupon, accounts.find(command.actor)));
    return choice === before ? 0 : choose(state, command, picks, { coupon, choice });
  },
};

function pickFault(contest: Contest, pick: MatchPick): Rejection | undefined {
  const { asks, asksThrough } = contest;
  const { winner, score, through } = pick;
  const other = asks === "score" ? "winner" : "score";
  if (pick[other] !== undefined) return invalid(other, `is not asked here. Pick the ${asks}`);
  const offered = winnersLeft(contest);
  if (winner !== undefined && !offered.includes(winner))
    return invalid("winner", `must be one of ${offered.join(", ")}`);
  if (through !== undefined && !asksThrough) return invalid("through", "is not asked in this match");
  if (through !== undefined && through !== 1 && through !== 2)
    return invalid("through", "must be 1 for the home side or 2 for the away side");
  const wrong = scoreFault("score", score);
  return wrong && invalid(wrong.path, wrong.message);
}
