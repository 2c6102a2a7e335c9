// The routes of a club that plays for points: see docs/guides/points.md.
import { ADJUSTED_MEMBERS_MAX, ADJUSTED_POINTS_MAX } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { Consistency, IdParams, paging, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, orNull, Text, UserId } from "../../contract/scalars.ts";
import { RoundId, SeasonAnswer, SeasonNumber } from "../club/schemas.ts";
import {
  GridRow,
  MovedPointsStanding,
  NewPick,
  PointsAdjustment,
  PointsGame,
  PointsRound,
  PointsStanding,
  RoundSheet,
  winners,
} from "./schemas.ts";

const read = { access: "user", scopes: ["bets", "read"] } as const;
const choice = {
  access: "user",
  scopes: ["bets"],
  params: IdParams,
  answer: closed({ changed: Type.Boolean() }),
  key: "optional",
  secondPerson: null,
} as const;
const season = Type.Optional(Type.With(SeasonNumber, { description: "The default is the present season" }));
const round = Type.Optional(RoundId);
const page = { members: Count, nextCursor: orNull(Type.String()) };

export const POINTS_ROUTES = {
  "GET /api/round": {
    ...read,
    summary: "A round's matches and the season's questions, with your picks",
    description:
      "It needs the rule `table`. The default is the round that is being played, or else that of the next match. In a " +
      "season for money, `game` is null and no match asks for a pick. `result` and `points` follow the live score.",
    query: closed({
      round,
      match: Type.Optional(Type.With(Id, { description: "Asks for the round of this fixture" })),
      consistency: Consistency,
    }),
    answer: RoundSheet,
  },
  "POST /api/fixtures/:id/pick": {
    ...choice,
    summary: "Saves your pick on a match or a season question",
    description:
      "It replaces your whole pick, and `{}` takes it back. Send `winner` or `score`, as the match `asks`. " +
      "You can pick ahead while a match is `waiting`. Its points are fixed when its round opens. " +
      "Its refusals are `picks_not_open` and `pick_too_late`.",
    body: NewPick,
  },
  "POST /api/fixtures/:id/joker": {
    ...choice,
    summary: "Moves your joker of the round to a match, or takes it off",
    description: "Its refusals are `picks_not_open`, `pick_too_late` and `joker_locked`.",
    body: closed({ joker: Type.Boolean() }),
  },
  "GET /api/points/grid": {
    ...read,
    summary: "Everybody's picks in a round, ranked by the points as they stand",
    description:
      "`cells` follows `fixtureIds`, with null where a member has no pick. Until a match has begun, its cells " +
      "show neither pick nor joker, except in `own`. `round=questions` gives the season's questions.",
    query: closed({
      season,
      round: Type.Optional(
        Type.String({
          pattern: "^(questions|[1-9][0-9]{0,2}-[0-9a-f]{12})$",
          description: "a round's id, or questions",
        }),
      ),
      ...paging,
      consistency: Consistency,
    }),
    answer: closed({ fixtureIds: Type.Array(Id), items: Type.Array(GridRow), ...page, own: GridRow }),
  },
  "GET /api/points/standings": {
    ...read,
    summary: "The points leaderboard of a season or a round, best first",
    description:
      "It counts final results. `picks` counts a member's picks that have one, and `right` those that gave points. " +
      "`seasonRank` is the rank in the season after that round, and `moved` how far the member rose in it.",
    query: closed({ season, round, ...paging, consistency: Consistency }),
    answer: closed({ items: Type.Array(MovedPointsStanding), ...page, own: MovedPointsStanding }),
  },
  "GET /api/points/adjustments": {
    ...read,
    summary: "The points that the organiser has given or taken in a season, newest first",
    query: closed({ season, ...paging, consistency: Consistency }),
    answer: closed({ items: Type.Array(PointsAdjustment), nextCursor: page.nextCursor }),
  },
  "POST /api/admin/points/adjustments": {
    summary: "Gives or takes points in the present season, with a reason that all members see",
    description:
      "It changes the points of all members that it names, or of none. Negative points are taken away, but no leaderboard shows less than 0. " +
      "With `round`, they count for that round too. To undo an adjustment, send its opposite.",
    body: closed({
      members: Type.Array(
        closed({
          userId: UserId,
          points: Type.Number({
            minimum: -ADJUSTED_POINTS_MAX,
            maximum: ADJUSTED_POINTS_MAX,
            description: "With at most one decimal",
          }),
        }),
        { minItems: 1, maxItems: ADJUSTED_MEMBERS_MAX },
      ),
      round,
      reason: Text,
    }),
    answer: choice.answer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "required",
    secondPerson: null,
  },
  "GET /api/points/rounds": {
    ...read,
    summary: "The rounds of a season with their winners by points, earliest first",
    description: "`current` is the last round with points. Without one, it is the running or the next round.",
    query: closed({ season, consistency: Consistency }),
    answer: closed({ season: Id, current: orNull(RoundId), items: Type.Array(PointsRound) }),
    compressed: true,
  },
  "GET /api/points/seasons": {
    ...read,
    summary: "The club's seasons with their games and their winners by points, newest first",
    description: "`game` is null in a season for money.",
    query: ReadQuery,
    answer: closed({
      items: Type.Array(closed({ ...SeasonAnswer.properties, game: orNull(PointsGame), winners })),
    }),
  },
  "GET /api/points/members/:id": {
    ...read,
    summary: "A member's form and titles by points",
    description: "`form` has the last ten rounds.",
    params: closed({ id: UserId }),
    query: ReadQuery,
    answer: closed({
      standing: PointsStanding,
      roundsWon: Count,
      seasonsWon: Type.Array(Id),
      form: Type.Array(closed({ round: PointsRound, standing: PointsStanding })),
    }),
  },
} as const satisfies Routes;
