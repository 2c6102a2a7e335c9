// The schemas of a club's rounds, seasons and picks.
import { Type } from "typebox";
import { Balance, closed, Count, Id, Odds, OPEN_LIST, orNull, Time, UserId } from "../../contract/scalars.ts";
import { GameAnswer } from "../games/schemas.ts";
import { tally } from "../profit-by-day/contract.ts";

const standing = { rank: orNull(Id), userId: UserId, ...tally };
export const Standing = closed(standing);
export const MovedStanding = closed({
  ...standing,
  seasonRank: orNull(Id),
  moved: orNull(Type.Integer({ description: "The ranks that the member rose on the season's leaderboard" })),
});

export const SeasonNumber = Type.Integer({ minimum: 1, maximum: 999 });
export const RoundId = Type.String({
  pattern: "^[1-9][0-9]{0,2}-[0-9a-f]{12}$",
  description: "a round's id",
});
const Winners = Type.Array(Standing, { description: "Empty until it is over. At most 20 are listed" });

export const RoundAnswer = closed({
  id: RoundId,
  season: Id,
  competition: orNull(Type.String()),
  name: orNull(Type.String()),
  number: orNull(Count),
  week: Type.String({ description: "The Monday of its first match, in the club's time zone" }),
  startsAt: Time,
  lastStartsAt: Time,
  matches: Count,
  state: Type.Enum(["coming", "running", "over"]),
  winners: Winners,
});

export const SeasonAnswer = closed({
  number: Id,
  startedAt: orNull(Time),
  endedAt: orNull(Time),
  winners: Winners,
});

const Status = Type.String({ description: `A bet's status. ${OPEN_LIST}` });

const { id, question, fixtureId, type, line, period, pool } = GameAnswer.properties;
/** What a page needs to name a pick in the reader's language. */
export const MarketName = closed({ id, question, fixtureId, type, line, period, pool });

export const PickAnswer = closed({
  userId: UserId,
  game: MarketName,
  outcome: Type.String(),
  label: Type.String(),
  odds: Type.Optional(Odds),
  grade: Type.Optional(Type.String()),
  single: Type.Optional(closed({ stake: Count, payout: orNull(Count), status: Status })),
});

export const VisitAnswer = closed({
  at: Time,
  season: Id,
  members: Count,
  own: MovedStanding,
  decided: closed({
    won: Count,
    lost: Count,
    result: Balance,
    items: Type.Array(
      closed({
        game: Type.Optional(MarketName),
        label: Type.Optional(Type.String()),
        legs: Type.Optional(Count),
        result: Balance,
      }),
    ),
  }),
  lastRound: orNull(RoundAnswer),
  lastSeason: orNull(SeasonAnswer),
  nextRound: orNull(RoundAnswer),
  isBettingOpen: Type.Boolean({ description: "Whether a match that has not begun takes bets" }),
  lacking: Type.Array(closed({ fixtureId: Id, match: Type.String(), startsAt: Time })),
});

const SomeFixtures = closed({
  count: Count,
  names: Type.Array(Type.String(), { description: "The first ten" }),
});

export const SeasonEnd = closed({
  clearedPicks: Type.With(Count, {
    description: "The picks on matches and questions that have not begun, unless they are kept",
  }),
  keptPicks: Type.Optional(
    Type.With(Count, {
      description: "Those picks, if the new season takes them over because its game is the same",
    }),
  ),
  losing: Type.With(SomeFixtures, { description: "The old season's matches that would lose picks or bets" }),
  stillCounting: Type.With(SomeFixtures, {
    description: "The matches and questions with picks that have begun, and have no result yet",
  }),
  leaders: Type.Array(UserId, { description: "Who would win the old season" }),
  newMatchesFrom: Type.Optional(
    Type.With(Time, {
      description: "The first start in a later season of a competition that the club has played",
    }),
  ),
});
