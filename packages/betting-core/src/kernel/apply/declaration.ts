// Everything that the book must know about one command. The compiler asks for each part.

import type { Layout } from "../base/bytes/layout.ts";
import type { Rejection, RejectionCode } from "../base/rejections.ts";
import type { UserId } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import type { HouseMovement } from "../ledger/house-movement.ts";
import type { KernelState } from "../state.ts";
import type { AuditRow } from "../views.ts";
import type { FrozenSubject } from "./freezes-table.ts";

/** A command of the kernel or of a feature. */
export type AnyCommand = Envelope & { readonly type: string };

/** The fields of a command without its type, actor and key. */
export type Body<Command> = Command extends unknown ? Omit<Command, "type" | keyof Envelope> : never;

/** What the book remembers of an accepted command. */
export interface Decided {
  /** The number that `decide` returned. */
  readonly reference: number;
  /** The log index of the entry. */
  readonly index: number;
}

/**
 * How long the book remembers the key of an accepted command. A permanent key is for a command that moves a customer's
 * money: its reference must be that ledger row.
 */
export type KeyLifetime = "hour" | "day" | "permanent";

/**
 * @template State what its rule sees of the book
 * @template Audited whether the command has rows of its own in the audit log
 */
export type CommandDeclaration<
  State,
  Command extends AnyCommand,
  Answer,
  Audited extends boolean,
> = Decisions<State, Command, Answer, Audited> & Subjects<State, Command>;

export type KernelDeclaration<
  Command extends AnyCommand,
  Answer,
  Audited extends boolean = true,
> = CommandDeclaration<KernelState, Command, Answer, Audited>;

/**
 * What a command is about. If its rule throws, these subjects are frozen, and while one of them is frozen, the command
 * is refused.
 */
export type Subjects<State, Command> =
  | {
      /**
       * Subjects that need no market in memory. `actor` is the sender's own account. `book` is for a command about
       * nothing in particular, whose failure stops all bets and payouts.
       */
      readonly subjects: "actor" | "book" | ((command: Command, state: State) => readonly FrozenSubject[]);
      readonly ifArchived?: never;
    }
  | {
      /** The games, bets and fixtures that must be in memory. */
      subjects(command: Command): readonly Subject[];
      /**
       * What the command gets once a subject is archived. `refused` is `wrong_status`. With `unchanged`, `decide` runs
       * outside the log, so it must change no game that has a result. `own` has a case in `answer-from-archive.ts`, which
       * alone may recall a game.
       */
      readonly ifArchived: "refused" | "unchanged" | "own";
    };

export interface Decisions<State, Command extends AnyCommand, Answer, Audited extends boolean> {
  readonly type: Command["type"];
  /** The first version of the book that takes the command. Fields that were `added` to its body may need a later one. */
  readonly since: number;
  /** A `customer` command moves its actor's own account, so the system cannot send it. */
  readonly actor: "customer" | "any";
  /**
   * Settling gives way to a `bet`. `housekeeping` only moves rows, and writes none for a settlement, so that the ledger is
   * the same with and without it.
   */
  readonly countsAs?: "bet" | "housekeeping";
  /** Its bytes in the log. They never change after a release. */
  readonly body: Layout<Body<Command>>;
  /** Returns the command without what the node has added to the request. The book recognises a repeat by this part. */
  request?(command: Command): Command;
  readonly keyLifetime: KeyLifetime | ((command: Command, version: number) => KeyLifetime);
  /** What a command with `partOf` leaves under that key: see keys/parts.ts. By default it is 0, and lasts a day. */
  readonly trace?: { readonly lifetime?: "hour"; reference?(command: Command, decided: number): number };
  /** The ledger row of a permanent key, if `decide` returns an id instead. That row's own reference must be the id. */
  keyRow?(this: void, state: State, id: number): number;
  /** Whose ledger row a permanent key refers to, if not the actor's. */
  payee?(command: Command): UserId;
  /** Whether an accepted command is a leaf of the history. It is none if its answer says `changed: false`. */
  readonly isLeaf: boolean | ((command: Command, answer: Answer) => boolean);
  /** Whether `decide` calls `state.note` with this type. The type is then an `AuditAction`. */
  readonly audited: Audited;
  /**
   * How the house's statement reads the command's row in the audit log. With a cause, the row must have `house` before
   * and after. It is null if the command moves no house money.
   */
  readonly houseCause:
    | HouseMovement["cause"]
    | null
    | ((state: State, row: AuditRow) => HouseMovement | undefined);
  /** Whether `decide` returns before its first change if it gets `trialAt`. A trial runs outside the log. */
  readonly hasTrial?: true;
  /**
   * Checks the command, changes the book and writes the audit log. A refusal must change nothing.
   *
   * @param trialAt given only with `hasTrial`: somebody asks whether the command would be refused at that time
   * @returns a refusal, or the number that `answer` needs. The number is hashed. It may come with a first answer, if
   * that is costly to make twice or says more than a repeat can. It is "waiting" if a later tick decides the command.
   */
  decide(
    state: State,
    command: Command,
    trialAt?: number,
  ): Rejection | number | "waiting" | { readonly reference: number; readonly first: Answer };
  /** Makes the first answer and every repeat of it, so the two cannot differ. */
  answer(state: State, command: Command, decided: Decided): Answer;
  /** Rebuilds the details of a repeated refusal, where they do not follow from the command's subject. `leg` is the first refusal's, or 0. */
  refusal?(state: State, command: Command, code: RejectionCode, leg: number): Rejection | undefined;
}

/** What a command names. */
export type Subject =
  | { readonly gameId: number }
  | { readonly betId: number }
  /** `withTie` adds the markets that follow its tie in other fixtures, in books from version `tieSince` on. */
  | { readonly fixtureId: number; readonly withTie?: true; readonly tieSince?: number }
  | { readonly ref: string };
