// The archive as users of the library see it. Old rows leave memory for files, and queries read them from there.

import type { Command } from "../../all-features/commands.ts";
import type { Applied } from "../../all-features/outcomes.ts";
import type { Subject } from "../../kernel/apply/declaration.ts";
import type { Segment } from "../../kernel/archive/archive.ts";
import type { GameId, UserId } from "../../kernel/base/units.ts";
import type { TransactionView } from "../../kernel/views.ts";
import type { RecallGame } from "./recall-game.ts";
import type { StoreSegment } from "./store-segment.ts";

/** When rows are due. All replicas should use the same policy, or no majority writes the same file. */
export interface ArchivePolicy {
  /**
   * The default is 30 days, and 2 in a large book with the rule `archiveEarly`. With less than 30 days, or with less than 2
   * under that rule, `apply` reads files.
   */
  readonly ageMs?: number;
  /** Ledger rows in a full segment. Default and maximum 16 384. */
  readonly rows?: number;
}

/** A segment that is due. */
export interface SegmentDraft {
  readonly number: number;
  /** Drafts with the same content have the same plan. */
  readonly plan: string;
  /**
   * The content of the file, equal on all replicas. Commands may be applied between two steps. A step that gives
   * undefined has only worked. The blocks end early if the segment is stored meanwhile.
   */
  blocks(): Generator<Uint8Array | undefined, void, undefined>;
  /** The command by which a node reports that its file is durable. */
  stored(report: Pick<StoreSegment, "hash" | "node" | "voters">): StoreSegment;
}

/**
 * Nothing leaves memory until `storeSegment` commands say so. From then on every query may throw an `ArchiveError`.
 * `apply` reads no file: it refuses with `archived` what it cannot decide, and remembers nothing of that. Then ask
 * `answer`; if that has none, `recall` the games and repeat the command.
 */
export interface Archive {
  /** All segments, oldest first, including the forgotten ones. */
  readonly segments: readonly Segment[];
  /** How many of the oldest segments were deleted by `forgetArchive`. */
  readonly forgotten: number;
  /**
   * Returns the segment that is due, or undefined if none is or the book has version 1. It takes O(games in memory).
   */
  next(policy?: ArchivePolicy): SegmentDraft | undefined;
  /**
   * Answers a command that `apply` refused with `archived`. It returns undefined if the games must be recalled first.
   */
  answer(command: Command): Applied | undefined;
  /** Works like `answer`, in steps of a few milliseconds. The search for a bet's key can take many steps. */
  answerInSteps(command: Command): Generator<undefined, Applied | undefined>;
  /** How many standing bets the games of `gamesAtRest` have. */
  betsAtRest(subject: Subject): number;
  /** The games of a subject that are not in memory. */
  gamesAtRest(subject: Subject): GameId[];
  /** The commands that bring a game back. Apply them in order. A step that gives undefined has only worked. */
  recall(id: GameId): Generator<RecallGame | undefined, void, undefined>;
  /** The statements of all users as far as they are in files, oldest row first. Reads each block once. */
  transactions(): Iterable<TransactionView & { readonly userId: UserId }>;
}
