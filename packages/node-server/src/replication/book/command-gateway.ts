// The only way from a request into the log. It waits until the command is committed and applied.
import {
  type Applied,
  CodecError,
  type Command,
  type CommandOf,
  type CommandType,
  decodeCommand,
  type UserId,
  versionNeeded,
} from "@quorumbook/betting-core";
import { encodeCommand, SINCE } from "@quorumbook/betting-core/internal";
import { ArchiveAccess } from "./archive-access.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { rejectionProblem } from "../../contract/rejection-problem.ts";
import type { Permissions } from "../../permissions/permissions.ts";
import { Admission } from "../log/admission.ts";
import { Deadline, REQUEST_WAIT_MS } from "../log/deadline.ts";
import { HALTED, LOG_REFUSALS, logRefusalOf } from "../log/log-refusals.ts";
import { LogError, type LogErrorCode, type ReplicatedLog } from "../log/replicated-log.ts";
import type { BettingStateMachine } from "./betting-state-machine.ts";

/** A ReadIndex round is one message each way. A longer wait means that there is no leader. */
const BARRIER_WAIT_MS = 2_000;

/** How long a read waits for the replica to reach the client's `Book-Min-Index`. */
const MIN_INDEX_WAIT_MS = 2_000;

/** A recall starts again if a segment is stored between its parts. */
const RECALLS_MAX = 3;

/** With the wrong time, these could be accepted after a match has begun. */
export const PRICED_BY_TIME: ReadonlySet<CommandType> = new Set([
  "placeBet",
  "placeMultiple",
  "setPick",
  "setJoker",
  "cashOut",
  "requestCashOut",
  "cashOutMultiple",
]);

type Submit = <Type extends CommandType>(
  command: CommandOf<Type>,
  deadline: Deadline,
) => Promise<Applied<Type>>;

export class CommandGateway {
  /** While the book is at version 9, each command takes this way: see version-9/. */
  atVersion9: Submit | undefined;
  readonly #log: ReplicatedLog;
  readonly #machine: BettingStateMachine;
  readonly #permissions: Permissions;
  readonly #archive: ArchiveAccess;
  readonly #opening = new Map<UserId, Promise<void>>();
  /** Called with each command's wait in seconds, and with how it ended. */
  onSettled: (seconds: number, outcome: "applied" | LogErrorCode) => void = () => undefined;
  /** Called with the wait of each applied command, in milliseconds. */
  onCommitted: (ms: number) => void = () => undefined;
  readonly #admission = new Admission();
  #reached = 0;

  constructor(
    log: ReplicatedLog,
    machine: BettingStateMachine,
    permissions: Permissions,
    archive = new ArchiveAccess(log, machine, permissions),
  ) {
    this.#permissions = permissions;
    this.#archive = archive;
    this.#log = log;
    this.#machine = machine;
  }

  /** Commands that wait for their commit. */
  get inFlight(): number {
    return this.#admission.waiting;
  }

  /** The log index that this replica has applied. It can be above the book's, because some entries have no command. */
  get index(): number {
    return Math.max(this.#machine.book.index, this.#reached);
  }

  /**
   * @param deadline the request's; a new one by default
   * @returns the book's decision, once it is committed and applied on this node
   * @throws ProblemError if the command was not submitted, or its outcome is unknown
   */
  submit<Type extends CommandType>(
    command: CommandOf<Type>,
    deadline = new Deadline(),
  ): Promise<Applied<Type>> {
    return this.#machine.version < SINCE.stops && this.atVersion9 !== undefined
      ? this.atVersion9(command, deadline)
      : this.submitUnwatched(command, deadline);
  }

  /** Puts the command into the log as it is. */
  async submitUnwatched<Type extends CommandType>(
    command: CommandOf<Type>,
    deadline = new Deadline(),
    recallsLeft = RECALLS_MAX,
  ): Promise<Applied<Type>> {
    this.#permissions.require(PRICED_BY_TIME.has(command.type) ? "bet" : "write");
    const waitMs = deadline.within(REQUEST_WAIT_MS);
    // With no time left, refuse safely instead of causing an unknown outcome.
    if (waitMs === 0) throw new ProblemError(LOG_REFUSALS.no_leader);
    if (command.type !== "placeBet") {
      this.requireVersion(versionNeeded(command));
      assertReadable(command);
    }
    if (!this.#admission.enter()) throw new ProblemError(LOG_REFUSALS.overloaded);
    const began = performance.now();
    let end: "applied" | LogErrorCode | undefined = "applied";
    let applied: Applied;
    let index: number;
    try {
      ({ applied, index } = await this.#log.submit(command, waitMs));
    } catch (error) {
      end = error instanceof LogError ? error.code : undefined;
      if (end === "overloaded" && this.#log.status().halt !== undefined) throw new ProblemError(HALTED);
      throw logRefusalOf(error);
    } finally {
      const tookMs = performance.now() - began;
      this.#admission.leave(tookMs);
      if (end !== undefined) this.onSettled(tookMs / 1000, end);
      if (end === "applied") this.onCommitted(tookMs);
    }
    if (this.#machine.isRebuilding) await this.#rebuilt(index, deadline);
    const { outcome } = applied;
    if (outcome.status !== "rejected" || outcome.rejection.code !== "archived")
      return applied as Applied<Type>;
    if (recallsLeft === 0) throw new ProblemError(rejectionProblem(outcome.rejection));
    const answer = (await this.#archive.answerOrRecall(command, deadline)) as Applied<Type> | undefined;
    if (answer === undefined) return await this.submitUnwatched(command, deadline, recallsLeft - 1);
    // The answer was made later, from the archive. It takes the index of the entry that refused the command, because a
    // newer index belongs to another command.
    return answer.replayed ? answer : { ...answer, commandIndex: applied.commandIndex };
  }

  /** Goes a command's way to the leader and a majority, but appends nothing. @throws ProblemError as `submit` would */
  async rehearse(): Promise<void> {
    this.#permissions.require("write");
    if (this.#log.status().halt !== undefined) throw new ProblemError(HALTED);
    try {
      await (this.#log.keepsUp?.(BARRIER_WAIT_MS) ?? this.#log.barrier(BARRIER_WAIT_MS));
    } catch (error) {
      throw logRefusalOf(error);
    }
  }

  /** A later entry has failed in the same turn, and the caller will read the book to make its answer. */
  async #rebuilt(index: number, deadline: Deadline): Promise<void> {
    await this.#log
      .appliedAtLeast(index, Math.max(1, deadline.within(REQUEST_WAIT_MS)))
      .catch((cause: unknown) => {
        throw new ProblemError(LOG_REFUSALS.outcome_unknown, { cause });
      });
  }

  /**
   * Keeps new commands out of a log that older programs may still read.
   *
   * @throws ProblemError `book_version`, or `no_leader` before the book is open
   */
  requireVersion(needs: number): void {
    const { version, opened } = this.#machine;
    if (!opened) throw new ProblemError(LOG_REFUSALS.no_leader);
    if (version < needs) throw new ProblemError(rejectionProblem({ code: "book_version", version, needs }));
  }

  /**
   * Opens the user's account through the log unless this replica knows it to be open. Requests of one user that
   * come together share one entry.
   */
  ensureAccount(actor: UserId, deadline: Deadline): Promise<void> | undefined {
    if (this.#machine.book.hasAccount(actor)) return undefined;
    const running = this.#opening.get(actor);
    if (running !== undefined) return running;
    const opening = this.#openAccount(actor, deadline).finally(() => this.#opening.delete(actor));
    this.#opening.set(actor, opening);
    return opening;
  }

  /** Opening an account is idempotent, and the request itself has not run. So an unknown outcome is safe to retry. */
  async #openAccount(actor: UserId, deadline: Deadline): Promise<void> {
    try {
      await this.submit({ type: "openAccount", actor }, deadline);
    } catch (error) {
      const unknown = error instanceof ProblemError && error.refusal.code === "outcome_unknown";
      throw unknown ? new ProblemError(LOG_REFUSALS.no_leader, { cause: error }) : error;
    }
  }

  /** Returns once everything acknowledged anywhere before the call is applied here. */
  async barrier(deadline: Deadline): Promise<void> {
    const waitMs = deadline.within(BARRIER_WAIT_MS);
    if (waitMs === 0) throw new ProblemError(LOG_REFUSALS.no_leader);
    try {
      this.#reach(await this.#log.barrier(waitMs));
    } catch (error) {
      throw logRefusalOf(error);
    }
  }

  /** Returns once this replica has applied the index, or throws `replica_behind` after two seconds. */
  async reach(index: number, deadline: Deadline): Promise<void> {
    if (index <= this.index) return;
    const waitMs = deadline.within(MIN_INDEX_WAIT_MS);
    if (waitMs === 0) throw new ProblemError(LOG_REFUSALS.replica_behind);
    try {
      await this.#log.appliedAtLeast(index, waitMs);
      this.#reach(index);
    } catch (error) {
      throw logRefusalOf(error);
    }
  }

  #reach(index: number): void {
    this.#reached = Math.max(this.#reached, index);
  }
}

/**
 * A command that can be encoded but not decoded would stop every node, at every start. This is a second guard after the
 * schemas. Bets skip it: they are simple and many.
 *
 * @throws ProblemError `invalid_request`
 */
function assertReadable(command: Command): void {
  try {
    decodeCommand(encodeCommand(command));
  } catch (error) {
    if (!(error instanceof CodecError)) throw error;
    throw new ProblemError(
      { code: "invalid_request", detail: "A value in the request is outside the range that can be stored." },
      { cause: error },
    );
  }
}
