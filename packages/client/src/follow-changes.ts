// Follows the list of changes, through dead nodes and elections.
import { brandError } from "./brand-error.ts";
import { checkNames } from "./check-arguments.ts";
import { type HttpClient, retryPause } from "./http-client.ts";
import { isSafeToRetry, type Problem } from "./problem.ts";
import { after } from "./timers.ts";
import type { ChangesPage } from "./types.ts";

export interface ChangesOptions {
  /** The `cursor` of the last item that you have, or `"now"`. Without one, the list begins at the book's beginning. */
  readonly cursor?: string | undefined;
  /** Ends when it has all that is final now, instead of waiting for news. */
  readonly once?: boolean | undefined;
  /** Ends the iteration without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Hears of each request that has failed and will be repeated. */
  readonly onTrouble?: ((problem: Problem) => void) | undefined;
}

/** The book has refused to list its changes, and a repeat would not help. */
export class ChangesRefused extends Error {
  /** With the code `cursor_outdated`, its `facts` have the `fromIndex` and the `cursor` for going on. */
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(`${problem.code}: ${problem.detail}`);
    this.name = "ChangesRefused";
    this.problem = problem;
  }

  static {
    brandError(this, "ChangesRefused");
  }
}

const PAUSE_MS = 200;
const PAUSE_MS_MAX = 5_000;
/** This is longer than the entry point's own 7 s, so that its answer is seen. */
const ANSWER_MS = 10_000;

/**
 * Yields the list of changes page by page, for a program that stores a page in one transaction. A page may be empty.
 * It repeats a request for as long as the book is away.
 *
 * @throws ChangesRefused if the key may not read the list, or the cursor is from before a restore
 */
export async function* followChanges(
  http: HttpClient,
  options: ChangesOptions = {},
): AsyncGenerator<ChangesPage, void, undefined> {
  checkNames("changes", options, ["cursor", "once", "signal", "onTrouble"]);
  const { cursor, once = false, signal, onTrouble } = options;
  const isStopped = (): boolean => signal?.aborted === true;
  let next = cursor;
  for (let pause = PAUSE_MS; !isStopped();) {
    // `now` must become a cursor at once, or a repeat would skip what has come in between.
    const query = once ? "consistency=linearizable" : `wait=${next === "now" ? 0 : 4}`;
    const path = `/api/admin/changes?limit=1000&${query}${next === undefined ? "" : `&cursor=${encodeURIComponent(next)}`}`;
    const request = limited(ANSWER_MS, signal);
    const answer = await http
      .get<ChangesPage>(path, { signal: request.signal, retries: 0 })
      .finally(request.end);
    if (isStopped()) return;
    if (answer.ok) {
      yield answer.value;
      if (once && !answer.value.hasMore) return;
      [next, pause] = [answer.value.nextCursor, PAUSE_MS];
      continue;
    }
    const { problem } = answer;
    if (!isPassing(problem)) throw new ChangesRefused(problem);
    onTrouble?.(problem);
    const rest = limited(retryPause(pause, Math.random(), problem.retryAfter), signal);
    if (!rest.signal.aborted) await new Promise((resolve) => rest.signal.addEventListener("abort", resolve));
    rest.end();
    pause = Math.min(pause * 2, PAUSE_MS_MAX);
  }
}

/** An answer below 500 that is not the book's own comes from a wrong address. */
function isPassing(problem: Problem): boolean {
  const { code, status } = problem;
  if (code === "rate_limited" || code === "history_changed" || isSafeToRetry(problem)) return true;
  return status >= 500 || status === 0;
}

/** A signal that aborts after so many milliseconds, or with the caller's. `end` frees both. */
function limited(milliseconds: number, outer: AbortSignal | undefined) {
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  const cancel = after(milliseconds, abort);
  if (outer?.aborted) abort();
  outer?.addEventListener("abort", abort);
  const end = (): void => {
    cancel();
    outer?.removeEventListener("abort", abort);
  };
  return { signal: controller.signal, end };
}
