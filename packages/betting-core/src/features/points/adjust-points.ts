// The organiser gives or takes points, with a reason that all members see.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, label, listOf, number, optional, signed, userId } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import { TENTHS } from "./score-pick.ts";

/** Changes the points of members in the present season: of all that it names, or of none. */
export interface AdjustPoints extends Envelope {
  readonly type: "adjustPoints";
  /** In tenths of a point. A negative number takes points away. */
  readonly members: readonly { readonly userId: UserId; readonly tenths: number }[];
  /** The points also count for this round, as `openRound` has numbered it. */
  readonly round?: number;
  readonly reason: string;
}

export const ADJUSTED_MEMBERS_MAX = 200;
export const ADJUSTED_POINTS_MAX = 10_000;
/** Every table of the season reads them all, and they stay in memory. */
const PER_SEASON_MAX = 10_000;

export const adjustPoints: Declaration<AdjustPoints, Changed> = {
  type: "adjustPoints",
  since: SINCE.adjustedPoints,
  actor: "any",
  body: fieldsOf({
    members: listOf(fieldsOf<AdjustPoints["members"][number]>({ userId, tenths: signed })),
    round: optional(number),
    reason: label,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    const { accounts, adjustments, seasons, at } = state;
    const { type, actor, members, round, reason } = command;
    const wrong = termsFault(state, command) ?? membersFault(state, command);
    if (wrong !== undefined) return wrong;
    const terms = { season: seasons.count, ...present("round", round), reason, actor, at };
    for (const member of members)
      adjustments.put(adjustments.count + 1, {
        account: accounts.find(member.userId),
        tenths: member.tenths,
        ...terms,
      });
    state.note(type, { actor, reason, after: { season: seasons.count, members: members.length } });
    return 1;
  },

  answer: changedOrNot,
};

function termsFault({ coupons, seasons }: BookState, { round, reason }: AdjustPoints): Rejection | undefined {
  const season = seasons.count;
  if (seasons.get(season)?.points === undefined)
    return invalid("members", "can get points only in a season for points");
  if (round !== undefined && coupons.fixturesOfRound({ season, round }) === undefined)
    return invalid("round", "must be a round of this season that has opened");
  return reason.trim() === "" ? invalid("reason", "must not be empty") : undefined;
}

function membersFault(
  { accounts, adjustments, seasons }: BookState,
  { members }: AdjustPoints,
): Rejection | undefined {
  if (!isIntegerIn(members.length, 1, ADJUSTED_MEMBERS_MAX))
    return invalid("members", `must be 1 to ${ADJUSTED_MEMBERS_MAX}`);
  if (adjustments.ofSeason(seasons.count).length + members.length > PER_SEASON_MAX)
    return invalid("members", `can have at most ${PER_SEASON_MAX} adjustments in one season`);
  const named = new Set<number>();
  for (const [place, member] of members.entries()) {
    const [path, account] = [`members.${place}`, accounts.find(member.userId)];
    if (account === 0) return invalid(path, "has no account yet. The member must sign in once");
    if (named.has(account)) return invalid(path, "is named twice");
    if (!isIntegerIn(Math.abs(member.tenths), 1, ADJUSTED_POINTS_MAX * TENTHS))
      return invalid(path, `must gain or lose 0.1 to ${ADJUSTED_POINTS_MAX} points`);
    named.add(account);
  }
  return undefined;
}
