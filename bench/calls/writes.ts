// Calls every route that writes, in an order in which the book accepts each. The bodies begin as the reference's examples.
import { hash, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { terminalCode } from "@quorumbook/auth-server";
import { customer } from "../big-day/day.ts";
import { PASSWORD } from "../lib/started-book.ts";
import { DAY_MS } from "../years/desk.ts";
import type { BuiltBook, Match } from "./books.ts";
import type { Json, Session } from "./routes.ts";
import { type Caller, usernameOf } from "./served-book.ts";

/** One pass through the writes. Each has a customer and matches of its own. */
interface Pass {
  readonly number: number;
  readonly call: Session["call"];
  readonly id: string;
  readonly as: Caller;
  readonly top: Match;
  readonly other: Match;
}

const ANY_ODDS = { odds: 1.01, accept: "any" };
const LOGO = readFileSync(join(projectRoot, "packages/web/public/icon-192.png"), "base64");
const FINAL = { state: "final", score: [1, 0] };

function inDays(days: number): string {
  return new Date(Date.now() + days * DAY_MS).toISOString();
}

function pickOf({ gameIds }: Match): object {
  return { gameId: gameIds[0], outcome: "opt1" };
}

/** What most reads have to catch up with: a bet, and the result of a match. @param number each call takes another match */
export async function betAndResult(
  session: Session,
  { played, coming }: BuiltBook,
  number: number,
): Promise<void> {
  await session.call("POST /api/bets", { body: { ...pickOf(coming[0]!), ...ANY_ODDS } });
  await session.call("POST /api/fixtures/{id}/facts", { id: played[number]!.fixtureId });
}

export async function writeAll(
  session: Session,
  { kind, coming, played }: BuiltBook,
  number: number,
): Promise<void> {
  const who = 10 + number;
  const pass: Pass = {
    number,
    call: session.call.bind(session),
    id: customer(who),
    as: await session.logIn(usernameOf(who)),
    top: coming[0]!,
    other: coming[1 + number]!,
  };
  const due = played.at(-1 - number)!;
  if (kind === "club") return await playInClub(pass, due);
  for (const write of [bet, pay, lookAfterCustomer, runGames, runMatch, runHouse]) await write(pass);
  await settle(pass, due);
  await winAndWithdraw(pass, session);
  await keepAccount(pass, session);
}

/** These change so much that they come last. */
export async function writeLast(session: Session, { kind, coming }: BuiltBook): Promise<void> {
  const call = session.call.bind(session);
  await call("POST /api/cluster/snapshot");
  if (kind === "club") {
    // One request voids only a part of the open bets.
    const body = { season: 2, voidOpen: true, clearPicks: true };
    for (let tries = 0; tries < 5; tries++) if (await call("POST /api/admin/seasons", { body })) break;
    return;
  }
  const { fixtureId, gameIds } = coming[0]!;
  await call("POST /api/games/{id}/void-bets", { id: gameIds[0]!, body: { from: inDays(-1 / 24) } });
  await call("POST /api/fixtures/{id}/void-bets", { id: fixtureId, body: { from: inDays(-1 / 24) } });
  await call("POST /api/admin/archive/forget");
  await call("POST /api/admin/emergency-stop");
  session.samples.add("the markets show the emergency stop", "write", await session.served.calm());
  for (const list of ["stops", "emergency-stop"])
    await call(`GET /api/admin/${list}`, {}, `GET /api/admin/${list}?during the emergency stop`);
  await call("POST /api/admin/emergency-stop/end", { body: { seenIndex: Number.MAX_SAFE_INTEGER } });
  session.samples.add("the markets open after the emergency stop", "write", await session.served.calm());
}

async function bet({ call, id, as, top, other }: Pass): Promise<void> {
  const picks = [pickOf(top), pickOf(other)];
  const legs = picks.map((pick) => ({ picks: [pick] }));
  await call("POST /api/caps", { as, body: { picks } });
  await call("POST /api/requests/{key}/give-up", { id: `lost-by-${id}`, as });
  await call("POST /api/admin/users/{id}/caps", { id, body: { picks } });
  await call("POST /api/multiples/preview", { as, body: { legs } });
  await call("POST /api/admin/users/{id}/multiples/preview", { id, body: { legs } });
  const slips = {
    bets: { ...pickOf(top), ...ANY_ODDS },
    multiples: { legs: legs.map((leg) => ({ ...leg, odds: ANY_ODDS.odds })), accept: "any" },
  };
  for (const [list, body] of Object.entries(slips)) {
    const place = async (): Promise<number> => {
      const placed = await call(`POST /api/${list}`, { as, body });
      return (placed?.bet ?? placed?.multiple)?.id;
    };
    const sold = await place();
    await call(`GET /api/${list}/{id}/cash-out`, { id: sold, as });
    await call(`POST /api/${list}/{id}/cash-out`, { id: sold, as, body: { price: 1, accept: "better" } });
    await call(`POST /api/admin/${list}/{id}/void-sale`, { id: sold });
    await call(`POST /api/admin/${list}/{id}/void`, { id: await place() });
  }
}

async function pay({ call, id: userId, as, number }: Pass): Promise<void> {
  const request = async (list: string): Promise<Json> => (await call(`POST /api/${list}`, { as }))?.payment;
  const reference = (name: string) => ({ reference: `${name}-${number}` });
  const confirm = "POST /api/admin/payments/{id}/confirm";
  const deposit = (await request("deposits"))?.id;
  await call(confirm, { id: deposit, body: reference("in") });
  const row = { ...reference("row"), sameTransfer: true };
  await call(confirm, { id: deposit, body: row }, `${confirm}?sameTransfer`);
  await call("POST /api/admin/payments/{id}/fail", { id: (await request("deposits"))?.id });
  await call("POST /api/payments/{id}/cancel", { id: (await request("deposits"))?.id, as });
  await call("PUT /api/auth/destination", {
    as,
    body: { text: `Account ${userId}`, currentPassword: PASSWORD },
  });
  const { id } = (await request("withdrawals")) ?? {};
  for (const action of ["claim", "release"]) await call(`POST /api/admin/payments/{id}/${action}`, { id });
  const late = { userId, kind: "deposit", amount: 500, ...reference("late") };
  const { payment } = (await call("POST /api/admin/payments", { body: late })) ?? {};
  await call("POST /api/admin/payments/report", {
    body: { ...late, lastingId: undefined, status: "failed" },
  });
  await call("POST /api/admin/payments/{id}/decide-failure", {
    id: payment?.id,
    body: { takeBack: true, reason: "Returned" },
  });
  await call("POST /api/admin/payments", { body: { userId, ...reference("back") } });
  await call("POST /api/admin/payments/reconcile", {
    body: { statement: `reference,type,amount\nin-${number},deposit,10.00\n` },
  });
}

async function lookAfterCustomer({ call, id, as, number }: Pass): Promise<void> {
  await call("PUT /api/limits", { as, body: { deposit: { day: 100_000 } } });
  await call("POST /api/limits/confirm", { as });
  await call("PUT /api/admin/users/{id}/terms", { id, body: { verified: true } });
  await call("POST /api/admin/users/{id}/credit", { id });
  const [credit] = (await call("GET /api/admin/users/{id}/transactions", { id }))?.items ?? [];
  await call("POST /api/admin/users/{id}/reverse-credit", { id, body: { creditId: credit?.creditId } });
  await call("POST /api/admin/users/{id}/link", { id, body: { otherId: customer(20 + number) } });
  await call("POST /api/admin/users/{id}/unlink", { id });
  await call("PUT /api/admin/winners/{id}/terms", { id });
  const until = inDays(1);
  await call("POST /api/admin/users/{id}/break", { id, body: { until } });
  await call("POST /api/admin/users/{id}/lift-break", { id, body: { until } });
  await call("POST /api/admin/users/{id}/write-off", { id });
  await call("POST /api/admin/gains/approve", { body: { userIds: [id] } });
}

async function runGames({ call }: Pass): Promise<void> {
  const open = async (body: object): Promise<number> =>
    (await call("POST /api/games", { body: { depth: undefined, ...body } }))?.id;
  const id = await open({ outcomes: ["North", "South", "East"], odds: [2, 3, 4], closesAt: inDays(1) });
  await call("PUT /api/games/{id}/prices", { id, body: { ifPriceVersion: undefined } });
  await call("PUT /api/prices", { body: { prices: [{ gameId: id, odds: [2.2, 3, 4] }] } });
  await call("PUT /api/games/{id}/limit", { id });
  await call("POST /api/games/{id}/reschedule", { id, body: { closesAt: inDays(2) } });
  for (const action of ["description", "suspend", "resume", "withdraw"])
    await call(`POST /api/games/{id}/${action}`, { id });
  for (const action of ["close", "settle/preview", "settle", "resettle/preview", "resettle"])
    await call(`POST /api/games/{id}/${action}`, { id });
  await call("POST /api/games/{id}/void", { id: await open({}) });
  const seeds = [randomBytes(32), randomBytes(32)];
  const draw = { commitments: seeds.map((seed) => hash("sha256", seed)), revealBy: inDays(1 / 24) };
  const shared = await open({ category: "virtual", draw });
  await call("POST /api/games/{id}/close", { id: shared });
  for (const seed of seeds)
    await call("POST /api/games/{id}/reveal", { id: shared, body: { seed: seed.toString("hex") } });
  await call("GET /api/games/{id}/draw", { id: shared });
}

async function runMatch({ call, top, number }: Pass): Promise<void> {
  const [home, away] = [`Harbour ${number}`, `Docks ${number}`];
  const markets = [{ type: "1x2", pricing: { odds: [2, 3, 4] } }];
  const match = {
    ref: `cup-${number}`,
    competition: "Cup",
    participants: [home, away],
    startsAt: inDays(1),
    inPlay: true,
    markets,
  };
  const race = {
    ref: `race-${number}`,
    competition: "Races",
    sport: "racing",
    name: "The race",
    participants: ["One", "Two", "Three"],
    startsAt: inDays(1),
    markets: [{ type: "outright", line: 1, pricing: { odds: [2, 3, 4] } }],
  };
  const put = async (fixture: object): Promise<Json> =>
    (await call("POST /api/fixtures", { body: { fixtures: [fixture] } }))?.items[0] ?? {};
  await call("POST /api/fixtures/{id}/withdraw", { id: (await put(race)).fixtureId });
  for (const action of ["suspend", "resume"])
    await call(`POST /api/fixtures/{id}/${action}`, { id: top.fixtureId });
  const { fixtureId: id, gameIds } = await put(match);
  await call("PATCH /api/fixtures/{id}", { id });
  const move = { id, body: { competition: "League 1" } };
  await call("PATCH /api/fixtures/{id}", move, "PATCH /api/fixtures/{id}?competition");
  for (const part of ["limit", "model"]) await call(`PUT /api/fixtures/{id}/${part}`, { id });
  await call("DELETE /api/games/{id}/prices", { id: gameIds?.[0] });
  for (const part of ["control", "live"]) await call(`PUT /api/fixtures/{id}/${part}`, { id });
  await call("POST /api/admin/fixtures/{id}/pass-late-bets", { id, body: { until: inDays(0) } });
  await call("POST /api/fixtures/{id}/start", { id, body: { startsAt: inDays(-0.001) } });
  await call("POST /api/admin/model");
  await call("PUT /api/ratings", { body: { ratings: [{ name: home, points: 1_650 }] } });
  const team = (
    await call("GET /api/teams", { query: `q=${encodeURIComponent(home)}` }, "GET /api/teams?q=NAME")
  )?.items[0]?.id;
  await call("PATCH /api/teams/{id}", { id: team, body: { shortName: `Port ${number}` } });
  for (const action of ["join", "part"])
    await call(`POST /api/teams/{id}/${action}`, { id: team, body: { name: `Quay ${number}` } });
  await call("PUT /api/competitions", { body: { name: `Shield ${number}`, sameAs: 1 } });
}

async function runHouse({ call }: Pass): Promise<void> {
  for (const route of ["bankroll", "multiples/fund", "approvals/preview"])
    await call(`POST /api/admin/${route}`);
  for (const route of ["rules", "guards"]) await call(`PUT /api/admin/${route}`);
  for (const method of ["PUT", "DELETE"]) await call(`${method} /api/feeds/{name}`, { id: "scores:bench" });
  await call("POST /api/admin/proposals/decline");
  await call("POST /api/admin/inbox/decline-all", { query: "dryRun=true", body: { feed: "scores:bench" } });
  await call("POST /api/admin/payout-hold/lift");
  await call("POST /api/cluster/clock", { body: { now: inDays(0) } });
  await call("POST /api/cluster/leader");
  await call("POST /api/cluster/version");
  await call("POST /api/cluster/learners", { body: { nodeId: "spare" } });
  await call("DELETE /api/cluster/members/{id}", { id: "spare" });
}

async function settle({ call }: Pass, { fixtureId }: Match): Promise<void> {
  await call("POST /api/fixtures/{id}/facts/preview", { id: fixtureId });
  for (const route of ["POST /api/facts/preview", "POST /api/facts"])
    await call(route, { body: { results: [{ fixtureId, facts: FINAL }] } });
}

/** A withdrawal of so much profit waits for a review. */
async function winAndWithdraw({ call, number }: Pass, session: Session): Promise<void> {
  const as = await session.logIn(usernameOf(30 + number));
  const { id } = (await call("POST /api/games", { body: { depth: undefined, odds: [1.9, 1.9] } })) ?? {};
  await call("POST /api/bets", { as, body: { gameId: id, stake: 50_000, ...ANY_ODDS } });
  for (const action of ["close", "settle"]) await call(`POST /api/games/{id}/${action}`, { id });
  const { balance } = (await call("GET /api/balance", { as })) ?? {};
  const paymentId = (await call("POST /api/withdrawals", { as, body: { amount: balance } }))?.payment.id;
  const review = await call("GET /api/admin/reviews/{id}", { id: paymentId });
  await call("POST /api/admin/reviews/approve", {
    body: { reviews: [{ paymentId, profit: review?.profit }] },
  });
}

async function playInClub(pass: Pass, due: Match): Promise<void> {
  const { call, id, as, top, number } = pass;
  await call("POST /api/fixtures/{id}/pick", { id: top.fixtureId, as, body: { score: [2, number] } });
  await call("POST /api/fixtures/{id}/joker", { id: top.fixtureId, as, body: { joker: true } });
  const move = { id: pass.other.fixtureId, body: { competition: "Cup" } };
  await call("PATCH /api/fixtures/{id}", move, "PATCH /api/fixtures/{id}?competition");
  await call("POST /api/allowance", { as });
  const drawn = await call("POST /api/games", { body: { category: "virtual" } });
  await call("POST /api/games/{id}/draw", { id: drawn?.id });
  await call("POST /api/admin/points/adjustments", {
    body: { members: [{ userId: id, points: 2 }], reason: "A late entry" },
  });
  await call("PUT /api/fixtures/{id}/proposal", { id: due.fixtureId, as, body: { facts: FINAL } });
  await settle(pass, due);
  await call("PUT /api/auth/competitions/outline");
  await call("POST /api/auth/competitions");
  await call("PUT /api/auth/news/chat");
  await call("POST /api/auth/news/resume");
}

async function keepAccount({ call, id, number }: Pass, session: Session): Promise<void> {
  const account = { username: `newcomer-${number}`, password: PASSWORD };
  const confirmed = { currentPassword: PASSWORD };
  const newcomer = (await call("POST /api/auth/register", { as: {}, body: account }))?.user.id;
  await call("POST /api/auth/login", { as: {}, body: account });
  let as = await session.logIn(account.username);
  await call("PUT /api/auth/me/name", { as, body: { shownName: `Newcomer ${number}` } });
  await call("PUT /api/auth/email", { as, body: confirmed });
  await call("PUT /api/auth/news/mail", { as });
  await call("POST /api/auth/passkeys/options", { as, body: confirmed });
  const secret = randomBytes(32).toString("base64url");
  await call("POST /api/auth/terminal/confirm", { as, body: { code: terminalCode(secret), ...confirmed } });
  await call("POST /api/auth/terminal/claim", { as: {}, body: { secret } });
  await call("POST /api/auth/refresh", { as });
  const sessions = await call("GET /api/auth/sessions", { as });
  await call("DELETE /api/auth/sessions/{id}", {
    as,
    id: sessions?.items.find((one: Json) => !one.isThisOne).id,
  });
  await call("PUT /api/auth/password", { as, body: { ...confirmed, newPassword: `${PASSWORD}!` } });
  const { token } = (await call("POST /api/auth/users/{id}/reset-link", { id: newcomer })) ?? {};
  await call("POST /api/auth/reset/check", { as: {}, body: { token } });
  await call("POST /api/auth/reset", { as: {}, body: { token, password: PASSWORD } });
  for (const route of ["logout", "logout-all"]) {
    as = await session.logIn(account.username);
    await call(`POST /api/auth/${route}`, { as });
  }
  await call("POST /api/auth/users/{id}/notes", { id });
  await call("PUT /api/auth/users/{id}/reference", { id, body: { reference: `CRM ${id}` } });
  await call("DELETE /api/auth/users/{id}/second-factors", { id: newcomer });
  await call("PATCH /api/auth/users/{id}", { id: newcomer, body: { disabled: true } });
  await call("DELETE /api/auth/users/{id}", { id: newcomer });
  await call("DELETE /api/auth/keys/{id}", {
    id: (await call("POST /api/auth/keys", { as: session.admin }))?.id,
    as: session.admin,
  });
  const invitation = await call("POST /api/auth/invitations");
  await call("POST /api/auth/invitations/check", { as: {}, body: { invitation: invitation?.code } });
  await call("DELETE /api/auth/invitations/{id}", { id: invitation?.id });
  await call("POST /api/auth/forgot", { as: {} });
  await call("PUT /api/auth/site", { body: { logo: LOGO } });
  await call("GET /api/auth/site/logo");
  await call("GET /api/auth/names", { query: `ids=${id}` });
  await call("GET /api/auth/site/pages/{slug}", { id: "about" });
}
