// Gives teams ratings, from which importers and feeds guess prices. It moves no price by itself.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, label, listOf, number, optional, time } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { fullKey, teamKeyOf } from "../../markets/name-keys.ts";
import { isOnlyPlaceholder } from "../../markets/placeholders.ts";
import { sportLayout } from "../../markets/sport-layout.ts";
import type { Sport } from "../../markets/sport.ts";
import { amended } from "../fixtures/fixtures-table.ts";
import { teamIdsOf } from "../fixtures/teams-of.ts";
import { TABLE_FULL } from "../teams/join-names.ts";
import type { NameRecord } from "../teams/names-table.ts";

export const RATINGS_MAX = 50;
export const RATING_POINTS_MAX = 4_000;

/** A name that the book does not know becomes a team. */
export interface TeamRating {
  readonly name: string;
  /** It tells a women's or a youth side from the first team of men. */
  readonly competition?: string;
  /** Elo points, 0 … 4 000. A team without a rating begins at 1 500. */
  readonly points: number;
  /** The rating counts the team's matches up to this time. The default, and the latest, is now. */
  readonly at?: UnixMillis;
}

/** Gives up to 50 teams a rating. */
export interface RateTeams extends Envelope {
  readonly type: "rateTeams";
  readonly sport: Sport;
  readonly ratings: readonly TeamRating[];
}

export const rateTeams: Declaration<RateTeams, Changed> = {
  type: "rateTeams",
  since: SINCE.ratings,
  actor: "any",
  body: fieldsOf({
    sport: sportLayout,
    ratings: listOf(
      fieldsOf<TeamRating>({ name: label, competition: optional(label), points: number, at: optional(time) }),
    ),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    const { teams } = state;
    const { type, actor, sport, ratings } = command;
    const wrong = ratingsFault(command);
    if (wrong !== undefined) return wrong;
    if (!teams.hasRoomFor(ratings.length)) return TABLE_FULL;
    const changes: string[] = [];
    for (const { name, competition = "", points, at = state.at } of ratings) {
      const [id] = teamIdsOf(state, { sport, competition, participants: [name, name] });
      const team = (teams.mainOf(id) ??
        teams.add({ sport, name, ...teamKeyOf(name, competition) })) as NameRecord;
      const rating = { points, at: Math.min(at, state.at) };
      if (team.rating?.points === points && team.rating.at === rating.at) continue;
      teams.put(team.id, amended(team, { rating }));
      changes.push(`${team.name} ${points}`);
    }
    if (changes.length === 0) return 0;
    state.note(type, { actor, before: {}, after: { sport, ratings: changes.join(", ") } });
    return 1;
  },

  answer: changedOrNot,
};

function ratingsFault({ sport, ratings }: RateTeams): Rejection | undefined {
  if (ratings.length === 0 || ratings.length > RATINGS_MAX)
    return invalid("ratings", `must have 1 to ${RATINGS_MAX} items`);
  const keys = ratings.map(({ name, competition }) => fullKey(sport, teamKeyOf(name, competition)));
  for (const [place, { name, points }] of ratings.entries()) {
    if (isOnlyPlaceholder(name)) return invalid(`ratings.${place}.name`, `must name a team, not "${name}"`);
    if (keys.indexOf(keys[place] as string) < place)
      return invalid(`ratings.${place}.name`, `names ${name} a second time`);
    if (points > RATING_POINTS_MAX)
      return invalid(`ratings.${place}.points`, `must be 0 to ${RATING_POINTS_MAX}`);
  }
  return undefined;
}
