// A member's joker doubles the points of one match in each round.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import { fieldsOf, flag, number, optional } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { choose, type MemberChoice, openContest, PRIVATE_CHOICE } from "./choose.ts";
import type { Contest } from "./contest.ts";
import { isUnplayed } from "../fixtures/pick-times.ts";
import { NO_ROUND } from "./picks-tables.ts";
import { fixtureOfCoupon, jokerOf } from "./what-counts.ts";

/** Moves the actor's joker of the round to this match, or takes it off this match. */
export interface SetJoker extends MemberChoice {
  readonly type: "setJoker";
  readonly joker: boolean;
}

export const setJoker: Declaration<SetJoker, Changed, false> = {
  ...PRIVATE_CHOICE,
  type: "setJoker",
  body: fieldsOf({ fixtureId: number, joker: flag, salt: optional(number) }),
  request: ({ salt: _random, ...asked }) => asked,

  decide(state, command) {
    const { accounts, coupons, jokers, at } = state;
    const contest = openContest(state, command.fixtureId, at);
    if ("code" in contest) return contest;
    const { coupon } = contest;
    const account = accounts.find(command.actor);
    if (command.joker === (jokerOf(state, coupon, account) === coupon.id)) return 0;
    const move = { coupon: coupons.firstOfRound(coupon), choice: command.joker ? coupon.id : 0 };
    return jokerRefusal(state, contest, account, at) ?? choose(state, command, jokers, move);
  },
};

/** Why the joker cannot come to a match that takes picks. */
export function jokerRefusal(
  state: BookState,
  { coupon, game }: Contest,
  account: number,
  at: number,
): Rejection | undefined {
  if (!game.joker) return invalid("joker", "is not part of this season's game");
  if (coupon.round === NO_ROUND) return invalid("joker", "cannot double a season question");
  const holder = jokerOf(state, coupon, account);
  return holder === 0 || isUnplayed(fixtureOfCoupon(state, holder), at)
    ? undefined
    : { code: "joker_locked" };
}
