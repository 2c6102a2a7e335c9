// What a club reads of its book: seasons, tables, and the picks that members may see.

import type { BetId, GameId, UnixMillis, UserId } from "../../kernel/base/units.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Points } from "../../features/points/points.ts";
import type { Standing } from "../../features/leaderboards/results.ts";
import type { BetStatus } from "../../kernel/views.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import type { OverdueResult } from "./overdue-results.ts";

/** A season of a club. The present one has no end. */
export interface SeasonView {
  readonly number: number;
  /** It is 0 for a first season that began with the book. */
  readonly startedAt: UnixMillis;
  readonly endedAt: UnixMillis | null;
}

/** A match or a race, with what decides its round. */
export interface ClubMatch {
  readonly id: number;
  /** The name that the oldest match with its `competitionKey` has. */
  readonly competition: string;
  /** Equal for the matches of one competition in one of its seasons, under whichever name. */
  readonly competitionKey: string;
  /** Nobody has named its season, so the book has guessed it from the starts. */
  readonly isSeasonGuessed?: true;
  /** It was abandoned without a score. */
  readonly isCalledOff?: true;
  readonly round: string | undefined;
  readonly startsAt: UnixMillis;
  /** It is `playing` only if a score says so. */
  readonly state: "scheduled" | "playing" | "postponed" | "over";
}

/** A single, or one pick of a multiple. */
export interface ShownPick {
  readonly userId: UserId;
  readonly fixtureId: number;
  readonly gameId: GameId;
  /** The outcome's place in its game, from 0. */
  readonly position: number;
  readonly label: string;
  /** A pick of a builder has no odds of its own. */
  readonly odds?: number;
  readonly grade?: Grade;
  /** A pick of a multiple has none, because a multiple's money would tell of its open legs. */
  readonly single?: { readonly stake: number; readonly payout: number | null; readonly status: BetStatus };
}

/** Limits a season's table to some matches, or leaves some out. */
export interface TableQuery {
  readonly only?: readonly number[];
  readonly without?: readonly number[];
}

/** The queries of a club, from version 4 on. */
export interface Club {
  readonly points: Points;
  /** Oldest first. A book that never had a table has none. */
  seasons(): readonly SeasonView[];
  /** What `startSeason` would give each member, and why it would be refused even without open bets. */
  nextSeason(): { readonly number: number; readonly level: number; readonly refusal?: Rejection };
  /** Whether a new season would take over the picks on matches that have not begun. */
  readonly keepsPicks: boolean;
  /** The singles and multiples that are open, up to `most` of each. */
  openBets(most: number): { readonly singles: readonly BetId[]; readonly multiples: readonly number[] };
  /** Whether the rule `payments` is `none`, in a book that never took a deposit and where no payment waits. */
  readonly isPlayMoney: boolean;
  /** Whether the present season is for points, without payments and without side bets. */
  readonly isPointsOnly: boolean;
  /** Whether the rule `membersOnly` is on. */
  readonly isPrivate: boolean;
  /** The members whom `setMemberDisabled` has taken out of the tables. */
  disabledMembers(): readonly UserId[];
  /** The matches that lack their result at that time, the latest first. */
  overdue(at: UnixMillis): readonly OverdueResult[];
  /** Whether a new season's balances are still being set. The book takes no bet meanwhile. */
  readonly isLevelling: boolean;
  /** All matches and races. The list is the same object until a fixture changes. */
  matches(): readonly ClubMatch[];
  /** While this text stays the same, `matches` changes only between `scheduled` and `playing`. */
  calendarStamp(): string;
  /** The time of the last result of those matches that start by `startedBy`, or 0. A corrected match counts with its start. */
  lastResultAt(fixtureIds: readonly number[], startedBy: number): number;
  /** The fixtures whose results have not reached all their bets yet. */
  beingPaid(): ReadonlySet<number>;
  /** Changes whenever a table does. */
  readonly revision: number;
  /** While this text stays the same, so do the query's table and its table of final points. A goal alone keeps it. */
  tableStamp(season: number, query?: TableQuery): string;
  /** Ranks the members with a decided bet, the best first. A multiple counts for the match that decided it. */
  table(season: number, query?: TableQuery): readonly Standing[];
  /** Whether a bet of that season on the match is decided. */
  hasResults(season: number, fixtureId: number): boolean;
  /** The fixtures on which the member has an open single or leg, among their newest 1 000. */
  openMatchesOf(id: UserId): ReadonlySet<number>;
  /** Whether one of these fixtures is among the member's `openMatchesOf`. */
  hasBetOn(id: UserId, fixtureIds: readonly number[]): boolean;
  /** Whether members see each other's picks. */
  readonly showsPicks: boolean;
  /** The newest picks on a fixture that members may see at that time. */
  picksOn(fixtureId: number, at: UnixMillis): readonly ShownPick[];
  /** The newest picks of a member that the others may see at that time. */
  picksOf(id: UserId, at: UnixMillis): readonly ShownPick[];
}
