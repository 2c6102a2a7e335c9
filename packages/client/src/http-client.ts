// Requests to the entry point. Any game node may answer any of them, so each carries the newest log index that this
// client has seen: a node that is behind waits instead of showing the past.
import { withWholeApproval } from "./approval.ts";
import { BookHistory } from "./book-history.ts";
import {
  type Problem,
  isSafeToRetry,
  networkProblem,
  numberOf,
  readProblem,
  waitingProblem,
} from "./problem.ts";
import { timeLimit } from "./timers.ts";
import type { WaitingBet } from "./types.ts";

export type Answer<Value> =
  | {
      readonly ok: true;
      readonly value: Value;
      /** The log index that the answer shows; 0 if auth-server answered. */
      readonly index: number;
      /** For a write: the index of the entry that decided it. */
      readonly commandIndex?: number;
      /** Items of this list of prices or fixtures got their first outcome, and changed nothing now. An automatic retry can cause that too. */
      readonly isReplay?: true;
    }
  | { readonly ok: false; readonly problem: Problem };

export interface RequestOptions {
  readonly body?: unknown;
  /** A table to send as `text/csv`, instead of `body`. */
  readonly csv?: string | Blob;
  /** The answer is a file, and its value a `Uint8Array`. */
  readonly asBytes?: boolean;
  /** Idempotency key of a write: the same key gives the first outcome again. */
  readonly key?: string;
  /** Retries after a refusal that did nothing (no leader, overloaded, behind). Default 4. */
  readonly retries?: number;
  /** The least log index that the answer must include. Default: the newest one seen. 0 asks for none. */
  readonly minIndex?: number;
  /** Confirms the request of another admin: the `approval` of its refusal. */
  readonly approval?: string;
  /** Asks for the optional fields of a response that shows the cluster. */
  readonly details?: boolean;
  /** The same write is still waiting elsewhere, so a busy gateway may refuse this copy as `overloaded`. */
  readonly hedge?: boolean;
  readonly signal?: AbortSignal;
  /** The request is slow: each attempt may take so many milliseconds, even if the client allows less. */
  readonly needsMs?: number;
}

export interface HttpPorts {
  fetch(path: string, init: RequestInit): Promise<Response>;
  /** The time limit that `fetch` gives a request without a signal, in ms. */
  readonly timeoutMs?: number;
  /** The access token, renewed if necessary; null for a guest. */
  token(): Promise<string | null>;
  /**
   * Whether a GET of this path has the same answer for everybody. Its first attempt then has no token, so that the entry
   * point may give an answer that it has kept. A repeat has the token, because guests share their limits.
   */
  isPublic?(path: string): boolean;
  /** Resolves once it is known whether an earlier session goes on. A read that was refused without a token waits for that. */
  resumed?(): Promise<void>;
  /** Called once when a token is refused. Returns whether there is a new one to try with. */
  renew(refused: string): Promise<boolean>;
  /** Resolves after so many milliseconds. */
  wait(milliseconds: number): Promise<void>;
  random(): number;
}

/** First pause before a repeat; doubles, with jitter, so that many pages do not come back as one wave. */
const RETRY_MS = 200;
const RETRY_MS_MAX = 3_000;

/** A client remembers the history of this many recent keys. */
const KEYS_MAX = 1_000;

const HISTORY_CHANGED: Problem = {
  code: "history_changed",
  status: 409,
  detail: "The book was restored or replaced. Read everything again.",
  facts: {},
};

export class HttpClient {
  /** Tells when the book was restored or replaced. */
  readonly history: BookHistory = new BookHistory(async () => {
    const answer = await this.#sendOnce(
      "GET",
      "/api/cluster?consistency=linearizable",
      { minIndex: 0 },
      null,
    );
    return answer.ok ? answer.index : undefined;
  });
  readonly #ports: HttpPorts;
  /** `history.changes` at the first use of each idempotency key. */
  readonly #keys = new Map<string, number>();

  constructor(ports: HttpPorts) {
    this.#ports = ports;
  }

  /** The newest log index that any answer or message has shown. */
  get seenIndex(): number {
    return this.history.seenIndex;
  }

  /** Raises the least index that later answers must contain. Messages of the event stream report theirs here. */
  sawIndex(index: number): void {
    this.history.sawIndex(index);
  }

  get<Value>(path: string, options: RequestOptions = {}): Promise<Answer<Value>> {
    return this.request("GET", path, options);
  }

  post<Value>(path: string, options: RequestOptions = {}): Promise<Answer<Value>> {
    return this.request("POST", path, options);
  }

  /**
   * Sends a request, again after a safe refusal, and once more after renewing a token that was refused.
   *
   * @returns the parsed answer, or the problem; never throws for what the network or a server does
   */
  async request<Value>(method: string, path: string, options: RequestOptions = {}): Promise<Answer<Value>> {
    const changes = this.#changesAtFirstUse(options.key);
    let renewed = false;
    let isPublic = method === "GET" && this.#ports.isPublic?.(path) === true;
    let retriesLeft = options.retries ?? 4;
    for (let pause = RETRY_MS; ; pause = Math.min(pause * 2, RETRY_MS_MAX)) {
      const asGuest = isPublic;
      isPublic = false;
      const token = asGuest ? null : await this.#ports.token();
      // A write is never carried into another history, where its ids can mean other games.
      if (method !== "GET" && changes !== this.history.changes)
        return { ok: false, problem: HISTORY_CHANGED };
      const answer = await this.#sendOnce<Value>(method, path, options, token);
      if (answer.ok) return answer;
      const needsUser = answer.problem.code === "rate_limited" || answer.problem.code === "unauthenticated";
      if (method === "GET" && token === null && needsUser) {
        await this.#ports.resumed?.();
        if ((await this.#ports.token()) !== null) continue;
      }
      if (answer.problem.code === "history_changed" && method === "GET" && retriesLeft-- > 0) continue;
      if (answer.problem.code === "replica_behind") await this.history.check();
      if (answer.problem.code === "unauthenticated" && token !== null && !renewed) {
        renewed = true;
        if (await this.#ports.renew(token)) continue;
        return answer;
      }
      if (!isSafeToRetry(answer.problem) || retriesLeft-- <= 0) return answer;
      await this.#ports.wait(retryPause(pause, this.#ports.random(), answer.problem.retryAfter));
    }
  }

  #changesAtFirstUse(key: string | undefined): number {
    if (key === undefined) return this.history.changes;
    const changes = this.#keys.get(key) ?? this.history.changes;
    this.#keys.set(key, changes);
    if (this.#keys.size > KEYS_MAX) this.#keys.delete(this.#keys.keys().next().value ?? key);
    return changes;
  }

  async #sendOnce<Value>(
    method: string,
    path: string,
    options: RequestOptions,
    token: string | null,
  ): Promise<Answer<Value>> {
    const headers: Record<string, string> = { accept: "application/json" };
    if (token !== null) headers["authorization"] = `Bearer ${token}`;
    const { bookId, seenIndex, changes } = this.history;
    if (bookId !== undefined) headers["book-id"] = bookId;
    const minIndex = options.minIndex ?? seenIndex;
    if (minIndex > 0 && !path.startsWith("/api/auth/")) headers["book-min-index"] = String(minIndex);
    if (options.key !== undefined) headers["idempotency-key"] = options.key;
    if (options.approval !== undefined) headers["book-approval"] = options.approval;
    if (options.hedge === true) headers["book-hedge"] = "1";
    if (options.details === true) headers["book-details"] = "1";
    const init: RequestInit = { method, headers, credentials: "same-origin" };
    if (method !== "GET") init.redirect = "manual";
    if (options.body !== undefined) {
      headers["content-type"] = "application/json";
      init.body = JSON.stringify(options.body);
    } else if (options.csv !== undefined) {
      headers["content-type"] = "text/csv";
      init.body = options.csv;
    }
    if (options.signal) init.signal = options.signal;
    else if (options.needsMs !== undefined && options.needsMs > (this.#ports.timeoutMs ?? 0))
      init.signal = timeLimit(options.needsMs);
    try {
      const response = await this.#ports.fetch(path, init);
      const index = Number(response.headers.get("book-index") ?? 0);
      // A late answer from before a change must not bring the old history back.
      if (changes === this.history.changes) {
        const answeredBy = response.headers.get("book-id");
        if (answeredBy !== null) this.history.sawBook(answeredBy);
        this.sawIndex(index);
      }
      if (!response.ok)
        return { ok: false, problem: withWholeApproval(await readProblem(response), options.body) };
      if (options.asBytes)
        return { ok: true, value: new Uint8Array(await response.arrayBuffer()) as Value, index };
      const value: unknown = response.status === 204 ? undefined : await response.json();
      if (response.status === 202 && typeof value === "object" && value !== null && "waiting" in value) {
        const problem = waitingProblem((value as { waiting: WaitingBet }).waiting);
        const pause = numberOf(response.headers, "retry-after", "retryAfter");
        return { ok: false, problem: { ...problem, ...pause, index } };
      }
      const decided = numberOf(response.headers, "book-command-index", "commandIndex");
      const replay = response.headers.has("book-replay") && { isReplay: true as const };
      return { ok: true, value: value as Value, index, ...decided, ...replay };
    } catch (cause) {
      return { ok: false, problem: networkProblem(cause) };
    }
  }
}

/** Milliseconds to wait: what the server asks for, or half to all of the pause. */
export function retryPause(pause: number, random: number, retryAfter: number | undefined): number {
  const jittered = pause * (0.5 + random / 2);
  return retryAfter === undefined ? jittered : Math.max(retryAfter * 1000 * (0.8 + random * 0.4), jittered);
}
