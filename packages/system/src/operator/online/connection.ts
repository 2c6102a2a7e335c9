// The command line's way to a running book: its address, the sign-in, and requests through the client library.
import { setTimeout as wait } from "node:timers/promises";
import {
  addressOf,
  type Answer,
  Commands,
  fetchOverHttp1,
  HttpClient,
  type HttpPorts,
  networkProblem,
  newKey,
  PasswordSession,
  readProblem,
} from "@quorumbook/client";
import { bodyOf } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import type { Credentials } from "./credentials.ts";
import { SavedLogin } from "./saved-login.ts";
import { failureOf } from "./refused.ts";

/** Longer than the servers' own limits: 5 s in a node, 7 s in the entry point. */
const ANSWER_MS = 15_000;

type Request<Value> = (commands: Commands, http: HttpClient) => Promise<Answer<Value>>;

interface Download {
  readonly headers: Headers;
  readonly body: ReadableStream<Uint8Array> | undefined;
}

export class Connection {
  readonly url: URL;
  readonly #credentials: Credentials;
  readonly #saved: SavedLogin | undefined;
  readonly #session = new PasswordSession({
    fetch: (path, init) => this.fetch(path, init, this.#accounts),
    now: Date.now,
  });
  readonly #entryPoint: URL | undefined;
  /** Where a password signs in. */
  #accounts: URL;

  /** @param entryPoint where a password signs in if `url` is a game node, which has no accounts */
  constructor(url: URL, credentials: Credentials, entryPoint?: URL) {
    this.url = url;
    this.#accounts = url;
    this.#entryPoint = entryPoint;
    this.#credentials = credentials;
    this.#saved =
      credentials.loginFolder === undefined ? undefined : new SavedLogin(url, credentials.loginFolder);
  }

  /** Whether there is nothing to sign in with. */
  get isGuest(): boolean {
    const { token, username, password } = this.#credentials;
    return (token ?? username ?? password ?? this.#saved?.username) === undefined;
  }

  /** Returns the token, and signs in first if necessary. A token from the environment is never renewed. */
  async signIn(): Promise<string> {
    const { token, username, password } = this.#credentials;
    const current = token ?? (await this.#session.token());
    if (current !== null) return current;
    const savedName = this.#saved?.username?.toLowerCase();
    if (this.#saved && savedName !== undefined && savedName === (username?.toLowerCase() ?? savedName))
      return await this.#saved.token();
    if (username === undefined || password === undefined) {
      throw new CommandError(
        `you are not signed in: run ${typedCommand("login")}, or set QUORUMBOOK_TOKEN, or QUORUMBOOK_USER and QUORUMBOOK_PASSWORD`,
      );
    }
    const problem = await this.#session.login(username, password);
    if (problem?.code === "not_found") {
      if (this.#entryPoint === undefined || this.#entryPoint.href === this.#accounts.href) {
        throw new CommandError(
          `${this.#accounts.origin} has no accounts. If it is a game node, name it with --url, and set QUORUMBOOK_URL to the gateway, or set QUORUMBOOK_TOKEN`,
        );
      }
      this.#accounts = this.#entryPoint;
    } else if (problem !== null) throw failureOf(problem);
    return await this.signIn();
  }

  /** A client that is signed in, unless the user is a guest. */
  client(ports: Partial<HttpPorts> = {}): HttpClient {
    return new HttpClient({
      fetch: (path, init) => this.fetch(path, init),
      timeoutMs: ANSWER_MS,
      token: async () => (this.isGuest ? null : await this.signIn()),
      renew: (refused) => this.#session.renew(refused),
      wait,
      random: Math.random,
      ...ports,
    });
  }

  /** Sends an operator's request. It is not repeated if its outcome is unknown. @throws CommandError */
  ask<Value>(request: Request<Value>): Promise<Value> {
    return this.#answerTo(request, () => this.signIn());
  }

  /** Needs no sign-in, so it works while auth-server is down. */
  cluster() {
    return this.#answerTo(
      (commands) => commands.cluster(),
      () => Promise.resolve(null),
    );
  }

  /**
   * Opens a file as a stream, because a backup may not fit in memory.
   *
   * @param minIndex the entry that the answering node must have applied
   * @param signal without one, the download has no time limit
   */
  async download(
    path: string,
    minIndex: number,
    signal: AbortSignal | null = null,
    more = {},
  ): Promise<Download> {
    const headers = {
      ...more,
      authorization: `Bearer ${await this.signIn()}`,
      "book-min-index": String(minIndex),
    };
    const response = await this.fetch(path, { headers, signal }).catch((cause: unknown) => {
      throw failureOf(networkProblem(cause));
    });
    if (!response.ok) throw failureOf(await readProblem(response));
    return { headers: response.headers, body: bodyOf(response) };
  }

  async fetch(path: string, init: RequestInit, url: URL = this.url): Promise<Response> {
    const headers = new Headers(init.headers);
    if (!headers.has("book-details")) headers.set("book-details", "1");
    const { signal = AbortSignal.timeout(ANSWER_MS) } = init;
    try {
      return await fetchOverHttp1(addressOf(url, path), { ...init, headers, signal });
    } catch (error) {
      const { cause, name, message } = error as Error;
      const why =
        name === "TimeoutError" ? "the request timed out" : cause instanceof Error ? cause.message : message;
      throw new Error(`${url.origin} does not respond: ${why}`, { cause: error });
    }
  }

  /** Each request gets a new client, which has seen no log index. So a node that lags still answers an operator. */
  async #answerTo<Value>(request: Request<Value>, token: HttpPorts["token"]): Promise<Value> {
    const http = this.client({ token });
    const answer = await request(new Commands(http, newKey), http);
    if (answer.ok) return answer.value;
    throw failureOf(answer.problem);
  }
}
