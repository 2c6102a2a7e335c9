import { HttpClient, type PasswordSession, type Problem, QuorumbookClient } from "@quorumbook/client";
import type { AdminCredentials } from "@quorumbook/system";
import { testFetch } from "@quorumbook/test-support";

/** How often a login or registration is tried again while the service is away. */
const TRIES = 40;
const TRY_EVERY_MS = 500;
/** Longer than the entry point's own time-out, so that its answer is seen. */
const CALL_TIMEOUT_MS = 10_000;

/** A signed-in user. It renews its token, because a trial can last longer than one. */
export class Session {
  readonly username: string;
  readonly client: QuorumbookClient;
  readonly #password: string;

  constructor(entry: string, username: string, password: string) {
    this.username = username;
    this.#password = password;
    this.client = new QuorumbookClient({ url: entry, timeoutMs: CALL_TIMEOUT_MS });
  }

  /** Signs in to an existing account. */
  static async logIn(entry: string, { username, password }: AdminCredentials): Promise<Session> {
    const session = new Session(entry, username, password);
    await session.#enter("login");
    return session;
  }

  register(): Promise<void> {
    return this.#enter("register");
  }

  /** A client for one node, with this user's token unless they come as a guest. */
  at(origin: string, as: "user" | "guest" = "user"): HttpClient {
    const session: PasswordSession = this.client.session;
    return new HttpClient({
      // The caller chooses the index, because some trials judge what a node shows without one.
      fetch: (path, init) =>
        testFetch(origin + path, { signal: AbortSignal.timeout(CALL_TIMEOUT_MS), ...init, mayLag: true }),
      token: async () => (as === "guest" ? null : await session.token()),
      renew: (refused) => session.renew(refused),
      wait: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
      random: Math.random,
    });
  }

  async #enter(how: "register" | "login"): Promise<void> {
    let lastError: Problem | null = null;
    for (let tried = 0; tried < TRIES; tried += 1) {
      lastError = await this.client[how](this.username, this.#password);
      if (lastError === null) return;
      // A registration whose answer was lost has made the account.
      if (lastError.code === "username_taken" && tried > 0) return this.#enter("login");
      if (/^invalid_|^username_taken$/.test(lastError.code)) break;
      await new Promise((resolve) => setTimeout(resolve, TRY_EVERY_MS));
    }
    throw new Error(`${how} ${this.username}: ${lastError?.code} ${lastError?.detail}`);
  }
}
