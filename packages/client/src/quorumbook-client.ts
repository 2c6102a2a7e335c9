// The complete client, for programs and pages without special needs.
import { fetchOverHttp1, socketOverHttp1 } from "@quorumbook/server-kit/http1";
import { addressOf } from "./address-of.ts";
import {
  amountProblem,
  checkedHandlers,
  checkedOptions,
  checkedUrl,
  credentialsProblem,
  giveUpProblem,
  orderProblem,
  writeOptionsProblem,
} from "./check-arguments.ts";
import { Commands } from "./commands.ts";
import { decideWrite } from "./decide-write.ts";
import { EventStream, type EventStreamHandlers, type Socket } from "./event-stream.ts";
import { ExplainingClient } from "./explaining-client.ts";
import { fetchWrite } from "./fetch-write.ts";
import { type ChangesOptions, followChanges } from "./follow-changes.ts";
import type { Answer, HttpClient } from "./http-client.ts";
import { newKey } from "./new-key.ts";
import { NoAnswer } from "./no-answer.ts";
import { PasswordSession } from "./password-session.ts";
import { leavesOutcomeOpen, networkProblem, type Problem } from "./problem.ts";
import { after, timeLimit, wait } from "./timers.ts";
import type {
  BetOrder,
  BetPlaced,
  Change,
  MoneyMoved,
  MultipleBooked,
  MultipleRequest,
  RouteAnswer,
  RouteArgument,
  RouteName,
  SecondFactor,
  User,
} from "./types.ts";
import type { Decision, DecisionOptions } from "./until-decided.ts";
import { SuppliedToken, type TokenSupplier } from "./supplied-token.ts";
import { written } from "./bookmaker/refusal.ts";

export interface QuorumbookClientOptions {
  /** The entry point, such as `http://host:8080`. It may have a path: `https://example.org/bets`. */
  readonly url: string;
  /** The key of a program (`qbk_…`), used instead of a login. */
  readonly key?: string | undefined;
  /** Supplies the token of a site's user, instead of a login or a key. */
  readonly token?: TokenSupplier | undefined;
  /**
   * How long one exchange may take, in ms; `Infinity` sets no limit. The default of 10 s is longer than the entry
   * point's own 7 s, so that its answer is seen. An import gets at least five minutes.
   */
  readonly timeoutMs?: number;
}

/** The handlers of `follow`. */
export interface FollowHandlers extends Partial<EventStreamHandlers> {
  /** A connection could not be made. The problem names the address, and the stream tries again. */
  onUnreachable?(problem: Problem): void;
}

/** The options of `write` and of its short forms. */
export interface WriteOptions extends DecisionOptions {
  /** The idempotency key. Give your own, of 8 to 64 URL-safe characters, to repeat the write after your program restarts. */
  readonly key?: string;
}

/** A decision, with the idempotency key under which the write was sent. */
export type KeyedDecision<Value> = Decision<Value> & { readonly key: string };

/** A bet that still waits is no decision. */
type Decided<Name extends RouteName> = Exclude<
  RouteAnswer<Name>,
  { readonly waiting: { readonly decideAt: string } }
>;

/** Only game nodes know a retry by its key. */
const WITHOUT_KEY = /^\w+ \/api\/(?:auth|demo)\//;
/** The writes of a game node whose contracts call a second copy unsafe. */
const KEY_IGNORED = /^\w+ \/api\/(?:cluster\/(?:clock|leader|learners|members)|admin\/payout-hold\/)/;
const TIMEOUT_MS = 10_000;

/**
 * One user, or a guest, of one Quorumbook.
 *
 * @example
 * const client = new QuorumbookClient({ url: "http://127.0.0.1:8080" });
 * const games = await client.commands.games({ status: "open" });
 * console.log(games.ok ? games.value.items.map(({ question }) => question) : games.problem.detail);
 */
export class QuorumbookClient {
  readonly session: PasswordSession;
  readonly http: HttpClient;
  /** The everyday requests by name, and every route by `call`. Each resolves to an answer or a problem. */
  readonly commands: Commands;
  /** Whether it was given an API key. */
  readonly hasKey: boolean;
  readonly #url: string;
  readonly #timeoutMs: number;
  readonly #renew: (refused: string) => Promise<boolean>;
  readonly #token: () => Promise<string | null>;
  /** Whether every request so far has found nothing to connect to. */
  #isUnreached = true;

  /** @throws TypeError without a usable `url`, RangeError if `timeoutMs` is not above zero */
  constructor(options: QuorumbookClientOptions) {
    const { url, key, token, timeoutMs = TIMEOUT_MS } = checkedOptions(options);
    this.#url = url;
    this.hasKey = typeof key === "string";
    this.#timeoutMs = timeoutMs;
    const supplied = token && new SuppliedToken(token);
    this.#token = async () => key ?? (await (supplied ?? this.session).token());
    this.#renew = (refused) => (supplied ?? this.session).renew(refused);
    const fetchFrom = async (path: string, init: RequestInit): Promise<Response> => {
      const address = addressOf(url, path);
      try {
        const send = (init.method ?? "GET") === "GET" ? fetchOverHttp1 : fetchWrite;
        const response = await send(address, { signal: timeLimit(timeoutMs), ...init });
        this.#isUnreached = false;
        return response;
      } catch (cause) {
        const failure = new NoAnswer(address, "signal" in init ? undefined : timeoutMs, cause);
        this.#isUnreached &&= failure.isUnsent;
        throw failure;
      }
    };
    this.session = new PasswordSession({ fetch: fetchFrom, now: Date.now });
    this.http = new ExplainingClient(
      {
        fetch: fetchFrom,
        timeoutMs,
        token: this.#token,
        renew: this.#renew,
        wait,
        random: Math.random,
      },
      url,
      () => !this.hasKey && !supplied && this.user === undefined,
      () => supplied?.failure,
    );
    this.commands = new Commands(this.http, newKey);
  }

  /** Who is signed in; undefined for a guest or a key. */
  get user(): User | undefined {
    return this.session.user;
  }

  /**
   * For the key of a site's book: a client that acts as one of the site's users. Its first request opens their account.
   *
   * @param name what other users see
   */
  forUser(userId: string, name?: string): QuorumbookClient {
    const body = { userId, ...(name !== undefined && { name }) };
    const token = async () =>
      (await written((key) => this.commands.call("POST /api/site/tokens", { body }, key))).accessToken;
    return new QuorumbookClient({ url: this.#url, timeoutMs: this.#timeoutMs, token });
  }

  /** Opens an account, and signs in. @returns the problem, or null */
  register(username: string, password: string): Promise<Problem | null> {
    const problem = credentialsProblem("register", username, password);
    return problem ? Promise.resolve(problem) : this.session.register(username, password);
  }

  /**
   * Signs in. The client renews the session by itself.
   *
   * @param secondFactor for an account that has one
   * @returns the problem, or null
   */
  login(username: string, password: string, secondFactor?: SecondFactor): Promise<Problem | null> {
    const problem = credentialsProblem("login", username, password);
    return problem ? Promise.resolve(problem) : this.session.login(username, password, secondFactor);
  }

  /**
   * Sends any write, and repeats it under one key until it is accepted or refused. A write to the accounts takes no key,
   * so it is `undecided` as soon as an attempt may have taken effect. A few others ignore their key, such as the removal of
   * a member. If such a write is refused after an attempt that may have taken effect, it is `undecided` too.
   *
   * @example
   * const client = new QuorumbookClient({ url: "http://127.0.0.1:8080" });
   * await client.login("ann", "a-long-password");
   * const body = { gameId: 1, outcome: "opt1", stake: 100, odds: 1.5, accept: "any" } as const;
   * console.log((await client.write("POST /api/bets", { body })).type); // accepted
   */
  async write<Name extends Exclude<RouteName, `GET ${string}`>>(
    route: Name,
    request: RouteArgument<Name>,
    options?: WriteOptions,
  ): Promise<KeyedDecision<Decided<Name>>> {
    const { shouldRetry = () => true } = options ?? {};
    const isSafe = (problem: Problem): boolean => !WITHOUT_KEY.test(route) || !leavesOutcomeOpen(problem);
    let mayBeDone = options?.mayHaveHappened === true;
    const decision = await this.#once(
      writeOptionsProblem(options),
      (key) => this.commands.call(route, request, key),
      {
        ...options,
        shouldRetry: (problem) => {
          mayBeDone ||= leavesOutcomeOpen(problem) && problem.isUnsent !== true;
          return isSafe(problem) && shouldRetry(problem);
        },
      },
    );
    // The earlier attempt may be the reason for this refusal.
    if (decision.type === "refused" && mayBeDone && KEY_IGNORED.test(route))
      return { ...decision, type: "undecided" };
    return decision as KeyedDecision<Decided<Name>>;
  }

  /**
   * Places a bet once, however often it has to be sent. The stake is in minor units, and the odds are decimal.
   *
   * @example
   * const client = new QuorumbookClient({ url: "http://127.0.0.1:8080" });
   * await client.login("ann", "a-long-password");
   * const decision = await client.placeBet({ gameId: 1, outcome: "opt1", stake: 1000, odds: 1.5, accept: "better" });
   * console.log(decision.type === "accepted" ? decision.value.bet : decision.problem.detail);
   */
  placeBet(bet: BetOrder, options?: WriteOptions): Promise<KeyedDecision<BetPlaced>> {
    const problem = orderProblem("placeBet", bet, "gameId, outcome, stake, odds, accept");
    return this.#once(problem, (key) => this.commands.placeBet(bet, key), options);
  }

  /** Places a multiple once, however often it has to be sent. */
  placeMultiple(multiple: MultipleRequest, options?: WriteOptions): Promise<KeyedDecision<MultipleBooked>> {
    const problem = orderProblem("placeMultiple", multiple, "legs, stake, accept");
    return this.#once(problem, (key) => this.commands.placeMultiple(multiple, key), options);
  }

  /** Pays in once, however often it has to be sent. */
  deposit(amount: number, options?: WriteOptions): Promise<KeyedDecision<MoneyMoved>> {
    const problem = amountProblem("deposit", amount);
    return this.#once(problem, (key) => this.commands.deposit(amount, key), options);
  }

  /** Pays out once, however often it has to be sent. */
  withdraw(amount: number, options?: WriteOptions): Promise<KeyedDecision<MoneyMoved>> {
    const problem = amountProblem("withdraw", amount);
    return this.#once(problem, (key) => this.commands.withdraw(amount, key), options);
  }

  /**
   * Ends the doubt about an `undecided` write, without carrying it out. The book returns its outcome, or closes its key and
   * answers `rejected`. Ask again later after a problem, and while the write is `waiting` or `filed`.
   *
   * @param sentAt when the write was first sent, by this machine's clock. If you are not sure, name an earlier time
   * @example
   * const client = new QuorumbookClient({ url: "http://127.0.0.1:8080" });
   * await client.login("ann", "a-long-password");
   * const answer = await client.giveUp("POST /api/deposits", "transfer-0001", new Date());
   * console.log(answer.ok ? answer.value.status : answer.problem.detail); // rejected
   */
  giveUp(
    route: Exclude<RouteName, `GET ${string}`>,
    key: string,
    sentAt: Date | number,
  ): Promise<Answer<RouteAnswer<"POST /api/requests/:key/give-up">>> {
    const ageMs = Math.ceil(Date.now() - Number(sentAt));
    const problem = giveUpProblem(key, ageMs);
    if (problem !== undefined) return Promise.resolve({ ok: false, problem });
    return this.commands.call("POST /api/requests/:key/give-up", {
      params: { key },
      body: { request: route, ageMs },
    });
  }

  /**
   * Yields all that has changed in the book, oldest first, and then waits for more. It needs an admin, or an admin's key with
   * the scope `read` or `games`. Store an item's `cursor` to go on from there after a restart.
   *
   * @throws ChangesRefused if the caller may not read the list, or the cursor is from before a restore
   */
  async *changes(options?: ChangesOptions): AsyncGenerator<Change, void, undefined> {
    for await (const { items } of followChanges(this.http, options)) {
      for (const change of items) {
        if (options?.signal?.aborted) return;
        yield change;
      }
    }
  }

  /** A guest who has never reached the address would wait for ever, only to be refused. So they are told at once. */
  async #once<Value>(
    mistake: Problem | undefined,
    send: (key: string) => Promise<Answer<Value>>,
    options: WriteOptions | undefined,
  ): Promise<KeyedDecision<Value>> {
    const { key = newKey(), shouldRetry = () => true } = options ?? {};
    const problem = mistake ?? writeOptionsProblem(options);
    if (problem !== undefined) return { type: "refused", problem, key };
    const isHopeless = (): boolean => this.#isUnreached && !this.hasKey;
    return await decideWrite(send, {
      ...options,
      shouldRetry: (failure) => shouldRetry(failure) && !isHopeless(),
    });
  }

  /**
   * Starts a stream of events that reconnects and resumes until `stop`. Later reads are never older than its messages.
   *
   * @param handlers messages without a handler are dropped
   */
  follow(given: FollowHandlers, games: "all" | "open" | readonly number[] = "all"): EventStream {
    const handlers = checkedHandlers(given, games);
    const nothing = (): void => undefined;
    const stream = new EventStream(
      {
        history: this.http.history,
        openSocket: () => watchedSocket(this.#url, handlers),
        placeBet: (bet, key, options) => this.commands.placeBet(bet, key, options),
        token: this.#token,
        renew: this.#renew,
        now: Date.now,
        random: Math.random,
        after,
      },
      {
        onPublic: nothing,
        onPersonal: nothing,
        onState: nothing,
        onAuthenticated: nothing,
        onServerTime: nothing,
        onStateChanged: nothing,
        ...handlers,
        onIndex: (index) => {
          this.http.sawIndex(index);
          handlers.onIndex?.(index);
        },
      },
      games,
    );
    stream.start();
    return stream;
  }
}

/** A WebSocket to the entry point at that address, in a browser or in Node. */
export function openSocket(url: string): Socket {
  return socketOverHttp1(socketAddress(checkedUrl(url))) as Socket;
}

function watchedSocket(url: string, handlers: FollowHandlers): Socket {
  const socket = openSocket(url);
  if (handlers.onUnreachable === undefined) return socket;
  const report = (): void =>
    handlers.onUnreachable?.(networkProblem(`${socketAddress(url)} did not answer.`));
  const events = socket as WebSocket;
  events.addEventListener("error", report, { once: true });
  events.addEventListener("open", () => events.removeEventListener("error", report));
  return socket;
}

function socketAddress(url: string): string {
  return addressOf(url, "/ws").href.replace(/^http/, "ws");
}
