// How one server calls another. Every call has a time limit, and fails with one kind of error.
import { fetchOverHttp1 } from "./http1.ts";
import { bypassProxy } from "./proxy.ts";
import { reasonOf } from "./reason-of.ts";

export class CallError extends Error {
  /** It is undefined if no usable answer came. The server may then have acted or not. */
  readonly status: number | undefined;

  constructor(message: string, options: ErrorOptions & { readonly status?: number } = {}) {
    super(message, options);
    this.status = options.status;
  }
}

interface Call extends Pick<RequestInit, "redirect"> {
  /** It covers the whole answer, and all servers that are tried. */
  readonly timeoutMs: number;
  /** It is posted as JSON. */
  readonly body?: object | undefined;
  readonly token?: string | undefined;
}

export class Caller {
  readonly #servers: readonly URL[];
  #preferred = 0;

  /** @param servers any of them can answer, so calls must be safe to repeat. Without any, a call goes to its own address. */
  constructor(servers: readonly URL[] = []) {
    this.#servers = servers;
  }

  /** @throws CallError unless the server answers with success, and in JSON */
  async json(
    url: URL | string,
    { timeoutMs, body, token, ...more }: Call,
  ): Promise<{ answer: unknown; headers: Headers }> {
    const response = await this.send(url, {
      ...more,
      headers: {
        ...(token && { authorization: `Bearer ${token}` }),
        ...(body && { "content-type": "application/json" }),
      },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(timeoutMs),
    });
    const { ok, status, headers } = response;
    const { origin } = new URL(response.url || url);
    const answer: unknown = await response.json().catch((cause: unknown) => {
      if (ok) throw new CallError(`${origin} gave no usable response: ${reasonOf(cause)}`, { cause });
    });
    if (ok) return { answer, headers };
    const detail = answer instanceof Object && "detail" in answer ? `: ${reasonOf(answer.detail)}` : "";
    throw new CallError(`${origin} answered ${status}${detail}`, { status });
  }

  /**
   * Asks the server that answered last, and the next one if that fails or is unavailable. A call that runs out of time
   * fails, and the one after it goes elsewhere. Status and body are left to whoever calls.
   *
   * @throws CallError if no server answers
   */
  readonly send = async (
    url: URL | string,
    init: RequestInit & { readonly signal: AbortSignal },
  ): Promise<Response> => {
    const own = new URL(url);
    const count = Math.max(1, this.#servers.length);
    for (let at = this.#preferred, left = count - 1; ; left -= 1) {
      const server = this.#servers[at];
      const { href, origin, host } = server === undefined ? own : new URL(own.pathname + own.search, server);
      at = (at + 1) % count;
      bypassProxy(host);
      try {
        const answer = await fetchOverHttp1(href, init);
        if (answer.status !== 503 || left === 0) return answer;
        await answer.body?.cancel();
        this.#preferred = at;
      } catch (cause) {
        this.#preferred = at;
        if (left === 0 || init.signal.aborted)
          throw new CallError(`${origin} gave no answer: ${reasonOf(cause)}`, { cause });
      }
    }
  };
}

/** It calls exactly the address that it is given. */
export const directCaller: Caller = new Caller();
