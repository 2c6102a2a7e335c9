// Work that a server repeats in the background, and that may fail without stopping it. Whatever is declared here has a
// line in the log, metrics and a finding of `quorumbook check`, so no failure goes unseen.
//
// A loop that catches its own errors can fail unnoticed for months, so a job simply throws, and one runner handles
// backoff, logging and monitoring. Likewise, servers call each other through one `Caller`, which requires a time-out.
// Heartbeats, probes and connection timers are not jobs, because they have no outcome.
import { backoffMs } from "./backoff.ts";
import type { Item } from "./list/item-schema.ts";
import { HANGS, type JobState, judgeJobs, metricsOfJobs } from "./job-states.ts";
import { reasonOf } from "./reason-of.ts";

/** What another process has said about its jobs counts for this long. */
const HEARD_MS = 30_000;
/** A reason that keeps changing is logged at most this often. */
const LOG_PAUSE_MS = 60_000;
/** A run that lasts longer counts as a failure until it ends. It is not cut off, because the next would overlap it. */
const RUN_MS_MAX = 300_000;
const LONG_RUN_MS_MAX = 6 * 3_600_000;

export interface Job {
  /** Its label in the metrics. */
  readonly name: string;
  /** Completes the sentence "The server cannot …". */
  readonly purpose: string;
  readonly subject: Item["subject"];
  /** The time from the start of one run to that of the next. */
  readonly everyMs: number;
  /** The pause before the first run, and after one that has left work to do. */
  readonly busyMs?: number | (() => number);
  /** The pause after a failure. */
  readonly retryMs?: number;
  /** With this limit, that pause doubles with each failure in a row. */
  readonly retryMsMax?: number;
  /** A failure is logged only once it has lasted so long. */
  readonly quietMs?: number;
  /** A run may rightly take hours, for example because its work grows with the book. */
  readonly isLong?: boolean;
  /** A run that is not due is left out, and counts as neither a success nor a failure. */
  readonly isDue?: () => boolean;
  /** Subscribes to events after which the job should not wait out its pause. Returns how to unsubscribe. */
  readonly wakeOn?: (wake: () => void) => () => void;
  /** Fails by throwing, and gives `true` if there is more to do. The signal says that the job is stopped. */
  readonly run: (signal: AbortSignal) => unknown;
}

interface Running {
  readonly job: Job;
  readonly stopping: AbortController;
  /** It ends the pause, or notices that the run hangs. */
  timer?: NodeJS.Timeout;
  isBusy?: boolean;
  isWoken?: boolean;
  turn?: Promise<void>;
  /** Since 1970. */
  succeededAtMs?: number;
  failure?: Failure | undefined;
}

/** It stands for all failures since the last success. Its times are monotonic. */
interface Failure {
  readonly since: number;
  count: number;
  reason: string;
  logged?: { readonly reason: string; readonly at: number };
}

export class Jobs {
  readonly #server: string;
  readonly #warn: (message: string) => void;
  readonly #running = new Map<Job, Running>();
  #heard: { readonly states: readonly JobState[]; readonly until: number } = { states: [], until: 0 };

  /** @param server its name at the beginning of a sentence */
  constructor(server: string, warn: (message: string) => void) {
    this.#server = server;
    this.#warn = warn;
  }

  /** Two runs of one job never overlap. */
  start(...jobs: readonly Job[]): void {
    for (const job of jobs) {
      const running = { job, stopping: new AbortController() };
      this.#running.set(job, running);
      this.#runAfter(running, busyMsOf(job) ?? job.everyMs);
      const unsubscribe = job.wakeOn?.(() => void this.runNow(job));
      if (unsubscribe !== undefined) running.stopping.signal.addEventListener("abort", unsubscribe);
    }
  }

  /**
   * Ends the pause of a started job. A run that has begun may have missed the cause, so another follows it at once.
   * Resolves when the present run is over, even if that has failed.
   */
  runNow(job: Job): Promise<void> {
    const running = this.#running.get(job);
    if (running?.stopping.signal.aborted === false) {
      if (running.isBusy === true) running.isWoken = true;
      else running.turn = this.#run(running);
    }
    return running?.turn ?? Promise.resolve();
  }

  /** Stops these jobs, or all. Resolves when the runs that have begun are over. */
  async stop(jobs: readonly Job[] = this.started): Promise<void> {
    const stopped = jobs.flatMap((job) => this.#running.get(job) ?? []);
    for (const { stopping, timer } of stopped) {
      stopping.abort();
      clearTimeout(timer);
    }
    await Promise.all(stopped.flatMap(({ turn }) => turn ?? []));
    for (const { job } of stopped) this.#running.delete(job);
  }

  get started(): Job[] {
    return [...this.#running.keys()];
  }

  isFailing(job: Job): boolean {
    return this.#running.get(job)?.failure !== undefined;
  }

  /** Reports these jobs too, for a process that has no check and no metrics of its own. */
  speakFor(states: readonly JobState[]): void {
    this.#heard = { states, until: performance.now() + HEARD_MS };
  }

  states(): JobState[] {
    const now = performance.now();
    const own = [...this.#running.values()]
      .filter(({ stopping }) => !stopping.signal.aborted)
      .map(({ job: { name, purpose, subject }, succeededAtMs = 0, failure }) => ({
        server: this.#server,
        name,
        purpose,
        subject,
        succeededAtMs,
        failingMs: now - (failure?.since ?? now),
        reason: failure?.reason ?? "",
      }));
    return now < this.#heard.until ? [...own, ...this.#heard.states] : own;
  }

  findings(): Item[] {
    return judgeJobs(this.states());
  }

  metrics(): string {
    return metricsOfJobs(this.states());
  }

  #runAfter(running: Running, pauseMs: number): void {
    if (running.stopping.signal.aborted) return;
    clearTimeout(running.timer);
    running.timer = setTimeout(() => void this.runNow(running.job), running.isWoken ? 0 : pauseMs).unref();
  }

  async #run(running: Running): Promise<void> {
    const { job, stopping } = running;
    const began = performance.now();
    let pauseMs: number | undefined;
    clearTimeout(running.timer);
    const runMsMax = job.isLong ? LONG_RUN_MS_MAX : RUN_MS_MAX;
    running.timer = setTimeout(() => this.#fail(running, HANGS, began), runMsMax).unref();
    [running.isBusy, running.isWoken] = [true, false];
    try {
      if (job.isDue?.() !== false) {
        if ((await job.run(stopping.signal)) === true) pauseMs = busyMsOf(job);
        [running.succeededAtMs, running.failure] = [Date.now(), undefined];
      }
    } catch (error) {
      if (stopping.signal.aborted) return;
      const failure = this.#fail(running, reasonOf(error), performance.now());
      if (job.retryMs !== undefined)
        pauseMs = backoffMs(failure.count, job.retryMs, job.retryMsMax ?? job.retryMs);
    }
    running.isBusy = false;
    this.#runAfter(running, pauseMs ?? Math.max(0, job.everyMs - Math.floor(performance.now() - began)));
  }

  #fail(running: Running, reason: string, since: number): Failure {
    const failure = (running.failure ??= { since, count: 0, reason });
    failure.count += 1;
    failure.reason = reason;
    this.#log(running.job, failure);
    return failure;
  }

  #log({ purpose, quietMs = 0 }: Job, failure: Failure): void {
    const { since, reason, logged } = failure;
    const at = performance.now();
    if (at < (logged === undefined ? since + quietMs : logged.at + LOG_PAUSE_MS)) return;
    if ([...this.#running.values()].some((one) => one.failure?.logged?.reason === reason)) return;
    failure.logged = { reason, at };
    this.#warn(`cannot ${purpose}${reason === HANGS ? "" : ", and will try again"}: ${reason}`);
  }
}

function busyMsOf({ busyMs }: Job): number | undefined {
  return typeof busyMs === "function" ? busyMs() : busyMs;
}
