// Work that a server repeats in the background, and that may fail without stopping it. Whatever is declared here has a
// line in the log, metrics and a finding of `quorumbook check`, so no failure goes unseen.
import { backoffMs } from "./backoff.ts";
import { type Finding, problemOf, spanOf } from "./findings.ts";
import { reasonOf } from "./reason-of.ts";

/** An election, or the restart of a database, makes jobs fail for less than this. */
const PATIENCE_MS = 60_000;
/** A reason that keeps changing is logged at most this often. */
const LOG_PAUSE_MS = 60_000;

export interface Job {
  /** Its label in the metrics. */
  readonly name: string;
  /** Completes the sentence "The server cannot …". */
  readonly purpose: string;
  readonly subject: Finding["subject"];
  /** The time from the start of one run to that of the next. */
  readonly everyMs: number;
  /** The pause before the first run, and after one that has left work to do. */
  readonly busyMs?: number;
  /** The pause after a failure. */
  readonly retryMs?: number;
  /** With this limit, that pause doubles with each failure in a row. */
  readonly retryMsMax?: number;
  /** A failure is logged only once it has lasted so long. */
  readonly quietMs?: number;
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
  timer?: NodeJS.Timeout;
  isBusy?: boolean;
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
      this.#runAfter(running, job.busyMs ?? job.everyMs);
      const unsubscribe = job.wakeOn?.(() => void this.runNow(job));
      if (unsubscribe !== undefined) running.stopping.signal.addEventListener("abort", unsubscribe);
    }
  }

  /** Ends the pause of a started job. Resolves when its present run is over, even if that has failed. */
  runNow(job: Job): Promise<void> {
    const running = this.#running.get(job);
    if (running?.stopping.signal.aborted === false && running.isBusy !== true)
      running.turn = this.#run(running);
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
  }

  get started(): Job[] {
    return [...this.#running.keys()];
  }

  isFailing(job: Job): boolean {
    return this.#running.get(job)?.failure !== undefined;
  }

  /** Jobs that fail for the same reason share a finding, so that one outage is one problem. */
  findings(): Finding[] {
    const failing = [...this.#running.values()].filter((running) => failingMs(running) >= PATIENCE_MS);
    return failing.flatMap(({ job, failure }) => {
      const alike = failing.filter((other) => other.failure?.reason === failure?.reason);
      if (alike[0]?.job !== job) return [];
      const purposes = alike.map((one) => one.job.purpose).join(" or to ");
      const text = `${this.#server} has been unable to ${purposes} for ${spanOf(Math.min(...alike.map(failingMs)))}: ${failure?.reason}`;
      return problemOf(
        job.subject,
        `${job.name} fails`,
        text,
        "Remove the cause. It keeps trying by itself.",
      );
    });
  }

  /** In the text format of Prometheus, which keeps the label `job` for itself. */
  metrics(): string {
    const gauge = (name: string, help: string, msOf: (running: Running) => number): string =>
      `# HELP ${name} ${help}\n# TYPE ${name} gauge\n` +
      [...this.#running.values()]
        .map((one) => `${name}{task="${one.job.name}"} ${msOf(one) / 1_000}\n`)
        .join("");
    return (
      gauge("quorumbook_job_failing_seconds", "For how long a background job has failed", failingMs) +
      gauge(
        "quorumbook_job_last_success_seconds",
        "When a background job last succeeded, since 1970",
        ({ succeededAtMs = 0 }) => succeededAtMs,
      )
    );
  }

  #runAfter(running: Running, pauseMs: number): void {
    if (running.stopping.signal.aborted) return;
    running.timer = setTimeout(() => void this.runNow(running.job), pauseMs).unref();
  }

  async #run(running: Running): Promise<void> {
    const { job, stopping } = running;
    const began = performance.now();
    let pauseMs: number | undefined;
    clearTimeout(running.timer);
    running.isBusy = true;
    try {
      if (job.isDue?.() !== false) {
        if ((await job.run(stopping.signal)) === true) pauseMs = job.busyMs;
        [running.succeededAtMs, running.failure] = [Date.now(), undefined];
      }
    } catch (error) {
      if (stopping.signal.aborted) return;
      const failure = (running.failure ??= { since: performance.now(), count: 0, reason: "" });
      failure.count += 1;
      failure.reason = reasonOf(error);
      this.#log(job, failure);
      if (job.retryMs !== undefined)
        pauseMs = backoffMs(failure.count, job.retryMs, job.retryMsMax ?? job.retryMs);
    }
    running.isBusy = false;
    this.#runAfter(running, pauseMs ?? Math.max(0, job.everyMs - Math.floor(performance.now() - began)));
  }

  #log({ purpose, quietMs = 0 }: Job, failure: Failure): void {
    const { since, reason, logged } = failure;
    const at = performance.now();
    if (at < (logged === undefined ? since + quietMs : logged.at + LOG_PAUSE_MS)) return;
    if ([...this.#running.values()].some((one) => one.failure?.logged?.reason === reason)) return;
    failure.logged = { reason, at };
    this.#warn(`cannot ${purpose}, and will try again: ${reason}`);
  }
}

function failingMs({ failure }: Running): number {
  return failure === undefined ? 0 : performance.now() - failure.since;
}
