// Hides the archive from requests. A read that lacks a block borrows it; a correction recalls its game first.
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import {
  type Applied,
  ArchiveError,
  type Command,
  type CommandOf,
  type GameId,
  type RecallGame,
  type Segment,
  type Subject,
  subjectsOf,
} from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { BettingStateMachine } from "./betting-state-machine.ts";
import { type Deadline, REQUEST_WAIT_MS } from "../log/deadline.ts";
import { LogError, type ReplicatedLog } from "../log/replicated-log.ts";
import { archiveRefusal, STILL_RECALLING, STILL_SEARCHING } from "../../contract/archive-refusals.ts";
import type { PeerFiles } from "../../archive/peer-files.ts";
import type { Permissions } from "../../permissions/permissions.ts";

/** After this time a read starts to borrow no further block. */
const BORROW_MS_MAX = 2_000;
/** A request reserves this much of its time for its own commit. */
const COMMIT_MS = 500;
/** A preview reads up to this many bets from files, which takes some tens of milliseconds. */
const PREVIEWED_BETS_MAX = 500;
const SEARCH_SLICE_MS = 4;

export class ArchiveAccess {
  readonly #log: ReplicatedLog;
  readonly #machine: BettingStateMachine;
  readonly #permissions: Permissions;
  readonly #peers: PeerFiles | undefined;
  readonly #recalling = new Map<GameId, Promise<void>>();
  /** The newest long search of each user. */
  readonly #searches = new Map<string, Promise<unknown>>();

  /** @param peers undefined for a node without an archive folder */
  constructor(log: ReplicatedLog, machine: BettingStateMachine, permissions: Permissions, peers?: PeerFiles) {
    this.#permissions = permissions;
    this.#log = log;
    this.#machine = machine;
    this.#peers = peers;
  }

  /**
   * Repeats a read that failed, with the blocks that it lacks. The last try sees the book at one log index.
   *
   * @throws ProblemError `archive_unavailable` or `archive_forgotten`; any other failure of the read
   */
  async readAgain<Result>(failure: unknown, read: () => Result | Promise<Result>): Promise<Result> {
    const began = performance.now();
    for (let error = failure; ;) {
      const { segment, block } = this.#lackedBy(error);
      if (performance.now() - began > BORROW_MS_MAX) throw problemOf(error);
      await this.#peers?.borrow(segment, block).catch((cause: unknown) => {
        throw problemOf(cause);
      });
      try {
        return await read();
      } catch (again) {
        error = again;
      }
    }
  }

  /**
   * Answers a command that the book refused with `archived`. If that needs its games, it recalls them and returns
   * undefined, and the caller submits the command again.
   */
  async answerOrRecall(command: Command, deadline: Deadline): Promise<Applied | undefined> {
    const answer = await this.read(() => this.#answer(command, deadline));
    if (answer === undefined) for (const subject of subjectsOf(command)) await this.recall(subject, deadline);
    return answer;
  }

  /**
   * Recalls the games of a correction if they have many bets. A preview reads each bet, which is slow from files, and
   * the correction needs them in memory anyway.
   */
  async prepareForPreview(
    correction: CommandOf<"resettleGame" | "recordFacts" | "voidBets" | "voidFixtureBets">,
    deadline: Deadline,
  ): Promise<void> {
    const bets = await this.read(() =>
      subjectsOf(correction).map((each) => this.#machine.book.archive.betsAtRest(each)),
    );
    if (bets.some((count) => count > PREVIEWED_BETS_MAX)) await this.answerOrRecall(correction, deadline);
  }

  /** A long search lets other requests run. It ends with its request, and each user has one at a time. */
  async #answer(command: Command, deadline: Deadline): Promise<Applied | undefined> {
    const steps = this.#machine.book.archive.answerInSteps(command);
    let step = runFor(steps, SEARCH_SLICE_MS);
    if (step.done === true) return step.value;
    const earlier = this.#searches.get(command.actor);
    const search = (async () => {
      await earlier?.catch(() => undefined);
      while (step.done !== true) {
        if (deadline.within(REQUEST_WAIT_MS) < COMMIT_MS) throw new ProblemError(STILL_SEARCHING);
        await setImmediate();
        step = runFor(steps, SEARCH_SLICE_MS);
      }
      return step.value;
    })();
    this.#searches.set(command.actor, search);
    return await search.finally(() => {
      if (this.#searches.get(command.actor) === search) this.#searches.delete(command.actor);
    });
  }

  /**
   * Brings the games of a subject back into memory on all nodes.
   *
   * @throws ProblemError `archive_unavailable` if that outlasts the request. The work goes on, so a repeat succeeds
   */
  async recall(subject: Subject, deadline: Deadline): Promise<void> {
    const games = await this.read(() => this.#machine.book.archive.gamesAtRest(subject));
    if (games.length === 0) return;
    const waiting = new AbortController();
    const timeOut = sleep(Math.max(0, deadline.within(REQUEST_WAIT_MS) - COMMIT_MS), true, {
      signal: waiting.signal,
    });
    try {
      if ((await Promise.race([timeOut, Promise.all(games.map((id) => this.#recallOnce(id)))])) === true)
        throw new ProblemError(STILL_RECALLING);
    } finally {
      waiting.abort();
    }
  }

  #recallOnce(id: GameId): Promise<void> {
    const running = this.#recalling.get(id) ?? this.#recallGame(id).finally(() => this.#recalling.delete(id));
    this.#recalling.set(id, running);
    return running;
  }

  async #recallGame(id: GameId): Promise<void> {
    const fetched = new Set<number>();
    for (;;) {
      try {
        return await this.#submitParts(id);
      } catch (error) {
        // A game's bets are spread over its files, so the whole file is fetched.
        const { segment } = this.#lackedBy(error);
        if (fetched.has(segment.number)) throw problemOf(error);
        fetched.add(segment.number);
        await this.#peers
          ?.fetch(segment, () => Promise.resolve())
          .catch((cause: unknown) => {
            throw problemOf(cause instanceof ArchiveError ? cause : error);
          });
      }
    }
  }

  async #submitParts(id: GameId): Promise<void> {
    for (const part of this.#machine.book.archive.recall(id)) {
      if (part === undefined) await setImmediate();
      else await this.#submitPart(part);
    }
  }

  async #submitPart(part: RecallGame): Promise<void> {
    this.#permissions.require("write");
    const { applied } = await this.#log.submit(part, REQUEST_WAIT_MS).catch((error: unknown) => {
      // The request itself has not taken effect, whatever became of this part.
      throw error instanceof LogError ? new ProblemError(STILL_RECALLING, { cause: error }) : error;
    });
    if (applied.outcome.status === "rejected")
      throw new Error(`game ${part.gameId} from the archive does not have the hash that the book stored`);
  }

  /** Runs a read, and borrows the blocks that it lacks. */
  async read<Result>(read: () => Result | Promise<Result>): Promise<Result> {
    try {
      return await read();
    } catch (error) {
      return await this.readAgain(error, read);
    }
  }

  /**
   * Says which block a failed read lacked. @throws the error or its refusal, unless other members may have the block
   */
  #lackedBy(error: unknown): { readonly segment: Segment; readonly block: number } {
    const isLacking = error instanceof ArchiveError && error.code === "ARCHIVE_UNAVAILABLE";
    const segment = isLacking ? this.#machine.book.archive.segments[error.segment - 1] : undefined;
    if (!isLacking || segment === undefined || this.#peers === undefined) throw problemOf(error);
    return { segment, block: error.block };
  }
}

function runFor<Result>(steps: Generator<undefined, Result>, ms: number): IteratorResult<undefined, Result> {
  const until = performance.now() + ms;
  let step = steps.next();
  while (step.done !== true && performance.now() < until) step = steps.next();
  return step;
}

function problemOf(error: unknown): unknown {
  return error instanceof ArchiveError ? new ProblemError(archiveRefusal(error), { cause: error }) : error;
}
