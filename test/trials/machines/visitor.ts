// A browser that reaches the book's name at a machine of its choice, and checks that machine's certificate.
import { randomUUID } from "node:crypto";
import { type IncomingMessage, request as plainRequest } from "node:http";
import { once } from "node:events";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { testFetch } from "@quorumbook/test-support";
import { NAME } from "./network.ts";

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

export interface Call {
  readonly body?: object;
  readonly key?: string;
  readonly timeoutMs?: number;
  /** The machine may be behind or cut off. This is the default for the routes about a machine's own state. */
  readonly mayLag?: boolean;
}

export class Visitor {
  readonly #ca: string | undefined;
  readonly #credentials: Credentials;
  #token: string | undefined;
  #cookie: string | undefined;

  /** @param ca without it, the visitor calls the entry point itself, as a load balancer does */
  constructor(ca: string | undefined, credentials: Credentials) {
    this.#ca = ca;
    this.#credentials = credentials;
  }

  async enter(host: string, how: "register" | "login" | "refresh", timeoutMs = 10_000): Promise<void> {
    const body = how === "refresh" ? {} : this.#credentials;
    this.#token = (
      await this.json<{ accessToken: string }>(host, `/api/auth/${how}`, { body, timeoutMs })
    ).accessToken;
  }

  async json<Value>(host: string, path: string, call?: Call): Promise<Value> {
    return JSON.parse(await this.text(host, path, call)) as Value;
  }

  /** @throws unless the answer is a success */
  async text(
    host: string,
    path: string,
    {
      body,
      key = randomUUID(),
      timeoutMs = 10_000,
      mayLag = /^\/api\/(?:ready|cluster)/.test(path),
    }: Call = {},
  ): Promise<string> {
    const origin = this.#ca === undefined ? `http://${host}:8080` : `https://${host}`;
    const answer = await testFetch(origin + path, {
      mayLag,
      transport: (url, init) => this.#send(url, init),
      ...(body && { body: JSON.stringify(body) }),
      method: body === undefined ? "GET" : "POST",
      signal: AbortSignal.timeout(timeoutMs),
      headers: {
        host: NAME,
        accept: path === "/" ? "text/html" : "application/json",
        "book-details": "1",
        ...(body && { "content-type": "application/json", "idempotency-key": key }),
        ...(this.#token !== undefined && { authorization: `Bearer ${this.#token}` }),
        ...(this.#cookie !== undefined && { cookie: this.#cookie }),
      },
    });
    const said = await answer.text();
    if (!answer.ok) throw new Error(`${host}${path}: ${answer.status} ${said}`);
    const cookies = answer.headers.getSetCookie().map((line) => line.split(";")[0]);
    if (cookies.length > 0) this.#cookie = cookies.join("; ");
    return said;
  }

  /** `fetch` cannot ask an address under another name. */
  async #send(
    url: string,
    { method, headers, body, signal }: RequestInit & { headers: Headers },
  ): Promise<Response> {
    const send: typeof request = this.#ca === undefined ? plainRequest : request;
    const sent = send(url, {
      servername: NAME,
      ca: this.#ca,
      method,
      signal: signal ?? undefined,
      headers: Object.fromEntries(headers),
    });
    sent.on("error", () => sent.destroy());
    const [answer] = (await once(sent.end(body), "response")) as [IncomingMessage];
    const received = new Headers();
    for (const [name, values = []] of Object.entries(answer.headersDistinct))
      for (const value of values) received.append(name, value);
    return new Response((await text(answer)) || null, { status: answer.statusCode ?? 0, headers: received });
  }
}
