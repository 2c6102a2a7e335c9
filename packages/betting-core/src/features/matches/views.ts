// What queries say about fixtures, and about what their facts do.

import type { Facts, FixtureState } from "../../kernel/base/refusal-details.ts";
import type { GameId, MinorUnits, UnixMillis } from "../../kernel/base/units.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import type { GameView, TakenBackView } from "../../kernel/views.ts";
import type { ReplacedFacts } from "../../markets/facts.ts";
import type { Goal, LiveScore, ReportedCard, ReportedGoal } from "../../markets/live-score.ts";
import type { Sport } from "../../markets/sport.ts";
import type { Stage } from "../../markets/stage.ts";
import type { Tie } from "../../markets/tie.ts";
import type { FixtureModel } from "../../match-model/fixture-model.ts";
import type { LastListed, NonRunner, SourceId } from "../fixtures/fixtures-table.ts";
import type { MultiplesEffectView } from "../positions/views.ts";
import type { TeamView } from "../teams/team-queries.ts";
import type { StopCause } from "../../kernel/games/stop-cause.ts";
import type { FeedStopCode } from "../stops/stop.ts";

/** A live score. In play, its minute runs on from `clockAt`, or else from `at`. */
export interface LiveView extends LiveScore {
  readonly at: UnixMillis;
  /** When the reported minute of a half began, if that was before the report. Books of version 4 have it. */
  readonly clockAt?: UnixMillis;
  /** When this half or break ends by the clock. The model gives no prices after that. Books of version 4 have it. */
  readonly endsAt?: UnixMillis;
  /** Under the rule `inPlay`: its feed does not report red cards, so the model gives no prices. */
  readonly cardsUnknown?: true;
  /** The match takes no bets until this is decided. */
  readonly stoppage?: "penalty" | "review";
}

/** A match, a race or a season, with its markets. */
export interface FixtureView {
  readonly id: number;
  readonly ref: string;
  readonly competition: string;
  readonly name: string;
  readonly participants: readonly string[];
  readonly startsAt: UnixMillis;
  readonly inPlay: boolean;
  readonly delayMs: number;
  readonly state: FixtureState;
  readonly facts?: Facts;
  readonly gameIds: readonly GameId[];
  /** This is the fixture's first market. */
  readonly main?: GameView;
  /** Books of version 3 have this field, and may have those below. */
  readonly sport?: Sport;
  /** The card number of each participant. A match has them only if they were given. */
  readonly numbers?: readonly number[];
  /** Up to two colours for each participant, such as `#ef0107`. */
  readonly colours?: readonly (readonly string[])[];
  /** When its markets in play close, if that was given. */
  readonly closesAt?: UnixMillis;
  readonly live?: LiveView;
  /** The live score has run out, and no market opens before the next one. */
  readonly liveOutOfDate?: true;
  /** What the last 8 corrections replaced, oldest first. */
  readonly replacedFacts?: readonly ReplacedFacts[];
  /** Those of the last 100 goals that have a minute. */
  readonly goals?: readonly Goal[];
  /** The last 100 goals that stand, with what is known of their times. Books of version 4 have it. */
  readonly allGoals?: readonly ReportedGoal[];
  /** The red cards that stand, oldest first. */
  readonly cards?: readonly ReportedCard[];
  /** How long the requests that arrived from each time on have waited, up to the last goal or card. */
  readonly waits?: readonly { readonly from: number; readonly ms: number }[];
  /** Under the rule `inPlay`: how long its bets wait in play, by `delayMs` and the lag of its source. */
  readonly betDelayMs?: number;
  /** A person has taken it away from the feeds. */
  readonly control?: "hand";
  /** The first stop of the whole match. From version 10 on it has its `cause`, and names the `feeds` that have a stop. */
  readonly suspension?: {
    readonly reason?: string;
    readonly cause?: StopCause;
    readonly feeds?: readonly string[];
  };
  readonly withdrawn?: readonly NonRunner[];
  readonly model?: FixtureModel;
  readonly feed?: FeedMarksView;
  /** Some of its prices are guessed from results. The guess knew nothing of these sides, 1 or 2. */
  readonly guess?: { readonly unknownSides: readonly number[] };
  /** Books of version 4 have this field, and may have those below. It reads like `2027/28` or `2027`. */
  readonly season?: string;
  readonly round?: string;
  readonly competitionId?: number;
  /** The two sides of a match. A book that was just raised enters them in its next ticks. */
  readonly teams?: readonly TeamView[];
  readonly sourceIds?: readonly SourceId[];
  /** Its start is not confirmed, so betting closes 48 hours before it. */
  readonly provisional?: true;
  /** When it really began, if that was recorded. Without `feed`, a person has said so. */
  readonly realStart?: { readonly at: UnixMillis; readonly feed?: string };
  readonly stage?: Stage;
  /** The group whose table the match counts for, such as `A`. */
  readonly group?: string;
  /** Neither side is at home. */
  readonly neutral?: true;
  /** The match decides who goes through. `through` is that side, once the facts say so. */
  readonly knockOut?: { readonly through?: 1 | 2 };
  readonly tie?: Tie;
  /** Those of its markets that the tie grades. */
  readonly tieMarkets?: readonly GameId[];
  /** The markets that its result has left open. */
  readonly lacking?: readonly LackingView[];
  /** When those of them that lack a field of the facts become void. */
  readonly voidsAt?: UnixMillis;
  readonly listed?: ListedView;
  /** Whether the import of its tournament replaced the source's rounds. */
  readonly regrouped?: boolean;
}

/** What the sources of a fixture last said. */
export interface ListedView {
  readonly sources: readonly LastListed[];
  /** What is still as one of them has set it. */
  readonly taken: readonly ("start" | "result")[];
}

/** A market of a finished fixture that has no result. */
export interface LackingView {
  readonly gameId: GameId;
  /** A field of the facts, or `tie` for the other matches of its tie. */
  readonly lacks: "score" | "halfTime" | "order" | "sets" | "winner" | "tie";
  /** The facts have that field, but the sport does not allow its value. A person must correct or confirm it. */
  readonly unconfirmed?: true;
}

/** What the feed that follows a fixture has last set. */
export interface FeedMarksView {
  readonly name: string;
  /** When the source last changed what it says of the match, by its own clock. */
  readonly updatedAt?: number;
  readonly startsAt: UnixMillis;
  readonly participants: readonly string[];
  /** The reason of the feed's own suspension, even if a person has lifted it. */
  readonly stop?: string;
  /** Why the feed has stopped it, if it has said so; from version 10 on. */
  readonly stopCode?: FeedStopCode | "silent";
  /** What a person has set since. The feed's imports leave it alone. */
  readonly byHand: readonly ("start" | "names" | "model" | "prices")[];
}

/** What facts do to one market. */
export interface MarketGradingView {
  readonly gameId: GameId;
  readonly change: "settled" | "resettled" | "same" | "open";
  /** The grades are absent while the market has no result. The amounts are 0 then. */
  readonly grades?: readonly Grade[];
  /** What a market that stays without a result waits for, once its fixture has ended. */
  readonly lacks?: LackingView["lacks"];
  /** See `LackingView`. */
  readonly unconfirmed?: true;
  /** This is the whole new amount, also in a correction. */
  readonly paid: MinorUnits;
  readonly bookResult: MinorUnits;
}

/** What facts do to a fixture. The totals count only markets that change. */
export interface GradingView {
  readonly markets: readonly MarketGradingView[];
  readonly paid: MinorUnits;
  readonly bookResult: MinorUnits;
}

/** What facts would do to a fixture. */
export interface FactsPreviewView extends GradingView, TakenBackView {
  /** The score of the abandoned match has decided these markets, but a book of version 5 voids them. Raise it first. */
  readonly voidUntilRaised?: readonly GameId[];
  /** This is absent if the facts reach no multiple. */
  readonly multiples?: MultiplesEffectView;
  /** The result reaches multiples, but the caller of `steps` had no time to have them counted. */
  readonly multiplesUncounted?: true;
  /**
   * This hash stays the same until a bet joins or leaves one of the markets, or one gets another result. From version 4
   * on it also covers `multiples`.
   */
  readonly previewHash: string;
}

/** A fixture is new, or has other times, names, markets, facts, stops, a model or a live score. */
export interface FixtureChanged {
  readonly type: "fixtureChanged";
  readonly fixtureId: number;
}
