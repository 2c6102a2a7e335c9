import { setTimeout as pause } from "node:timers/promises";
import { CommandError } from "@quorumbook/system/command";
import { Bettor } from "../crowd/bettor.ts";
import { decide } from "../crowd/decide.ts";
import { registerPeople } from "../crowd/register-people.ts";
import { Tally } from "../crowd/tally.ts";

const BETTORS = 6;
/** Enough for the whole trial, in minor units. */
const DEPOSIT = 1_000_000_000;
const STAKE = 100;
/** Between two bets of a bettor, in ms. */
const PACE_MS = 250;
/** A bet that is not decided by then has failed, in ms. */
const TIMEOUT_MS = 60_000;

/** The progress since the last report. */
export interface Progress {
  readonly acknowledged: number;
  readonly refused: number;
  /** Attempts beyond the first of each bet. */
  readonly repeated: number;
  /** The longest that a bet took from its first attempt to its answer, in ms. */
  readonly longestMs: number;
}

/** People who bet through the entry point without a break, until they are told to stop. */
export class SteadyBets {
  readonly bettors: readonly Bettor[];
  readonly #gameId: number;
  readonly #tally: Tally;
  /** The counts at the last report. */
  #before = { acknowledged: 0, refused: 0, repeated: 0 };
  #longestMs = 0;
  #end = new AbortController();
  #ended: Promise<unknown> = Promise.resolve();
  #failure: unknown;

  private constructor(bettors: readonly Bettor[], gameId: number, tally: Tally) {
    this.bettors = bettors;
    this.#gameId = gameId;
    this.#tally = tally;
  }

  /** Makes the accounts, with money in them. @param gameId a game of three outcomes */
  static async prepare(entry: string, gameId: number): Promise<SteadyBets> {
    const tally = new Tally();
    const people = await registerPeople(entry, "bettor", BETTORS);
    const bettors = people.map((session) => new Bettor(session, tally));
    for (const bettor of bettors) {
      await bettor.open();
      await bettor.deposit(DEPOSIT);
    }
    return new SteadyBets(bettors, gameId, tally);
  }

  /** A recovery gives the book a new `Book-Id`. A client learns it by reading, and its bets are refused until then. */
  async learnNewHistory(): Promise<void> {
    for (const { session, username } of this.bettors)
      await decide(`${username}'s balance`, () => session.client.commands.balance(), this.#tally);
  }

  start(): void {
    this.#end = new AbortController();
    const { signal } = this.#end;
    this.#ended = Promise.all(this.bettors.map((bettor, at) => this.#work(bettor, at, signal)));
  }

  /** Waits for the pending bets. @throws the error of any bettor */
  async stop(): Promise<void> {
    this.#end.abort();
    await this.#ended;
    this.#failOn();
  }

  /** The progress since the last call. @throws the error of any bettor */
  take(): Progress {
    this.#failOn();
    const { acknowledged, refusals, repeats } = this.#tally;
    const now = { acknowledged, refused: sum(refusals), repeated: sum(repeats) };
    const progress = {
      acknowledged: now.acknowledged - this.#before.acknowledged,
      refused: now.refused - this.#before.refused,
      repeated: now.repeated - this.#before.repeated,
      longestMs: this.#longestMs,
    };
    this.#before = now;
    this.#longestMs = 0;
    return progress;
  }

  #failOn(): void {
    if (this.#failure !== undefined) throw this.#failure as Error;
    const [fault] = this.#tally.faults;
    if (fault !== undefined) throw new CommandError(fault);
  }

  async #work(bettor: Bettor, at: number, end: AbortSignal): Promise<void> {
    try {
      for (let round = at; !end.aborted; round += 1) {
        await this.#bet(bettor, `opt${(round % 3) + 1}`);
        await pause(PACE_MS);
      }
    } catch (error) {
      this.#failure ??= error;
    }
  }

  async #bet(bettor: Bettor, outcome: string): Promise<void> {
    const began = performance.now();
    const request = { gameId: this.#gameId, outcome, stake: STAKE, odds: 2, accept: "any" } as const;
    const decided = await bettor.place({ request, hopeless: false });
    const tookMs = performance.now() - began;
    this.#longestMs = Math.max(this.#longestMs, tookMs);
    if (tookMs > TIMEOUT_MS) {
      throw new CommandError(`a bet was not decided within ${TIMEOUT_MS / 1000} s`);
    }
    // An outcome may reach its cap. Any other refusal is a failure.
    if (decided.type === "refused" && decided.problem.status !== 422) {
      throw new CommandError(`a bet was refused: ${decided.problem.code}, ${decided.problem.detail}`);
    }
  }
}

function sum(counts: ReadonlyMap<string, number>): number {
  return [...counts.values()].reduce((total, count) => total + count, 0);
}
