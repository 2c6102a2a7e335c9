// A session by name and password that renews itself. It is for programs, which store the refresh cookie themselves.
import { type Problem, networkProblem, NOT_UNDERSTOOD, readProblem } from "./problem.ts";
import type { SecondFactor, User } from "./types.ts";

export interface PasswordSessionPorts {
  fetch(path: string, init: RequestInit): Promise<Response>;
  now(): number;
}

interface TokenAnswer {
  readonly accessToken: string;
  readonly expiresIn: number;
}

interface LoginAnswer extends TokenAnswer {
  readonly user: User;
}

/** A token is renewed after this share of its life, so that it never expires during a request. */
const RENEW_AFTER_SHARE = 0.8;

/** The pause after `rate_limited`, if the server names none. */
const LIMITED_SECONDS = 60;

export class PasswordSession {
  readonly #ports: PasswordSessionPorts;
  #credentials: { readonly username: string; readonly password: string } | undefined;
  #token: { readonly text: string; readonly renewAt: number } | undefined;
  /** By name. Empty in a browser, which keeps them to itself. */
  readonly #cookies = new Map<string, string>();
  #user: User | undefined;
  #loginNotBefore = Number.NEGATIVE_INFINITY;
  #renewing: Promise<boolean> | undefined;

  constructor(ports: PasswordSessionPorts) {
    this.#ports = ports;
  }

  get user(): User | undefined {
    return this.#user;
  }

  /** @returns the problem, or null */
  register(username: string, password: string): Promise<Problem | null> {
    return this.#signIn("/api/auth/register", username, password);
  }

  /**
   * @param secondFactor for an account that has one; the problem `second_factor_required` says what a passkey has to sign
   * @returns the problem, or null
   */
  login(username: string, password: string, secondFactor?: SecondFactor): Promise<Problem | null> {
    return this.#signIn("/api/auth/login", username, password, secondFactor);
  }

  /** The access token, renewed when near its end; null for a guest. */
  async token(): Promise<string | null> {
    if (this.#token !== undefined && this.#ports.now() >= this.#token.renewAt) await this.#renewOnce();
    return this.#token?.text ?? null;
  }

  /** After a server refused a token: true if there is another one now. */
  async renew(refused: string): Promise<boolean> {
    if (this.#token !== undefined && this.#token.text !== refused) return true;
    return this.#renewOnce();
  }

  #renewOnce(): Promise<boolean> {
    this.#renewing ??= this.#renewOrLogIn().finally(() => {
      this.#renewing = undefined;
    });
    return this.#renewing;
  }

  /** Tries the refresh cookie first, then the password. */
  async #renewOrLogIn(): Promise<boolean> {
    if (this.#credentials === undefined) return false;
    if (this.#cookies.size > 0 && (await this.#renewByCookie())) return true;
    return this.#logInAgain();
  }

  /** Failed logins count against the owner and the address. So a refused password is dropped until `login` is called. */
  async #logInAgain(): Promise<boolean> {
    const credentials = this.#credentials;
    if (credentials === undefined || this.#ports.now() < this.#loginNotBefore) return false;
    const problem = await this.login(credentials.username, credentials.password);
    if (problem === null) return true;
    if (problem.code === "rate_limited") {
      this.#loginNotBefore = this.#ports.now() + (problem.retryAfter ?? LIMITED_SECONDS) * 1000;
    }
    const isRefused = problem.code !== NOT_UNDERSTOOD && (problem.status === 401 || problem.status === 403);
    if (isRefused && credentials === this.#credentials) {
      this.#credentials = undefined;
      this.#token = undefined;
      this.#user = undefined;
    }
    return false;
  }

  async #renewByCookie(): Promise<boolean> {
    try {
      const response = await this.#post("/api/auth/refresh");
      if (!response.ok) return false;
      this.#storeToken((await response.json()) as TokenAnswer);
      return true;
    } catch {
      return false;
    }
  }

  async #signIn(
    path: string,
    username: string,
    password: string,
    secondFactor?: SecondFactor,
  ): Promise<Problem | null> {
    try {
      const response = await this.#post(path, { username, password, ...(secondFactor && { secondFactor }) });
      if (!response.ok) return await readProblem(response);
      const answer = (await response.json()) as LoginAnswer;
      this.#user = answer.user;
      this.#credentials = { username, password };
      this.#storeToken(answer);
      return null;
    } catch (cause) {
      return networkProblem(cause);
    }
  }

  async #post(path: string, body?: object): Promise<Response> {
    const headers: Record<string, string> = {};
    if (this.#cookies.size > 0) {
      headers["cookie"] = [...this.#cookies].map(([name, value]) => `${name}=${value}`).join("; ");
    }
    if (body !== undefined) headers["content-type"] = "application/json";
    const content = body === undefined ? {} : { body: JSON.stringify(body) };
    const response = await this.#ports.fetch(path, { method: "POST", headers, ...content });
    // A browser keeps its cookies by itself, and Safari 16 lacks this method.
    for (const line of response.headers.getSetCookie?.() ?? []) {
      const [, name, value] = /^([^=]+)=([^;]*)/.exec(line) ?? [];
      if (name === undefined || value === undefined) continue;
      if (value === "") this.#cookies.delete(name);
      else this.#cookies.set(name, value);
    }
    return response;
  }

  #storeToken({ accessToken, expiresIn }: TokenAnswer): void {
    const life = expiresIn * 1000 * RENEW_AFTER_SHARE;
    this.#token = { text: accessToken, renewAt: this.#ports.now() + life };
  }
}
