// A raw HTTP client. It checks each answer against the conventions that all routes share.
import { Agent, type IncomingHttpHeaders, request } from "node:http";
import { assertNo, SafetyViolation, testFetch, type ViolationKind, waitFor } from "@quorumbook/test-support";
import { expect } from "vitest";
import type { Coverage } from "../tour/coverage.ts";
import { problemFacts } from "./forms.ts";

export interface Answer<Body = never> {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  readonly body: Body;
}

/** The fields that every refusal has, and perhaps more. */
export interface Problem {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly detail: string;
  readonly code: string;
  readonly errors?: readonly { readonly path: string; readonly message: string }[];
  readonly [fact: string]: unknown;
}

export interface Options {
  readonly token?: string;
  readonly key?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Sent unchanged. */
  readonly raw?: string | Uint8Array;
  /** The node may be behind or cut off, so it is not asked for the newest index. */
  readonly mayLag?: boolean;
}

const agent = new Agent({ keepAlive: true, maxSockets: 64 });
const ANSWER_MS = 15_000;

export class Http {
  readonly #port: number;
  readonly #token: string | undefined;
  readonly #coverage: Coverage | undefined;

  /** @param logBook records every exchange */
  constructor(port: number, token?: string, logBook?: Coverage) {
    this.#port = port;
    this.#token = token;
    this.#coverage = logBook;
  }

  as(token: string): Http {
    return new Http(this.#port, token, this.#coverage);
  }

  /** A node may refuse a linearizable read while it catches up or has no leader, so that read is repeated. */
  get<Body = never>(path: string, options?: Options): Promise<Answer<Body>> {
    const ask = () => this.send<Body>("GET", path, undefined, options);
    if (!path.includes("consistency=linearizable")) return ask();
    return waitFor(`port ${this.#port} answers ${path}`, async () => {
      const answer = await ask();
      if (answer.status === 503) throw new Error(answer.text);
      return answer;
    });
  }

  post<Body = never>(path: string, body?: unknown, options?: Options): Promise<Answer<Body>> {
    return this.send("POST", path, body, options);
  }

  put<Body = never>(path: string, body?: unknown, options?: Options): Promise<Answer<Body>> {
    return this.send("PUT", path, body, options);
  }

  /** The path goes out untouched, dots, slashes and percent signs included. */
  async send<Body = never>(
    method: string,
    path: string,
    body?: unknown,
    options: Options = {},
  ): Promise<Answer<Body>> {
    const token = options.token ?? this.#token;
    const payload = options.raw ?? (body === undefined ? undefined : JSON.stringify(body));
    const headers = {
      ...(payload !== undefined && { "content-type": "application/json" }),
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
      ...(options.key !== undefined && { "idempotency-key": options.key }),
      ...options.headers,
    };
    let answer!: Answer<unknown>;
    await testFetch(`http://127.0.0.1:${this.#port}${path}`, {
      method,
      headers: dropEmpty(headers),
      mayLag: options.mayLag ?? false,
      transport: async (_url, init) => {
        answer = await exchange(this.#port, method, path, payload, Object.fromEntries(init.headers));
        return responseOf(answer);
      },
    });
    this.#coverage?.exchange(method, path, headers, answer, payload);
    checkConventions(path, answer as Answer<Problem>);
    return answer as Answer<Body>;
  }
}

function exchange(
  port: number,
  method: string,
  path: string,
  payload: string | Uint8Array | undefined,
  headers: Readonly<Record<string, string>>,
): Promise<Answer<unknown>> {
  return new Promise((settle, fail) => {
    const length = payload === undefined ? {} : { "content-length": String(Buffer.byteLength(payload)) };
    const outgoing = request(
      { host: "127.0.0.1", port, method, path, agent, headers: { ...length, ...headers } },
      (incoming) => {
        const chunks: Buffer[] = [];
        incoming.on("data", (chunk: Buffer) => chunks.push(chunk));
        incoming.on("error", fail);
        incoming.on("end", () => {
          const text = Buffer.concat(chunks).toString("utf8");
          const isJson = /json/.test(incoming.headers["content-type"] ?? "");
          try {
            const body: unknown = isJson && text !== "" ? JSON.parse(text) : undefined;
            settle({ status: incoming.statusCode ?? 0, headers: incoming.headers, text, body });
          } catch (error) {
            fail(error);
          }
        });
      },
    );
    outgoing.setTimeout(ANSWER_MS, () => outgoing.destroy(new Error(`${method} ${path}: no answer`)));
    outgoing.on("error", fail);
    outgoing.end(payload);
  });
}

function responseOf({ status, headers, text }: Answer<unknown>): Response {
  const pairs = Object.entries(headers).map(([name, value]): [string, string] => [name, String(value)]);
  return new Response(text === "" ? null : text, { status, headers: pairs });
}

/** An empty value leaves a header out. */
function dropEmpty(headers: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(headers).filter(([, value]) => value !== ""));
}

function checkConventions(path: string, answer: Answer<Problem>): void {
  const what = `${path}: ${answer.status} ${answer.text.slice(0, 500)}`;
  // The gateway lost its node, so the request's outcome is unknown.
  if ((answer.status === 502 || answer.status === 504) && !/json/.test(answer.headers["content-type"] ?? ""))
    return;
  if (answer.status >= 400) {
    expect(answer.headers["content-type"], what).toMatch(/^application\/problem\+json(;|$)/);
    const { type, title, status, detail, code } = answer.body;
    expect({ type, title, detail, code }, what).toEqual({
      type: expect.any(String),
      title: expect.stringMatching(/./),
      detail: expect.any(String),
      code: expect.stringMatching(/^[a-z_]+$/),
    });
    expect(status, what).toBe(answer.status);
    for (const [fact, form] of Object.entries(problemFacts[code] ?? {})) {
      expect(form(answer.body[fact], fact), what).toEqual([]);
    }
    if (answer.status === 503 && code !== "outcome_unknown") {
      expect(answer.headers["retry-after"], what).toMatch(/^\d+$/);
    }
  }
  // Some bodies are so large that the entry point stops them: no node has seen those.
  if (answer.status === 413) return;
  if (/^\/api\/(?!auth\b)[a-z]/.test(path) && !path.includes("..") && !path.includes("%")) {
    expect(answer.headers["book-index"], `Book-Index of ${what}`).toMatch(/^\d+$/);
  }
}

/** The log index that the answer reflects. */
export function bookIndex(answer: Answer<unknown>): number {
  return Number(answer.headers["book-index"]);
}

/** The index of the entry that decided. */
export function commandIndex(answer: Answer<unknown>): number {
  expect(answer.headers["book-command-index"], answer.text.slice(0, 300)).toMatch(/^[1-9]\d*$/);
  const decided = Number(answer.headers["book-command-index"]);
  expect(bookIndex(answer)).toBeGreaterThanOrEqual(decided);
  return decided;
}

/** What a success means in the place of these refusals. */
const IF_ACCEPTED: Readonly<Record<string, ViolationKind>> = {
  unauthenticated: "wrongly granted access",
  account_disabled: "wrongly granted access",
  invalid_credentials: "wrongly granted access",
  wrong_password: "wrongly granted access",
  forbidden: "wrongly granted access",
  excluded: "wrongly granted access",
  idempotency_conflict: "lost or doubled write",
  already_settled: "lost or doubled write",
  reference_used: "lost or doubled write",
};

/** The answer refuses with this status and code. */
export function expectRefusal(answer: Answer<unknown>, status: number, code: string): Problem {
  const kind = IF_ACCEPTED[code];
  if (kind !== undefined && answer.status < 300)
    throw new SafetyViolation(
      kind,
      `expected ${code}, but got ${answer.status} ${answer.text.slice(0, 500)}`,
    );
  const problem = answer.body as Problem;
  expect({ status: answer.status, code: problem?.code }, answer.text.slice(0, 500)).toEqual({ status, code });
  return problem;
}

export function expectStatus(answer: Answer<unknown>, status: number): void {
  expect(answer.status, answer.text.slice(0, 500)).toBe(status);
}

/** The book has decided both requests, and must have done so by one entry. */
export function expectRepeat(again: Answer<unknown>, first: Answer<unknown>): void {
  const [repeated, original] = [again, first].map(commandIndex);
  assertNo("lost or doubled write", () => expect(repeated, "the entry that decided a repeat").toBe(original));
}
