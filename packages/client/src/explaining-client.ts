// A server speaks of headers and of "this address". A programmer wants to know which call was wrong.
import { addressOf } from "./address-of.ts";
import { keyProblem } from "./check-arguments.ts";
import { type Answer, HttpClient, type HttpPorts, type RequestOptions } from "./http-client.ts";
import type { Problem } from "./problem.ts";
import { Refusal } from "./bookmaker/refusal.ts";

/** What becomes of an id that is missing, or that is an object. */
const NO_ID = /\/(?:undefined|null|NaN|(?:\[|%5B)object(?: |%20)\w+(?:\]|%5D))(?:[/?]|$)/;

/** Adds advice to the `detail` of a problem whose cause is in the caller's program. */
export class ExplainingClient extends HttpClient {
  readonly #url: string;
  readonly #isGuest: () => boolean;
  readonly #tokenFailure: () => unknown;

  /** @param tokenFailure what the option `token` threw at its last call */
  constructor(ports: HttpPorts, url: string, isGuest: () => boolean, tokenFailure: () => unknown) {
    super(ports);
    this.#url = url;
    this.#isGuest = isGuest;
    this.#tokenFailure = tokenFailure;
  }

  override async request<Value>(
    method: string,
    path: string,
    options?: RequestOptions,
  ): Promise<Answer<Value>> {
    const wrongKey = keyProblem(options ?? {});
    if (wrongKey !== undefined) return { ok: false, problem: wrongKey };
    const answer = await super.request<Value>(method, path, options);
    if (answer.ok) return answer;
    const { problem } = answer;
    const failure = problem.code === "unauthenticated" ? this.#tokenFailure() : undefined;
    // The book's refusal of a token is not its decision about this request, so it must have no log index.
    if (failure instanceof Refusal)
      return {
        ok: false,
        problem: { ...problem, code: failure.code, status: failure.problem.status, detail: failure.message },
      };
    const advice =
      failure instanceof Error
        ? `The option token has failed: ${failure.message}`
        : this.#adviceFor(problem, path);
    return advice === undefined
      ? answer
      : { ok: false, problem: { ...problem, detail: `${advice} ${problem.detail}` } };
  }

  #adviceFor({ code }: Problem, path: string): string | undefined {
    if (code === "unauthenticated" && this.#isGuest())
      return "Nobody is signed in: await client.login(username, password) first, or give the option key.";
    if (code !== "not_found") return undefined;
    if (NO_ID.test(path)) return `The path ${path} has no id: give the id itself, such as game.id.`;
    const { pathname } = addressOf(this.#url, path);
    return pathname.includes("/api/api/")
      ? `The request went to ${pathname}: take /api off the url, because the client adds it.`
      : undefined;
  }
}
