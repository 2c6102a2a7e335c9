// The schemas of requests and answers about teams and competitions.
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
    Type.With(Id, { description: "The competition in which it was parted from a team with its name" }),
  ),
});

const LastResult = closed({
  fixtureId: Id,
  startsAt: Time,
  opponent: TeamAnswer,
  isHome: Type.Boolean(),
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
  points: Type.Optional(Type.With(Count, { description: "Only in football" })),
});
export const FormAnswer = closed({
  lastResults: Type.Array(Type.Array(LastResult), {
    description: "For each side, up to five results from before the match, newest first",
  }),
  standings: Type.Array(StandingsRow, { description: "The season's table as it is now, best first" }),
});
