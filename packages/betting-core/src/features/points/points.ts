// What a club reads of its game for points. Points have at most one decimal.
//
// Points are never stored. The book keeps each match's opening odds, and every change of a pick with its time.
// Leaderboards are derived from these and the current results, so a correction has nothing to undo, and a node
// recomputes a leaderboard when a fixture changes. Picks stay in memory, and have no receipts. Rounds need a calendar,
// so the leader opens them with a command.

import type { Score } from "../../kernel/base/refusal-details.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { PickPhase } from "../fixtures/pick-times.ts";
import type { PickOffer } from "./picks-tables.ts";
import type { PointsGame } from "./rules.ts";

/** What a member expects of a match or a season question. */
export interface MatchPick {
  /** A participant, counted from 1, or 0 for a draw. */
  readonly winner?: number;
  readonly score?: Score;
  /** The side that goes through: 1 or 2. */
  readonly through?: number;
}

/** What picks are compared with. */
export interface PickResult {
  /** A draw is `[0]`, a dead heat has several, and a push has none. */
  readonly winners: readonly number[];
  readonly score?: Score;
  readonly through?: number;
}

/** A member's pick on one match. */
export interface PickCell {
  readonly pick: MatchPick | null;
  readonly joker: boolean;
  /** By the result or the live score, with the joker. It is null without either, or without a pick. */
  readonly points: number | null;
}

/** A match as one member sees it. */
export interface PickView extends PickCell {
  /** It is `waiting` until its round opens. From version 6 on, members can pick ahead then, and its points may still change. */
  readonly state: PickPhase | "waiting";
  /** It is null for a match that takes no picks. */
  readonly asks: "winner" | "score" | null;
  /** What each right `winner` gives. */
  readonly options: readonly { readonly winner: number; readonly points: number }[];
  readonly asksThrough: boolean;
  readonly result: PickResult | null;
  /** The member's last change came after the real start, and does not count. */
  readonly isLate: boolean;
}

/** A row of a table of points. */
export interface PointsStanding {
  /** Equal points share a rank. It is null until one of the member's picks has a result, or their points were adjusted. */
  readonly rank: number | null;
  readonly userId: UserId;
  readonly points: number;
  /** The picks that have a result, and those of them that gave points. */
  readonly picks: number;
  readonly right: number;
  /** What the organiser has given or taken. It is part of `points`, which never fall below 0. */
  readonly adjusted?: number;
}

/** Points that the organiser has given to a member, or taken away. */
export interface PointsAdjustment {
  readonly userId: UserId;
  readonly points: number;
  /** Without it, they count for the season alone. */
  readonly round?: number;
  readonly reason: string;
  readonly actor: UserId;
  readonly at: number;
}

/** Limits a table of points to some fixtures, or leaves some out. Adjustments go with the fixtures of their round. */
export interface PointsQuery {
  readonly only?: readonly number[];
  readonly without?: readonly number[];
  /** Counts live scores too, and lists members whose picks have no result yet. */
  readonly asItStands?: boolean;
}

/** The queries of a club that plays for points, from version 5 on. None of them reads the archive. */
export interface Points {
  /** The game of a season, by default the present one. It is undefined in a season for money. */
  gameOf(season?: number): PointsGame | undefined;
  /** The season and the round in which a fixture was opened for picks. A season question has the round 0. */
  openedIn(fixtureId: number):
    | {
        readonly season: number;
        readonly round: number;
        readonly isAhead?: true;
        readonly wasPostponed?: true;
      }
    | undefined;
  /** The fixtures that `openRound` could open at that time. */
  unopened(at: number): readonly number[];
  /** The terms that a fixture's present prices give. */
  offerOf(fixtureId: number): PickOffer | undefined;
  /** The fixtures that are a season's questions. */
  questions(season: number): readonly number[];
  /** A match with the member's pick. Show it to nobody else. */
  viewOf(userId: UserId, season: number, fixtureId: number, at: number): PickView | undefined;
  /** What the others may see of a member's pick: null if there is none, and an empty cell until the match has begun. */
  shownOf(userId: UserId, season: number, fixtureId: number, at: number): PickCell | null;
  /** If a match took changes again after it had closed: since when, how often, and who has changed a pick or joker since. */
  reopeningOf(
    season: number,
    fixtureId: number,
  ): { readonly at: number; readonly times: number; readonly changedBy: readonly UserId[] } | undefined;
  /** Whether the match's round is open, it takes picks, and the member has not answered all that it asks. */
  lacksPick(userId: UserId, fixtureId: number, at: number): boolean;
  /** Whether the member could put the joker on this match. */
  takesJoker(userId: UserId, fixtureId: number, at: number): boolean;
  /** How many of a fixture's picks a new season would find unplayed at that time, and how many would still wait for its result. */
  picksAtSeasonEnd(fixtureId: number, at: number): { readonly unplayed: number; readonly undecided: number };
  /** What the organiser has given and taken in a season, newest first. */
  adjustments(season: number): readonly PointsAdjustment[];
  /** Ranks the members, the best first. */
  table(season: number, query?: PointsQuery): readonly PointsStanding[];
}
