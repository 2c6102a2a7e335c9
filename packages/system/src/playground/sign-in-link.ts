// The link that saves the first admin from copying their password. Its key stands for that password in one ordinary
// login, so a changed password, a second factor or a disabled account ends the link too. Both stay in this process's memory.
import { hash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { refuse, send } from "../demo/page-requests.ts";
import { httpJson } from "../lib/http-json.ts";
import type { AdminCredentials } from "../supervisor/create-admin.ts";

const LASTS_MS = 10 * 60_000;

export class SignInLink {
  readonly #entry: string;
  #open:
    | { readonly digest: Buffer; readonly admin: AdminCredentials; readonly expiresAt: number }
    | undefined;

  /** @param entry the gateway's address on this machine */
  constructor(entry: string) {
    this.#entry = entry;
  }

  /** @param page what the link opens. @returns the link. Its key is in the fragment, which a browser leaves out of its requests */
  issue(admin: AdminCredentials, page = `${this.#entry}/`): string {
    const key = randomBytes(16).toString("hex");
    // The date covers a laptop's sleep, and the timer covers a clock that is set back.
    this.#open = { digest: digestOf(key), admin, expiresAt: Date.now() + LASTS_MS };
    setTimeout(() => (this.#open = undefined), LASTS_MS).unref();
    return `${page}#sign-in=${key}`;
  }

  /** Takes the key as a bearer token, and responds like a login. The caller checks where it comes from, and the book's rules. */
  async signIn({ headers }: IncomingMessage, response: ServerResponse): Promise<void> {
    const admin = this.#redeem(headers.authorization?.replace(/^Bearer /, "") ?? "");
    const login =
      admin &&
      (await httpJson(`${this.#entry}/api/auth/login`, {
        method: "POST",
        // The session's cookies and the name of its device depend on these.
        headers: {
          host: headers.host ?? "",
          cookie: headers.cookie ?? "",
          "user-agent": headers["user-agent"] ?? "",
        },
        body: { username: admin.username, password: admin.password },
      }));
    if (login?.status !== 200)
      return refuse(
        response,
        403,
        "forbidden",
        "This link no longer works. Sign in with the admin's password.",
      );
    response.setHeader("set-cookie", login.headers["set-cookie"] ?? []);
    send(response, 200, login.json);
  }

  #redeem(key: string): AdminCredentials | undefined {
    const open = this.#open;
    if (open === undefined || !timingSafeEqual(digestOf(key), open.digest)) return undefined;
    this.#open = undefined;
    return Date.now() < open.expiresAt ? open.admin : undefined;
  }
}

function digestOf(key: string): Buffer {
  return hash("sha256", key, "buffer");
}
