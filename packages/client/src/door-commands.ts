// The requests about the site and the ways into it: invitations, reset links, mail and the OpenID provider.
import type { Answer, HttpClient } from "./http-client.ts";
import { query } from "./query.ts";
import type { Page, RouteAnswer } from "./types.ts";

/** How the owner presents the site, and how people get in. To change the `logo`, send a data URL of a PNG or WebP. */
export type Site = RouteAnswer<"GET /api/auth/site">;
export type Invitation = RouteAnswer<"GET /api/auth/invitations">["items"][number];
export type WaysIn = RouteAnswer<"GET /api/auth/me/ways-in">;

/** A `url` in an answer is a path, unless auth-server has `QUORUMBOOK_ORIGIN`. */
export class DoorCommands {
  readonly #http: HttpClient;

  constructor(http: HttpClient) {
    this.#http = http;
  }

  site(): Promise<Answer<Site>> {
    return this.#http.get("/api/auth/site");
  }
  /** Fields that are left out stay as they are. */
  changeSite(change: Partial<Site>): Promise<Answer<Site>> {
    return this.#http.request("PUT", "/api/auth/site", { body: change });
  }
  /** The names of up to 200 users, while the site has `showNames`. Only staff get the `username` behind another's `shownName`. */
  names(
    ids: readonly string[],
  ): Promise<Answer<{ items: readonly { id: string; username?: string; shownName?: string }[] }>> {
    return this.#http.get(`/api/auth/names?ids=${ids.join(",")}`);
  }
  shownName(): Promise<Answer<{ shownName: string | null }>> {
    return this.#http.get("/api/auth/me/name");
  }
  /** Null removes the name. One that looks like another user's is refused with `name_taken`. */
  setShownName(shownName: string | null): Promise<Answer<{ shownName: string | null }>> {
    return this.#http.request("PUT", "/api/auth/me/name", { body: { shownName } });
  }

  invitations(cursor: string | null = null): Promise<Answer<Page<Invitation>>> {
    return this.#http.get(`/api/auth/invitations${query({ cursor })}`);
  }
  /** Code and link are shown only in this answer. */
  invite(limits: {
    uses: number;
    expiresAt?: string;
  }): Promise<Answer<Invitation & { code: string; url: string }>> {
    return this.#http.post("/api/auth/invitations", { body: limits });
  }
  /** Refuses with `invitation_required` if registration would. It takes none of the invitation's uses. */
  checkInvitation(invitation: string): Promise<Answer<undefined>> {
    return this.#http.post("/api/auth/invitations/check", { body: { invitation } });
  }
  endInvitation(id: string): Promise<Answer<undefined>> {
    return this.#http.request("DELETE", `/api/auth/invitations/${encodeURIComponent(id)}`);
  }

  resetLink(userId: string): Promise<Answer<{ url: string; token: string; expiresAt: string }>> {
    return this.#http.post(`/api/auth/users/${encodeURIComponent(userId)}/reset-link`);
  }
  forgot(email: string): Promise<Answer<object>> {
    return this.#http.post("/api/auth/forgot", { body: { email } });
  }
  /** Whose reset link this is. It stays valid. */
  checkReset(token: string): Promise<Answer<{ username: string }>> {
    return this.#http.post("/api/auth/reset/check", { body: { token } });
  }
  reset(token: string, password: string): Promise<Answer<undefined>> {
    return this.#http.post("/api/auth/reset", { body: { token, password } });
  }

  /** Lets the terminal that shows this code act as the user for a day. */
  confirmTerminal(code: string, currentPassword: string): Promise<Answer<undefined>> {
    return this.#http.post("/api/auth/terminal/confirm", { body: { code, currentPassword } });
  }

  waysIn(): Promise<Answer<WaysIn>> {
    return this.#http.get("/api/auth/me/ways-in");
  }
  /** Mails a link that confirms the address. Null removes the address at once. */
  setEmail(email: string | null, currentPassword: string, language?: string): Promise<Answer<unknown>> {
    return this.#http.request("PUT", "/api/auth/email", {
      body: { email, currentPassword, ...(language && { language }) },
    });
  }
  /**
   * @param token from the link in the mail
   * @param language of all further mails about the account, such as `de`
   */
  confirmEmail(token: string, language?: string): Promise<Answer<undefined>> {
    return this.#http.post("/api/auth/email/confirm", { body: { token, ...(language && { language }) } });
  }
  /** Answers where a browser signs in at the OpenID provider. */
  startElsewhere(invitation?: string): Promise<Answer<{ url: string }>> {
    return this.#http.post("/api/auth/oidc/start", { body: { invitation } });
  }
  link(currentPassword: string): Promise<Answer<{ url: string }>> {
    return this.#http.post("/api/auth/oidc/link", { body: { currentPassword } });
  }
  unlink(currentPassword: string): Promise<Answer<undefined>> {
    return this.#http.post("/api/auth/oidc/unlink", { body: { currentPassword } });
  }
}
