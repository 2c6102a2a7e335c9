// The schemas of requests and answers about teams and competitions.
import { RATING_POINTS_MAX, RATINGS_MAX } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { Consistency, paging } from "../../contract/requests.ts";
import { closed, Count, Id, Sport, Text, Time } from "../../contract/scalars.ts";

export const ShortName = Type.With(Text, { maxLength: 24 });
export const Kit = Type.Array(
  Type.String({ pattern: "^#[0-9a-fA-F]{6}$", description: "a colour such as #ef0107" }),
  { maxItems: 2 },
);
export const NamesQuery = closed({
  sport: Type.Optional(Sport),
  q: Type.Optional(Type.With(Text, { description: "words of the name or the aliases" })),
  ...paging,
  consistency: Consistency,
});

const nameFields = {
  id: Id,
  sport: Sport,
  name: Type.String(),
  group: Type.Optional(
    Type.String({ description: "women, an age such as u19, youth, or women with an age" }),
  ),
  aliases: Type.Optional(Type.Array(Type.String())),
};
export const CompetitionAnswer = closed(nameFields);
export const TeamAnswer = closed({
  ...nameFields,
  shortName: Type.String(),
  colours: Type.Optional(Kit),
  onlyIn: Type.Optional(
    Type.With(Id, { description: "The competition in which it was split from a team with its name" }),
  ),
});

const LastResult = closed({
  fixtureId: Id,
  startsAt: Time,
  opponent: TeamAnswer,
  isHome: Type.Boolean(),
  neutral: Type.Optional(Type.Literal(true)),
  score: Type.Optional(Type.Array(Count, { description: "The side's own goals are first" })),
  result: Type.Enum(["won", "drawn", "lost"]),
});
const StandingsRow = closed({
  team: TeamAnswer,
  won: Count,
  drawn: Count,
  lost: Count,
  scored: Count,
  conceded: Count,
  points: Type.Optional(Type.With(Count, { description: "Absent in a sport that ranks by wins" })),
});
const BracketTie = closed({
  teams: Type.Array(TeamAnswer, { description: "The home side of their first match is first" }),
  matches: Type.Array(
    closed({
      fixtureId: Id,
      startsAt: Time,
      score: Type.Optional(Type.Array(Count, { description: "In the order of teams, with extra time" })),
    }),
  ),
  through: Type.Optional(Type.Integer({ minimum: 1, maximum: 2 })),
});
export const FormAnswer = closed({
  lastResults: Type.Array(Type.Array(LastResult), {
    description: "For each side, up to five results from before the match, newest first",
  }),
  standings: Type.Array(StandingsRow, {
    description: "The present table of the match's league or group, best first",
  }),
  season: Type.Optional(
    Type.String({
      description: "The season by the competition's own calendar, if that is not the fixture's",
    }),
  ),
  groups: Type.Optional(Type.Array(closed({ name: Type.String(), standings: Type.Array(StandingsRow) }))),
  bracket: Type.Optional(
    Type.Array(closed({ name: Type.Optional(Type.String()), ties: Type.Array(BracketTie) }), {
      description: "The knock-out rounds, earliest first",
    }),
  ),
});

const Points = Type.Integer({
  minimum: 0,
  maximum: RATING_POINTS_MAX,
  description: "Elo points. A team without a rating begins at 1500",
});
const RatedAt = Type.With(Time, { description: "The rating counts the team's matches up to this time" });
const RatedSport = Type.Optional(Type.With(Sport, { description: "Default: football" }));
export const RatingsQuery = closed({ sport: RatedSport, consistency: Consistency });
export const RatingsBody = closed({
  sport: RatedSport,
  ratings: Type.Array(
    closed({
      name: Text,
      competition: Type.Optional(
        Type.With(Text, { description: "It tells a women's or a youth side from the first team of men" }),
      ),
      points: Points,
      at: Type.Optional(RatedAt),
    }),
    { minItems: 1, maxItems: RATINGS_MAX },
  ),
});
export const RatingsAnswer = closed({
  teams: Type.Array(
    closed({ ...nameFields, rating: Type.Optional(closed({ points: Points, at: RatedAt })) }),
  ),
  results: Type.Array(
    closed({
      startsAt: Time,
      competition: Type.String(),
      teamIds: Type.Array(Id, { description: "The home side is first" }),
      score: Type.Optional(Type.Array(Count)),
      result: Type.Enum(["won", "drawn", "lost"], { description: "For the home side" }),
      neutral: Type.Optional(Type.Literal(true)),
    }),
    { description: "Up to 5000 of all competitions, newest first" },
  ),
});
