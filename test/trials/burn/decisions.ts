// Safety decisions that are taken shortly before a fire, and that no restore may undo.
import type { Entry } from "./entry.ts";
import { PASSWORD } from "./site.ts";

/** The last decision comes this long before the fire. The promise is one second, and the rest is for a busy machine. */
export const BEFORE_FIRE_MS = 2_000;
/** So many users are registered for the decisions of one fire. */
export const DECISIONS_USERS = 2;
const NEW_PASSWORD = "the password after the change";
const BREAK_MS = 200 * 86_400_000;

export class Decisions {
  readonly #names: { readonly leaver: string; readonly player: string };
  readonly #excludedUntil = new Date(Date.now() + BREAK_MS).toISOString();
  #key = { id: 0, key: "" };
  #leaverId = "";

  constructor(suffix: string) {
    this.#names = { leaver: `leaver-${suffix}`, player: `player-${suffix}` };
  }

  /** Creates the key and the users, so that the backup has something to bring back. */
  async prepare(entry: Entry, admin: string): Promise<void> {
    const body = { name: "Leaked", scope: "read", currentPassword: PASSWORD };
    this.#key = (await entry.accepted("/api/auth/keys", { token: admin, body })).body as never;
    await entry.signIn("register", this.#names.player, PASSWORD);
    const token = await entry.signIn("register", this.#names.leaver, PASSWORD);
    this.#leaverId = (await entry.accepted("/api/auth/me", { token })).body["id"] as string;
  }

  /** One user changes their password. Then they exclude themselves, while the key is ended and the other user erased. */
  async take(entry: Entry, admin: string): Promise<void> {
    const token = await entry.signIn("login", this.#names.player, PASSWORD);
    const limits = { deposit: {}, stake: {}, loss: {}, excludedUntil: this.#excludedUntil };
    const passwords = { currentPassword: PASSWORD, newPassword: NEW_PASSWORD };
    const leaver = `/api/auth/users/${this.#leaverId}`;
    await entry.accepted(leaver, { token: admin, method: "PATCH", body: { disabled: true } });
    await entry.accepted("/api/auth/password", { token, method: "PUT", body: passwords });
    const player = await entry.signIn("login", this.#names.player, NEW_PASSWORD);
    await Promise.all([
      entry.accepted("/api/limits", { token: player, method: "PUT", body: limits }),
      entry.accepted(leaver, { token: admin, method: "DELETE" }),
      entry.accepted(`/api/auth/keys/${this.#key.id}`, { token: admin, method: "DELETE" }),
    ]);
  }

  /** @returns a sentence for each decision that the restored system has forgotten */
  async undoneIn(entry: Entry, admin: string): Promise<string[]> {
    const withKey = await entry.decided("/api/admin/book", { token: this.#key.key });
    const { items } = (await entry.accepted(`/api/auth/users?ids=${this.#leaverId}`, { token: admin })).body;
    const name = (items as { username: string }[])[0]?.username;
    const login = await entry.decided("/api/auth/login", {
      body: { username: this.#names.player, password: NEW_PASSWORD },
    });
    const token = login.body["accessToken"] as string | undefined;
    const limits = token === undefined ? undefined : await entry.read("/api/limits", token);
    return [
      withKey.status !== 401 && `the ended key gets ${withKey.status}`,
      name !== `erased:${this.#leaverId}` && `the erased user has the name ${name}`,
      token === undefined && `the new password gets ${login.status}`,
      limits !== undefined && limits["excludedUntil"] !== this.#excludedUntil && "the self-exclusion is gone",
    ].filter((fault) => fault !== false);
  }
}
