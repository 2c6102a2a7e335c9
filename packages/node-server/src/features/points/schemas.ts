// The schemas of a club's game for points.
import { Type } from "typebox";
import { closed, Count, Id, orNull, Time, UserId } from "../../contract/scalars.ts";
import { RoundAnswer } from "../club/schemas.ts";
import { FixtureAnswer } from "../fixtures/schemas.ts";

const worth = (description: string, minimum = 1) => Type.Integer({ minimum, maximum: 100, description });
export const PointsGame = closed({
  pick: Type.Enum(["result", "score"], { description: "What members pick" }),
  cap: worth("The most points that a right result gives by its odds"),
  unpriced: worth("The points of a right result in a match without a price"),
  exact: worth("The points of the exact score"),
  difference: worth("The points of a score with the right winner and goal difference"),
  winner: worth("The points of a score with the right winner, or of another draw"),
  through: worth("The points for who goes through; with 0 that is not asked", 0),
  question: worth("The points of a season question"),
  joker: Type.Boolean({ description: "Each member can double one match of a round" }),
  openDays: Type.Integer({
    minimum: 1,
    maximum: 365,
    description: "The days that a round is open before its first match",
  }),
  tiesByRounds: Type.Optional(
    Type.Boolean({ description: "With equal points in a season, whoever has won more rounds is ahead" }),
  ),
});

const Points = Type.Number({ minimum: 0, description: "Points, with at most one decimal" });
const Winner = Type.Integer({
  minimum: 0,
  maximum: 32,
  description: "A participant from 1 on, or 0 for a draw",
});
const score = Type.Optional(
  Type.Array(Type.Integer({ minimum: 0, maximum: 999 }), { minItems: 2, maxItems: 2 }),
);
const through = Type.Optional(
  Type.Integer({ minimum: 1, maximum: 2, description: "The side that goes through" }),
);
export const MatchPick = closed({ winner: Type.Optional(Winner), score, through });

/** Released clients rely on the bound of `Winner` in an answer, so larger questions have fields of their own. */
const Answer = Type.Integer({
  minimum: 0,
  maximum: 64,
  description: "A participant from 1 on, or 0 for a draw",
});
export const NewPick = closed({ winner: Type.Optional(Answer), score, through });

const cell = { pick: orNull(MatchPick), joker: Type.Boolean(), points: orNull(Points) };

export const RoundMatch = closed({
  fixture: FixtureAnswer,
  state: Type.Enum(["waiting", "open", "locked", "running", "over", "off"], {
    description:
      "It is waiting until its round opens, locked once a provisional start has passed, and off while postponed or abandoned",
  }),
  asks: orNull(Type.Enum(["winner", "score"])),
  options: Type.Array(closed({ winner: Winner, points: Points })),
  asksThrough: Type.Boolean(),
  result: orNull(closed({ winners: Type.Array(Winner), score, through })),
  ...cell,
  isLate: Type.Boolean({ description: "Your last change came after the real start, and does not count" }),
  reopened: Type.Optional(
    closed({
      at: Type.With(Time, {
        description: "When the match was first postponed or moved after its picks had closed",
      }),
      times: Count,
      changes: Type.With(Count, {
        description: "So many members have changed this pick or the round's joker since",
      }),
      changedBy: Type.Array(UserId, { description: "At most 20 of them, oldest account first" }),
    }),
  ),
});

const LargeQuestion = closed({
  ...RoundMatch.properties,
  options: Type.Array(closed({ winner: Answer, points: Points })),
  result: orNull(closed({ winners: Type.Array(Answer) })),
  pick: orNull(NewPick),
});

const standing = {
  rank: orNull(Id),
  userId: UserId,
  points: Points,
  picks: Count,
  right: Count,
  adjusted: Type.Optional(
    Type.Number({ description: "The part of the points that the organiser has given or taken" }),
  ),
  roundsWon: Type.Optional(
    Type.With(Count, { description: "Only on the leaderboard of a season that breaks ties by it" }),
  ),
};
export const PointsStanding = closed(standing);
export const MovedPointsStanding = closed({
  ...standing,
  seasonRank: orNull(Id),
  moved: orNull(Type.Integer()),
});
const answer = Type.Optional(Type.With(Answer, { description: "Takes the place of pick.winner above 32" }));
export const GridRow = closed({ ...standing, cells: Type.Array(orNull(closed({ ...cell, answer }))) });

export const winners = Type.Array(PointsStanding, {
  description: "Empty until it is over. At most 20 are listed",
});
export const PointsRound = closed({ ...RoundAnswer.properties, opensAt: Time, winners });

export const PointsAdjustment = closed({
  userId: UserId,
  points: Type.Number({ description: "Negative if they were taken away" }),
  round: orNull(PointsRound),
  reason: Type.String(),
  actor: UserId,
  at: Time,
});

export const RoundSheet = closed({
  at: Time,
  season: Id,
  game: orNull(PointsGame),
  round: orNull(PointsRound),
  previous: orNull(PointsRound),
  next: orNull(PointsRound),
  matches: Type.Array(RoundMatch),
  moved: Type.Array(RoundMatch, {
    description:
      "Matches of other rounds that are postponed or played out of turn, until they have a result. At most 50",
  }),
  questions: Type.Array(RoundMatch),
  largeQuestions: Type.Optional(
    Type.Array(LargeQuestion, { description: "The questions with more than 32 answers" }),
  ),
  missing: Type.With(Count, { description: "The round's open matches that lack your pick, or a part of it" }),
  missingElsewhere: Type.Optional(
    Type.Array(closed({ round: PointsRound, missing: Count }), {
      description:
        "The same for earlier rounds, and for the open rounds of other competitions. Rounds that lack nothing are left out",
    }),
  ),
  canMoveJoker: Type.Boolean(),
});
