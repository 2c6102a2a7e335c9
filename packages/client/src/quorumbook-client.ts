// The complete client, for programs and pages without special needs.
import { addressOf } from "./address-of.ts";
import { Commands } from "./commands.ts";
import { EventStream, type EventStreamHandlers, type Socket } from "./event-stream.ts";
import { HttpClient } from "./http-client.ts";
import { newKey } from "./new-key.ts";
import { PasswordSession } from "./password-session.ts";
import type { Problem } from "./problem.ts";
import { after, timeLimit, wait } from "./timers.ts";
import type {
  BetOrder,
  BetPlaced,
  MoneyMoved,
  MultipleBooked,
  MultipleRequest,
  SecondFactor,
  User,
} from "./types.ts";
import { type Decision, type DecisionOptions, untilDecided } from "./until-decided.ts";

export interface QuorumbookClientOptions {
  /** The entry point, such as `http://host:8080`. It may have a path: `https://example.org/bets`. */
  readonly url: string;
  /** The key of a program (`qbk_…`), used instead of a login. */
  readonly key?: string | undefined;
  /**
   * How long one exchange may take, in ms; `Infinity` sets no limit. The default of 10 s is longer than the entry
   * point's own 7 s, so that its answer is seen. An import gets at least five minutes.
   */
  readonly timeoutMs?: number;
}

const TIMEOUT_MS = 10_000;

/**
 * One user, or a guest, of one Quorumbook.
 *
 * @example
 * const client = new QuorumbookClient({ url: "http://127.0.0.1:8080" });
 * await client.login("ann", password);
 * const decision = await client.placeBet({ gameId: 1, outcome: "opt1", stake: 1000, odds: 1.5, accept: "better" });
 */
export class QuorumbookClient {
  readonly session: PasswordSession;
  readonly http: HttpClient;
  /** Every request by name; each resolves to an answer or a problem, and repeats what was refused safely. */
  readonly commands: Commands;
  readonly #url: string;
  readonly #token: () => Promise<string | null>;

  /** @throws RangeError if `timeoutMs` is not above zero */
  constructor({ url, key, timeoutMs = TIMEOUT_MS }: QuorumbookClientOptions) {
    if (Number.isNaN(timeoutMs) || timeoutMs <= 0)
      throw new RangeError(`timeoutMs must be above 0, not ${timeoutMs}. Use Infinity for no limit.`);
    this.#url = url;
    this.#token = async () => key ?? (await this.session.token());
    const fetchFrom = (path: string, init: RequestInit): Promise<Response> =>
      fetch(addressOf(url, path), { signal: timeLimit(timeoutMs), ...init });
    this.session = new PasswordSession({ fetch: fetchFrom, now: Date.now });
    this.http = new HttpClient({
      fetch: fetchFrom,
      timeoutMs,
      token: this.#token,
      renew: (refused) => this.session.renew(refused),
      wait,
      random: Math.random,
    });
    this.commands = new Commands(this.http, newKey);
  }

  get user(): User | undefined {
    return this.session.user;
  }

  /** @returns the problem, or null */
  register(username: string, password: string): Promise<Problem | null> {
    return this.session.register(username, password);
  }

  /**
   * @param secondFactor for an account that has one
   * @returns the problem, or null
   */
  login(username: string, password: string, secondFactor?: SecondFactor): Promise<Problem | null> {
    return this.session.login(username, password, secondFactor);
  }

  /** Places a bet once, however often it has to be sent. */
  placeBet(bet: BetOrder, options?: DecisionOptions): Promise<Decision<BetPlaced>> {
    const key = newKey();
    return untilDecided(() => this.commands.placeBet(bet, key), { wait, random: Math.random }, options);
  }

  /** Places a multiple once, however often it has to be sent. */
  placeMultiple(multiple: MultipleRequest, options?: DecisionOptions): Promise<Decision<MultipleBooked>> {
    const key = newKey();
    return untilDecided(
      () => this.commands.placeMultiple(multiple, key),
      { wait, random: Math.random },
      options,
    );
  }

  /** Pays in once, however often it has to be sent. */
  deposit(amount: number, options?: DecisionOptions): Promise<Decision<MoneyMoved>> {
    const key = newKey();
    return untilDecided(() => this.commands.deposit(amount, key), { wait, random: Math.random }, options);
  }

  /** Pays out once, however often it has to be sent. */
  withdraw(amount: number, options?: DecisionOptions): Promise<Decision<MoneyMoved>> {
    const key = newKey();
    return untilDecided(() => this.commands.withdraw(amount, key), { wait, random: Math.random }, options);
  }

  /**
   * Starts a stream of events that reconnects and resumes until `stop`. Later reads are never older than its messages.
   *
   * @param handlers messages without a handler are dropped
   */
  follow(
    handlers: Partial<EventStreamHandlers>,
    games: "all" | "open" | readonly number[] = "all",
  ): EventStream {
    const nothing = (): void => undefined;
    const stream = new EventStream(
      {
        history: this.http.history,
        openSocket: () => openSocket(this.#url),
        placeBet: (bet, key) => this.commands.placeBet(bet, key),
        token: this.#token,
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
  return new WebSocket(addressOf(url, "/ws").href.replace(/^http/, "ws")) as Socket;
}
