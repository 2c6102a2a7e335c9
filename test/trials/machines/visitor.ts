// A browser that reaches the book's name at a machine of its choice, and checks that machine's certificate.
import { randomUUID } from "node:crypto";
import { type IncomingMessage, request as plainRequest } from "node:http";
import { once } from "node:events";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { NAME } from "./network.ts";

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

export interface Call {
  readonly body?: object;
  readonly key?: string;
  readonly timeoutMs?: number;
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
    { body, key = randomUUID(), timeoutMs = 10_000 }: Call = {},
  ): Promise<string> {
    const [send, port]: [typeof request, number] =
      this.#ca === undefined ? [plainRequest, 8080] : [request, 443];
    const sent = send({
      host,
      port,
      path,
      servername: NAME,
      ca: this.#ca,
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
    sent.on("error", () => sent.destroy());
    const [answer] = (await once(sent.end(body && JSON.stringify(body)), "response")) as [IncomingMessage];
    const said = await text(answer);
    const { statusCode = 0, headers } = answer;
    if (statusCode >= 300) throw new Error(`${host}${path}: ${statusCode} ${said}`);
    this.#cookie = headers["set-cookie"]?.map((line) => line.split(";")[0]).join("; ") ?? this.#cookie;
    return said;
  }
}
