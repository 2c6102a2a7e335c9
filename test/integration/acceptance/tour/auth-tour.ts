// Every route of auth-server, once: it has no leader.
import { expect } from "vitest";
import * as form from "../support/forms.ts";
import { expectRefusal, expectStatus, type Http } from "../support/http.ts";
import { newKey, PASSWORD, type Session, type World } from "../support/people.ts";
import { expectForm } from "../support/shape.ts";

export async function tourAuth(world: World, http: Http): Promise<void> {
  const credentials = { username: `ann-${newKey().slice(0, 8)}`, password: PASSWORD };
  const registered = await http.post<Session>("/api/auth/register", credentials);
  expectStatus(registered, 201);
  expectForm(registered.body, form.session);
  expectRefusal(await http.post("/api/auth/register", credentials), 409, "username_taken");
  const login = await http.post<Session>("/api/auth/login", credentials);
  expectStatus(login, 200);
  const wrong = { ...credentials, password: `${PASSWORD}!` };
  expectRefusal(await http.post("/api/auth/login", wrong), 401, "invalid_credentials");
  const token = login.body.accessToken;

  const me = await http.get<{ id: string }>("/api/auth/me", { token });
  expectStatus(me, 200);
  const cookie = (login.headers["set-cookie"] ?? []).map((line) => line.split(";", 1)[0]).join("; ");
  const refreshed = await http.post("/api/auth/refresh", undefined, { headers: { cookie } });
  expectStatus(refreshed, 200);
  const sessions = await http.get<{ items: { id: string; isThisOne: boolean }[] }>("/api/auth/sessions", {
    token,
  });
  expectStatus(sessions, 200);
  const other = sessions.body.items.find(({ isThisOne }) => !isThisOne);
  expectStatus(await http.send("DELETE", `/api/auth/sessions/${other?.id}`, undefined, { token }), 204);
  const keys = await http.get<{ keys: unknown[] }>("/api/auth/.well-known/jwks.json");
  expect(keys.body.keys.length).toBeGreaterThan(0);

  expectStatus(await http.get("/api/auth/second-factors", { token }), 200);
  const confirmed = { currentPassword: PASSWORD };
  const destination = { text: "Ann Example, account 12345678", ...confirmed };
  expectStatus(await http.send("PUT", "/api/auth/destination", destination, { token }), 200);
  expectStatus(await http.get("/api/auth/destination", { token }), 200);
  expectStatus(await http.post("/api/auth/passkeys/options", confirmed, { token }), 200);
  // A device is needed for more: auth-server's own tests have one.
  const passkey = {
    id: "AA",
    rawId: "AA",
    type: "public-key",
    response: { clientDataJSON: "AA", attestationObject: "AA" },
    clientExtensionResults: {},
  };
  expectRefusal(
    await http.post("/api/auth/passkeys", { name: "phone", passkey }, { token }),
    400,
    "invalid_request",
  );
  expectRefusal(await http.send("DELETE", "/api/auth/passkeys/1", undefined, { token }), 404, "not_found");
  expectRefusal(await http.post("/api/auth/recovery-codes", confirmed, { token }), 403, "forbidden");

  expectStatus(await http.get("/api/auth/me/ways-in", { token }), 200);
  expectStatus(await http.get("/api/auth/me/rights", { token }), 200);
  expectStatus(await http.get("/api/rights", { token }), 200);
  expectRefusal(await http.post("/api/auth/email/confirm", { token: "used" }), 400, "link_invalid");
  expectStatus(await http.put("/api/auth/email", { email: null, ...confirmed }, { token }), 204);

  const newPassword = `${PASSWORD}-2`;
  const no = await http.put("/api/auth/password", { currentPassword: "wrong-wrong", newPassword }, { token });
  expectRefusal(no, 403, "wrong_password");
  const yes = await http.put("/api/auth/password", { currentPassword: PASSWORD, newPassword }, { token });
  expectStatus(yes, 204);

  const admin = { token: world.admin.token };
  expectStatus(await http.get("/api/auth/users", admin), 200);
  expectStatus(await http.get(`/api/auth/audit?userId=${me.body.id}`, admin), 200);
  const created = await http.post<{ id: string; key: string }>(
    "/api/auth/keys",
    { name: "Reporting", scope: "read" },
    admin,
  );
  expectStatus(created, 201);
  expectStatus(await http.get("/api/auth/keys", admin), 200);
  expectStatus(await http.send("DELETE", `/api/auth/keys/${created.body.id}`, undefined, admin), 204);
  const path = `/api/auth/users/${me.body.id}`;
  expectStatus(await http.post(`${path}/notes`, { text: "Called about a late deposit." }, admin), 201);
  expectStatus(await http.get(`${path}/notes`, admin), 200);
  expectStatus(await http.get(`${path}/destination`, admin), 200);
  expectStatus(await http.get(`${path}/destination-at?at=${new Date().toISOString()}`, admin), 200);
  await tourDoors(http, admin, me.body.id, newPassword);
  expectStatus(await http.send("PATCH", path, { role: "bettor" }, admin), 200);
  expectStatus(await http.put(`${path}/reference`, { reference: `CRM ${me.body.id}` }, admin), 200);
  expectStatus(await http.get(`${path}/person`, admin), 200);
  expectStatus(await http.send("DELETE", `${path}/second-factors`, undefined, admin), 204);

  expectStatus(await http.post("/api/auth/logout", undefined, { token }), 204);
  const again = await http.post<Session>("/api/auth/login", { ...credentials, password: newPassword });
  expectStatus(again, 200);
  expectStatus(await http.post("/api/auth/logout-all", undefined, { token: again.body.accessToken }), 204);
  expectStatus(await http.send("PATCH", path, { disabled: true }, admin), 200);
  const blocked = await http.post("/api/auth/login", { ...credentials, password: newPassword });
  expectRefusal(blocked, 403, "account_disabled");
  expectStatus(await http.send("DELETE", path, undefined, admin), 204);
}

async function tourDoors(http: Http, admin: { token: string }, id: string, password: string): Promise<void> {
  const invited = await http.post<{ id: string }>("/api/auth/invitations", { uses: 1 }, admin);
  expectStatus(await http.get("/api/auth/invitations", admin), 200);
  expectStatus(await http.post("/api/auth/invitations/check", { invitation: "none is needed" }), 204);
  expectStatus(await http.send("DELETE", `/api/auth/invitations/${invited.body.id}`, undefined, admin), 204);
  expectStatus(await http.post("/api/auth/forgot", { email: "ann@example.org" }), 202);
  const { token } = (await http.post<{ token: string }>(`/api/auth/users/${id}/reset-link`, {}, admin)).body;
  expectStatus(await http.post("/api/auth/reset/check", { token }), 200);
  expectStatus(await http.post("/api/auth/reset", { token, password }), 204);
  expectRefusal(await http.post("/api/auth/reset", { token, password }), 400, "link_invalid");
  const pages = [{ slug: "about", title: "About us", text: "We have taken bets since 1974." }];
  expectStatus(await http.put("/api/auth/site", { showNames: true, pages }, admin), 200);
  expectStatus(await http.get("/api/auth/site/pages/about"), 200);
  expectStatus(await http.get("/api/auth/site"), 200);
  expectStatus(await http.put("/api/auth/me/name", { shownName: `Jürgen ${id}` }, admin), 200);
  expectStatus(await http.get("/api/auth/me/name", admin), 200);
  const nothing = { language: "en", topics: [] };
  expectStatus(await http.get("/api/auth/news", admin), 200);
  expectStatus(await http.put("/api/auth/news/mail", nothing, admin), 200);
  expectRefusal(await http.put("/api/auth/news/push", nothing, admin), 400, "invalid_request");
  expectStatus(await http.post("/api/auth/news/stop", { token: `${id}.ended` }), 204);
  expectStatus(await http.get("/api/auth/news/club", admin), 200);
  expectStatus(await http.put("/api/auth/news/chat", { url: null }, admin), 200);
  expectRefusal(await http.post("/api/auth/news/chat/test", {}, admin), 404, "not_found");
  expectStatus(await http.post("/api/auth/news/resume", {}, admin), 200);
  expectStatus(await http.get("/api/auth/competitions", admin), 200);
  expectStatus(await http.get("/api/auth/feed-accounts", admin), 200);
  expectStatus(await http.post("/api/auth/competitions", { stop: "openfootball:en.1" }, admin), 200);
  // Without its key, the service is not asked.
  expectStatus(await http.post("/api/auth/competitions/preview", { id: "football-data:PL" }, admin), 200);
  const teams = ["North", "South", "East"];
  const outline = { competition: "Cup", feed: null, teams, awaited: [], endsAt: "2027-05-01T15:00:00.000Z" };
  expectStatus(await http.put("/api/auth/competitions/outline", outline, admin), 204);
  expectStatus(await http.get(`/api/auth/names?ids=${id}`, admin), 200);
}
