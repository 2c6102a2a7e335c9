// Work that a server repeats in the background, and that may fail without stopping it. Whatever is declared here has a
// line in the log, metrics and a finding of `quorumbook check`, so no failure goes unseen.
import { type Finding, problemOf, spanOf } from "./findings.ts";

/** An election, or the restart of a database, makes jobs fail for less than this. */
const PATIENCE_MS = 60_000;
const REASON_LENGTH_MAX = 300;

export interface Job {
  /** Its label in the metrics. */
  readonly name: string;
  /** Completes the sentence "The server cannot …". */
  readonly purpose: string;
  readonly subject: Finding["subject"];
  /** The pause between two runs. */
  readonly everyMs: number;
  /** The pause before the first run, and after one that has left work to do. */
  readonly busyMs?: number;
  /** The pause after a failure. */
  readonly retryMs?: number;
  /** A failure is logged only once it has lasted so long. */
  readonly quietMs?: number;
  /** Resolves to `true` if there is more to do. The signal says that the server stops. */
  readonly run: (signal: AbortSignal) => Promise<unknown>;
}

interface Running {
  readonly job: Job;
  timer?: NodeJS.Timeout;
  turn?: Promise<void>;
  /** Since 1970. */
  succeededAtMs?: number;
  /** `since` is on the monotonic clock. */
  failure?: { readonly since: number; readonly reason: string } | undefined;
  logged?: string | undefined;
}

export class Jobs {
  readonly #server: string;
  readonly #warn: (message: string) => void;
  readonly #running: Running[] = [];
  readonly #stopping = new AbortController();

  /** @param server its name at the beginning of a sentence */
  constructor(server: string, warn: (message: string) => void) {
    this.#server = server;
    this.#warn = warn;
  }

  /** Two runs of one job never overlap. */
  start(...jobs: readonly Job[]): void {
    for (const job of jobs) {
      const running = { job };
      this.#running.push(running);
      this.#runAfter(running, job.busyMs);
    }
  }

  /** Waits for the runs that have begun. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    for (const { timer } of this.#running) clearTimeout(timer);
    await Promise.all(this.#running.flatMap(({ turn }) => turn ?? []));
  }

  findings(): Finding[] {
    return this.#running
      .filter((running) => failingMs(running) >= PATIENCE_MS)
      .map((running) => {
        const { job, failure } = running;
        const text = `${this.#server} has been unable to ${job.purpose} for ${spanOf(failingMs(running))}: ${failure?.reason}`;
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
      this.#running.map((one) => `${name}{task="${one.job.name}"} ${msOf(one) / 1_000}\n`).join("");
    return (
      gauge("quorumbook_job_failing_seconds", "For how long a background job has failed", failingMs) +
      gauge(
        "quorumbook_job_last_success_seconds",
        "When a background job last succeeded, since 1970",
        ({ succeededAtMs = 0 }) => succeededAtMs,
      )
    );
  }

  #runAfter(running: Running, pauseMs = running.job.everyMs): void {
    if (this.#stopping.signal.aborted) return;
    running.timer = setTimeout(() => void (running.turn = this.#run(running)), pauseMs).unref();
  }

  async #run(running: Running): Promise<void> {
    const { job } = running;
    try {
      const hasMore = (await job.run(this.#stopping.signal)) === true;
      running.succeededAtMs = Date.now();
      running.failure = running.logged = undefined;
      this.#runAfter(running, hasMore ? job.busyMs : job.everyMs);
    } catch (error) {
      if (!this.#stopping.signal.aborted) this.#noteFailure(running, error);
      this.#runAfter(running, job.retryMs);
    }
  }

  #noteFailure(running: Running, error: unknown): void {
    const reason = (error instanceof Error ? error.message : String(error)).slice(0, REASON_LENGTH_MAX);
    running.failure = { since: running.failure?.since ?? performance.now(), reason };
    if (reason === running.logged || failingMs(running) < (running.job.quietMs ?? 0)) return;
    running.logged = reason;
    this.#warn(`cannot ${running.job.purpose}, and will try again: ${reason}`);
  }
}

function failingMs({ failure }: Running): number {
  return failure === undefined ? 0 : performance.now() - failure.since;
}
