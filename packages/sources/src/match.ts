// The one shape that every source makes, and that the sync compares with a book. A source knows nothing of the book.
import type { Sport } from "@quorumbook/betting-core";
import type { Stage } from "@quorumbook/betting-core";
import type { FileForm, UnclearForm } from "./file-form.ts";
import type { OpenQuestion } from "./open-question.ts";

export type { Sport };

/** Home, away. */
export type Score = readonly [number, number];

export interface Start {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** The date as the source gives it: `2027-08-14`. */
  readonly day: string;
  /** False if the source gives no time of day, or if its zone is not known. */
  readonly isExact: boolean;
  /** True if the source gives no time of day. `at` is then midnight. */
  readonly isWholeDay: boolean;
  /** When its day begins. A fixture that was imported without a time of day starts then. */
  readonly midnight?: number | undefined;
}

export interface Market {
  readonly type: string;
  readonly line?: number | undefined;
  readonly period?: string | undefined;
  /** Decimal, and not yet rounded. Null is not offered. */
  readonly odds: readonly (number | null)[];
  /** The source prices the two sides, and names no type. The sport says which market that is. */
  readonly lacksDraw?: true | undefined;
  readonly margin?: number | undefined;
  /** Where the market stands, if that is not where its match does. */
  readonly place?: string | undefined;
}

export interface Result {
  readonly state: "halfTime" | "final" | "abandoned" | "postponed";
  readonly score?: Score | undefined;
  readonly halfTime?: Score | undefined;
  readonly scoreAfterOvertime?: Score | undefined;
  readonly sets?: Score | undefined;
  readonly winner?: 1 | 2 | undefined;
  /** A person vouches for a score that the sport does not allow. */
  readonly confirmed?: boolean | undefined;
  /** A cricket match had fewer overs than planned. */
  readonly shortened?: boolean | undefined;
  /** The source says that cricket's rule for rain has decided the match. */
  readonly byRainRule?: true | undefined;
  /** The source says in words that nobody won. */
  readonly isDrawn?: true | undefined;
  /** Card numbers or names, the winner first. A group of several is a tie. */
  readonly order?: readonly (readonly string[])[] | undefined;
}

export interface Live {
  readonly phase: "firstHalf" | "halfTime" | "secondHalf" | "playing" | "ended";
  readonly minute?: number | undefined;
  readonly score: Score;
  readonly halfTime?: Score | undefined;
  /** The players sent off. It is absent if the source does not report cards. */
  readonly redCards?: Score | undefined;
}

/** Something that could not be read. It stops only the work that needs it: a bad price stops no result. */
export interface Fault {
  readonly about: "match" | "start" | "terms" | "market" | "result";
  readonly place: string;
  readonly text: string;
  /** The code of its remark. Default: `unreadable`. */
  readonly code?: "extra_time" | "contradiction";
}

export interface Match {
  /** Where it stands in its source: `row 2`, `match 7`. */
  readonly place: string;
  /** The source's id, in the form of a ref. */
  readonly ref?: string | undefined;
  readonly sport?: Sport | undefined;
  readonly competition?: string | undefined;
  readonly season?: string | undefined;
  readonly round?: string | undefined;
  /** `round` is not the source's: see `withTournamentRounds`. */
  readonly isRoundMade?: boolean | undefined;
  /** In a group match of a tournament that is new to the book: whether its rounds are ours. */
  readonly isRegrouped?: boolean | undefined;
  /** The source's words, such as `Group stage` or `Play-offs`. */
  readonly stageName?: string | undefined;
  readonly group?: string | undefined;
  readonly isNeutral?: boolean | undefined;
  /** This and the next four follow from the whole competition: see `shape/`. */
  readonly stage?: Stage | undefined;
  readonly hasUnknownSide?: boolean | undefined;
  /** Its place in a tie of two legs that the source does not name. */
  readonly foundTie?: { readonly ref: string; readonly leg: number } | undefined;
  /** In a second leg: the goals by which its home side leads, once the book has the result of the first. */
  readonly lead?: number | undefined;
  /** The ref of its other leg, if the book has offered that as a whole tie. */
  readonly mistakenLeg?: string | undefined;
  /** The home side is first. Empty in a result that has only a ref. */
  readonly participants: readonly string[];
  /** For each side. An empty one is not known. */
  readonly shortNames?: readonly string[] | undefined;
  readonly numbers?: readonly number[] | undefined;
  readonly name?: string | undefined;
  readonly start?: Start | undefined;
  /** The source has not confirmed the start: it says so, or it lacks a time of day that it usually has. */
  readonly isProvisional?: boolean | undefined;
  readonly inPlay?: boolean | undefined;
  readonly delayMs?: number | undefined;
  /** When its markets in play close. */
  readonly closesAt?: number | undefined;
  /** Its place in a tie or a series. */
  readonly tie?:
    | { readonly ref: string; readonly leg?: number | undefined; readonly bestOf?: number | undefined }
    | undefined;
  readonly markets?: readonly Market[] | undefined;
  /** Why the source's quotes give no price. */
  readonly unpriced?:
    | {
        readonly code: "no_usable_quote" | "quotes_disagree" | "sure_win" | "sport_unknown";
        readonly text: string;
      }
    | undefined;
  /** When the source last changed what it says of this match. An older answer is ignored. */
  readonly updatedAt?: number | undefined;
  readonly live?: Live | undefined;
  readonly result?: Result | undefined;
  /** The side that won a shoot-out. In a second leg it goes through, even if it has lost the match. */
  readonly shootOutWinner?: 1 | 2 | undefined;
  /** What `result.score` counts, if it may be more than regular time. With `unsaid`, that depends on the fixture. */
  readonly counts?: "overtime" | "perhapsExtraTime" | "unsaid" | undefined;
  /** It was awarded or broken off, so it takes no bets. A fault says that its result needs a person. */
  readonly isUnplayed?: boolean | undefined;
  readonly faults?: readonly Fault[] | undefined;
}

/** All that one file or one answer says. */
export interface Listing {
  /** What it was taken for, in words: `a table of football-data.co.uk`. */
  readonly format: string;
  /**
   * - `own`: the columns or the JSON of `POST /api/fixtures`. The book gets exactly what is written.
   * - `sheet`: a person chose these matches, so each one that cannot be used is a refusal.
   * - `published`: it lists a whole competition, so matches that do not concern the book are skipped.
   */
  readonly origin: "own" | "sheet" | "published";
  /** Whose ids its matches have. Books store this name, so it never changes. */
  readonly source?: string | undefined;
  /** Without folders. It may show the sport. */
  readonly fileName?: string | undefined;
  /** Set if the source has only one sport. */
  readonly sport?: Sport | undefined;
  readonly matches: readonly Match[];
  /** Whether its results will have half-time scores. Without them, no market that needs one is opened. */
  readonly hasHalfTime: boolean;
  /** The competition of new matches that name none. */
  readonly competition?: string | undefined;
  readonly notes: readonly string[];
  /** What must be answered before the starts can be trusted. Results that have refs need no answer. */
  readonly question?: OpenQuestion | undefined;
  /** What must be answered before the results can be trusted. Matches that have their own odds need no answer. */
  readonly resultQuestion?: UnclearForm | undefined;
  /** Of a sheet or a calendar: how it was read. */
  readonly form?: FileForm | undefined;
  /** Fixtures in the JSON of `POST /api/fixtures`, one for each match. The server checks them. */
  readonly fixtures?: readonly unknown[] | undefined;
}

/** Somebody has priced such a match, so no guess from a name keeps it from being offered. */
export function hasOwnOdds({ markets = [] }: Match): boolean {
  return markets.some(({ odds }) => odds.some((price) => price !== null));
}
