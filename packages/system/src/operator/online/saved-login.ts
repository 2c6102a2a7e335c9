// The login that `quorumbook login` saves for one book, in a file that only its owner reads.
import { mkdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { unlessDiskFails } from "../../processes/log-file.ts";
import { addressOf, fetchOverHttp1 } from "@quorumbook/client";
import { configFolder, readDisposable, writeDisposableSync } from "@quorumbook/raft-store/platform";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";

const ANSWER_MS = 15_000;

interface Stored {
  readonly username: string;
  readonly cookie: string;
  readonly token: string;
  /** Milliseconds since 1970. */
  readonly renewAt: number;
}

/** Where this user's logins are, or undefined if there is no home folder. */
export function loginFolderFrom(env: Readonly<Record<string, string | undefined>>): string | undefined {
  const config = configFolder(env);
  return config && join(config, "quorumbook", "logins");
}

export class SavedLogin {
  readonly #url: URL;
  readonly #file: string;

  constructor(url: URL, folder: string) {
    this.#url = url;
    // Two books below different paths of one host must not get each other's token.
    const book = url.origin + url.pathname.replace(/\/+$/, "");
    this.#file = join(folder, `${encodeURIComponent(book)}.json`);
  }

  /** Undefined if nobody is logged in. */
  get username(): string | undefined {
    return this.#read()?.username;
  }

  /** Returns the user once the page has confirmed the secret's code. */
  async claim(secret: string): Promise<{ readonly username: string; readonly role: string } | undefined> {
    const response = await this.#post("terminal/claim", { secret });
    const answer = (await response
      .clone()
      .json()
      .catch(() => ({}))) as {
      user?: { username: string; role: string };
      detail?: string;
      awaitsConfirmation?: true;
    };
    if (answer.user !== undefined) await this.#keep(answer.user.username, response);
    else if (response.status < 500 && answer.awaitsConfirmation !== true) {
      throw new CommandError(
        `${this.#url.origin} takes no login from a terminal: ${answer.detail ?? `status ${response.status}`}`,
      );
    }
    return answer.user;
  }

  /** Two commands may renew at once: the server gives both the same cookie. */
  async token(): Promise<string> {
    const stored = this.#read();
    if (stored !== undefined && Date.now() < stored.renewAt) return stored.token;
    const response = stored && (await this.#post("refresh", {}, stored.cookie));
    if (stored === undefined || response === undefined || response.status === 401) {
      rmSync(this.#file, { force: true });
      throw new CommandError(`your session has ended. Run: ${typedCommand("login")}`);
    }
    if (!response.ok)
      throw new CommandError(`the session cannot be renewed: status ${response.status}. Try again`);
    return await this.#keep(stored.username, response);
  }

  /** Ends the session at the server first, so that a failure can be repeated. */
  async end(): Promise<void> {
    const stored = this.#read();
    const response = stored && (await this.#post("logout", {}, stored.cookie));
    if (response?.ok === false)
      throw new CommandError(`the session cannot be revoked: status ${response.status}. Try again`);
    rmSync(this.#file, { force: true });
  }

  async #keep(username: string, response: Response): Promise<string> {
    const { accessToken: token, expiresIn } = (await response.json()) as {
      accessToken: string;
      expiresIn: number;
    };
    const cookie = response.headers
      .getSetCookie()
      .map((line) => line.split(";", 1)[0])
      .join("; ");
    mkdirSync(dirname(this.#file), { recursive: true, mode: 0o700 });
    // The token is renewed after half its life, because a command may run for minutes.
    const stored: Stored = { username, cookie, token, renewAt: Date.now() + expiresIn * 500 };
    writeDisposableSync(this.#file, JSON.stringify(stored));
    return token;
  }

  #read(): Stored | undefined {
    return unlessDiskFails(() => readDisposable<Stored>(this.#file));
  }

  async #post(path: string, body: object, cookie = ""): Promise<Response> {
    try {
      return await fetchOverHttp1(addressOf(this.#url, `/api/auth/${path}`), {
        method: "POST",
        headers: { "content-type": "application/json", "user-agent": "quorumbook", cookie },
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(ANSWER_MS),
      });
    } catch (cause) {
      throw new CommandError(
        `${this.#url.origin} does not respond. Start the system, or name it with --url`,
        undefined,
        { cause },
      );
    }
  }
}
