// @module-tag feature
import { hash } from "node:crypto";
import { expect, it, onTestFinished, vi } from "vitest";
import { INBOX_ROUTES, type WaitingRequest } from "../../src/features/inbox/contract.ts";
import { lifeOf } from "../../src/features/approvals/watched.ts";
import { GUARDED_LIST } from "../../src/features/guarded-list.ts";
import { HOUR, MatchDay, RESULT } from "../support/match-day.ts";
import { type Call, conforms, expectProblem, startMemoryNode } from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const BANKROLL = ["/api/admin/bankroll", { amount: 500, reason: "More room" }] as const;
const reason = "A wrong price";
const FINAL = { facts: { state: "final", score: [1, 0] } };
const [ANN, BOB, TINA] = [{ as: "admin" }, { as: "bob", role: "admin" }, { as: "tina", role: "trader" }];
const tokenOf = (scope: string) => `qbk_${scope.padEnd(43, "k")}`;
const keyOf = (scope: string) => ({ headers: { authorization: `Bearer ${tokenOf(scope)}` } });

async function start() {
  const node = await startMemoryNode({
    secondPerson: ["settle", "void", "bankroll"],
    rules: { payments: "cashier" },
    keys: ["results", "feed", "read"].map((scope, id) => ({
      keyHash: hash("sha256", tokenOf(scope)),
      id: id + 1,
      name: scope,
      scope,
      userId: "admin",
      role: "admin",
      expiresAt: 9e12,
    })),
  });
  onTestFinished(() => node.close());
  for (const who of [ANN, BOB]) await node.get("/api/balance", who);
  const inbox = async (who: Call = BOB) => {
    const { body } = await node.get("/api/admin/inbox", who);
    conforms(INBOX_ROUTES["GET /api/admin/inbox"].answer, body);
    return body;
  };
  const first = async (who: Call = BOB) => (await inbox(who)).approvals[0] as WaitingRequest;
  const press = ({ method, path, body, approval }: WaitingRequest, who: Call = BOB) =>
    node.call(method, path, { ...who, body, headers: { "book-approval": String(approval) } });
  const house = () => node.node.services.machine.book.totals().house;
  return { node, day: new MatchDay(node), inbox, first, press, house };
}

it("repeats make one entry, which waits for a day, takes one press, and acts once", async () => {
  const { node, day, inbox, first, press, house } = await start();
  const before = house();
  const asked = [await node.post(...BANKROLL, ANN), await node.post(...BANKROLL, ANN)];
  await day.pass(24 * HOUR - 1);
  const entry = await first();
  expect(asked.map(({ body }) => body["inboxId"])).toEqual([entry.id, entry.id]);
  for (const who of [ANN, keyOf("read")]) expect(await first(who)).not.toHaveProperty("approval");
  expectProblem(await press(entry, ANN), 403, "forbidden");
  expect((await press(entry)).status).toBeLessThan(300);
  expectProblem(await press(entry), 409, "already_done");
  expect([house() - before, (await inbox()).approvals]).toEqual([500, []]);
});

it("an author can tell an approved request from a declined one", async () => {
  const { node, day, first, press } = await start();
  const ask = async () => Number((await node.post(...BANKROLL, ANN)).body["inboxId"]);
  const fateOf = async (id: number) => (await node.get(`/api/admin/inbox?fateOf=${id}`, ANN)).body["fate"];
  const declined = await ask();
  expect(await fateOf(declined)).toBe("waiting");
  await node.call("DELETE", `/api/admin/inbox/${declined}`, BOB);
  const approved = await ask();
  await press(await first());
  await day.pass(HOUR / 4 - 1);
  expect([await fateOf(declined), await fateOf(approved)]).toEqual(["gone", "done"]);
  await day.pass(1);
  expect(await fateOf(approved)).toBe("gone");
});

it("only admins and its author learn whether a request waits or was approved", async () => {
  const { node, day, first, press } = await start();
  const { path: match } = await day.open({ markets: [RESULT] });
  await day.kickOff(match);
  const id = (await node.post(`${match}/facts`, FINAL, TINA)).body["inboxId"];
  const path = `/api/admin/inbox?fateOf=${String(id)}`;
  const fates = async () =>
    await Promise.all(
      [TINA, BOB, { as: "tom", role: "trader" }].map(async (who) => (await node.get(path, who)).body["fate"]),
    );
  expect(await fates()).toEqual(["waiting", "waiting", "foreign"]);
  await press(await first());
  expect(await fates()).toEqual(["done", "done", "foreign"]);
  expectProblem(await node.get(path, { as: "carl" }), 403, "forbidden");
});

it("an approval by its header closes the entry, and a withdrawal ends the header's approval", async () => {
  const { node, inbox, first, press } = await start();
  const ask = async () => String((await node.post(...BANKROLL, ANN)).body["approval"]);
  const approval = await ask();
  const entry = await first();
  const withdraw = (who: Call) => node.call("DELETE", `/api/admin/inbox/${entry.id}`, who);
  expectProblem(await withdraw(TINA), 403, "forbidden");
  expect((await withdraw(ANN)).body).toEqual({ changed: true });
  for (const each of [entry, { ...entry, approval }])
    expect((await press(each)).body["detail"]).toContain("withdrawn");
  expect((await press({ ...entry, approval: await ask() })).status).toBeLessThan(300);
  expect((await inbox()).approvals).toEqual([]);
});

it("an admin cannot change the effect of another's request, and then approve it alone", async () => {
  const { node, day, first, press } = await start();
  const { path, result } = await day.open({ inPlay: true, delayMs: 0 });
  await day.kickOff(path, 2 * HOUR);
  await day.bet("bobs-friend", result);
  await node.post(`${path}/facts`, FINAL, ANN);
  expectProblem(await day.bet("bobs-friend", result), 409, "betting_closed");
  await day.admin("PUT", `${path}/live`, {
    phase: "secondHalf",
    minute: 50,
    score: [1, 0],
    halfTime: [1, 0],
  });
  expectProblem(await press(await first()), 409, "preview_stale");
  const refused = await first();
  expect([refused.state, refused.refusal !== undefined, refused.approval]).toEqual([
    "refused",
    true,
    undefined,
  ]);
  await node.post(`${path}/facts`, FINAL, BOB);
  expect(await first()).not.toHaveProperty("approval");
  expect((await press(await first(ANN), ANN)).body).toMatchObject({ paid: 1_950 });
});

it("what a key asks for needs two people, and a feed's request is no entry", async () => {
  const { node, day, inbox, first } = await start();
  const { path } = await day.open();
  await day.pass(2 * HOUR);
  expectProblem(await node.post(`${path}/facts`, FINAL, keyOf("feed")), 403, "second_person_required");
  expect((await inbox()).approvals).toEqual([]);
  await node.post(`${path}/facts`, FINAL, keyOf("results"));
  const entry = await first();
  expect([entry.byKey?.name, entry.approval]).toEqual(["results", undefined]);
});

it("a request about prices lasts 15 minutes, and ends with a goal", async () => {
  const { node, day, inbox, first, press } = await start();
  const { path, result } = await day.open({ inPlay: true });
  const ask = () => day.admin("PUT", `/api/games/${result}/prices`, { odds: [9, 9, 9] });
  await ask();
  await day.pass(15 * 60_000);
  expect((await inbox()).approvals).toEqual([]);
  await ask();
  const entry = await first();
  await node.call("PUT", `${path}/live`, { ...BOB, body: { phase: "firstHalf", minute: 1, score: [1, 0] } });
  expect((await press(entry)).body["detail"]).toContain("its match has changed");
  expect((await first()).state).toBe("outdated");
});

it("an entry whose outcome is unknown stays, and its next press does not act twice", async () => {
  const { node, first, press, house } = await start();
  const before = house();
  await node.post(...BANKROLL, ANN);
  const entry = await first();
  node.log.failNext({ code: "outcome_unknown", applied: true });
  expectProblem(await press(entry), 503, "outcome_unknown");
  expect((await press(await first())).status).toBeLessThan(300);
  expect(house() - before).toBe(500);
});

it("each role sees the work that it may do, once, and its own requests", async () => {
  const { node, day, inbox } = await start();
  const { path, fixtureId, result } = await day.open({ inPlay: true, delayMs: 0, markets: [RESULT] });
  await day.kickOff(path);
  await day.bet("cy", result);
  await day.admin("PUT", `${path}/live`, { phase: "firstHalf", minute: 1, score: [1, 0] });
  await node.post("/api/deposits", { amount: 500 }, { as: "cy" });
  await day.admin("PUT", "/api/feeds/one", {
    waiting: [{ ref: "other", name: "A – B", reason: "it went to extra time" }],
    proposals: [{ kind: "result", fixtureId, reason: "Two admins", since: day.time(), ...FINAL }],
  });
  const counts = async (who: Call) =>
    Object.values(await inbox(who)).map((items) => (items as unknown[]).length);
  await node.post(...BANKROLL, ANN);
  // The order is approvals, payments, proposals, matches and late bets.
  expect(await counts(BOB)).toEqual([1, 1, 1, 1, 1]);
  expect(await counts(TINA)).toEqual([0, 0, 1, 1, 0]);
  await node.post("/api/facts", { results: [{ fixtureId, ...FINAL }] }, TINA);
  await node.post("/api/admin/payments/1/confirm", { reference: "one" }, ANN);
  await day.admin("POST", `/api/admin/fixtures/${fixtureId}/pass-late-bets`, { until: day.time(1) });
  expect([await counts(BOB), await counts(TINA)]).toEqual([
    [3, 0, 0, 1, 0],
    [1, 0, 0, 1, 0],
  ]);
  const barrier = vi.spyOn(node.node.services.gateway, "barrier");
  for (const who of [TINA, BOB]) {
    const [entry] = (await inbox(who)).approvals;
    expect((await node.call("DELETE", `/api/admin/inbox/${entry?.id}`, who)).body).toEqual({ changed: true });
  }
  // Only a node that has caught up can tell whether the request is the trader's own.
  expect(barrier).toHaveBeenCalledOnce();
});

/** Bob's friend has two singles and two doubles on a match that starts in an hour, and has sold one of each. */
async function startWithBets() {
  const started = await start();
  const { node, day, first, press } = started;
  const one = await day.open({ inPlay: true, delayMs: 0 });
  const two = await day.open({ participants: ["Ayr", "Bath"], startsAt: day.time(48 * HOUR) });
  const race = await day.open({
    name: "The Derby",
    participants: ["Ace", "Bolt", "Comet"],
    markets: [{ type: "outright", pricing: { odds: [2.8, 2.8, 2.8] } }],
  });
  await node.post("/api/admin/multiples/fund", { amount: 100_000, reason }, ANN);
  await press(await first());
  const friend = { as: "bobs-friend" };
  const legs = [one, two].map(({ result }) => ({ picks: [{ gameId: result, outcome: "opt1" }], odds: 1.1 }));
  for (let count = 0; count < 2; count++) {
    await day.bet(friend.as, one.result);
    await node.post("/api/multiples", { stake: 500, accept: "any", legs }, friend);
  }
  for (const kind of ["bets", "multiples"]) {
    const sold = await node.post(`/api/${kind}/2/cash-out`, { price: 1, accept: "any" }, friend);
    expect(sold.status, sold.text).toBe(200);
  }
  const postponed = { facts: { state: "postponed" } };
  const requests = {
    "void of a game": ["POST", `/api/games/${one.result}/void`, { reason }],
    "void of a bet": ["POST", "/api/admin/bets/1/void", { reason }],
    "void of a multiple": ["POST", "/api/admin/multiples/1/void", { reason }],
    "void of a span": ["POST", `${one.path}/void-bets`, { reason, from: day.time(-HOUR) }],
    "void of a single's sale": ["POST", "/api/admin/bets/2/void-sale", { reason }],
    "void of a multiple's sale": ["POST", "/api/admin/multiples/2/void-sale", { reason }],
    "withdrawal of an outcome": ["POST", `/api/games/${race.result}/withdraw`, { reason, outcome: "opt1" }],
    "withdrawal of a runner": ["POST", `${race.path}/withdraw`, { reason, participant: 1 }],
    abandonment: ["POST", `${one.path}/facts`, { facts: { state: "abandoned" } }],
    postponement: ["POST", `${one.path}/facts`, postponed],
    "postponement in a list": [
      "POST",
      "/api/facts",
      { results: [{ fixtureId: one.fixtureId, ...postponed }] },
    ],
    "change of names": ["PATCH", one.path, { reason, participants: ["Leeds", "York"] }],
    push: ["POST", `/api/games/${one.result}/settle`, { push: true }],
  } as const;
  const ask = async (what: keyof typeof requests) => {
    const [method, path, body] = requests[what];
    expectProblem(await day.admin(method, path, body), 403, "second_person_required");
    return await first();
  };
  return { ...started, one, ask };
}

const VOIDS = [
  "void of a game",
  "void of a bet",
  "void of a multiple",
  "void of a span",
  "void of a single's sale",
  "void of a multiple's sale",
] as const;
const minutesOf = ({ askedAt, expiresAt }: WaitingRequest) =>
  Math.round((Date.parse(expiresAt) - Date.parse(askedAt)) / 60_000);

it.for([
  ...VOIDS,
  "withdrawal of an outcome",
  "withdrawal of a runner",
  "abandonment",
  "postponement",
  "postponement in a list",
  "change of names",
  "push",
] as const)("no admin can watch a match without live scores before they approve the %s", async (what) => {
  withoutChecks();
  const { day, ask, press } = await startWithBets();
  const early = await ask(what);
  await day.pass(HOUR + 1_000);
  expect((await press(early)).body["detail"]).toContain("expired");
  const late = await ask(what);
  await day.pass(HOUR / 4);
  expect((await press(late)).body["detail"]).toContain("expired");
  expect([early, late].map(minutesOf)).toEqual([60, 15]);
});

it.for(VOIDS)("a goal ends the %s, and both admins can then agree on it again", async (what) => {
  const { node, day, one, ask, first, press } = await startWithBets();
  await day.pass(HOUR);
  const entry = await ask(what);
  await day.admin("PUT", `${one.path}/live`, { phase: "firstHalf", minute: 1, score: [0, 1] });
  expect((await press(entry)).body["detail"]).toContain("its match has changed");
  await node.post(entry.path, entry.body, BOB);
  expect((await press(await first(ANN), ANN)).status).toBe(200);
});

it("a result waits for a day, and so does the void of a bet whose match is decided", async () => {
  const { node, day, one, ask, first, press } = await startWithBets();
  await day.pass(3 * HOUR);
  await node.post(`${one.path}/facts`, FINAL, ANN);
  await day.pass(23 * HOUR);
  expect((await press(await first())).status).toBe(200);
  expect(minutesOf(await ask("void of a bet"))).toBe(24 * 60);
});

it("odds that allow a sure win need the second admin, and the deepest moving odds do not", async () => {
  const { node, first, press } = await start();
  const open = (more: object) =>
    node.post("/api/games", { question: "Who?", outcomes: ["A", "B", "C"], ...more }, ANN);
  expect((await open({ odds: "moving", depth: "crowd" })).status).toBe(201);
  expect((await open({ odds: [3, 3, 3] })).status).toBe(201);
  expect((await open({ odds: [3, 3, 3.1] })).body).toMatchObject({ code: "second_person_required" });
  expect((await press(await first())).body).toMatchObject({ warnings: ["arbitrage"] });
});

it("the void of a game that names no time lasts 15 minutes", async () => {
  const { node, first } = await start();
  const game = { question: "Who wins?", category: "real", outcomes: ["Red", "Blue"] };
  const opened = await node.post("/api/games", game, ANN);
  expect(opened.status, opened.text).toBe(201);
  await node.post(`/api/games/${Number(opened.body["id"])}/void`, { reason }, ANN);
  expect(minutesOf(await first())).toBe(15);
});

it("a route that does not say how long it waits ends with the match in its path, or after 15 minutes", async () => {
  const { book } = (await start()).node.node.services.machine;
  const nothing = { fixtureIds: [], gameIds: [] };
  expect([
    lifeOf("POST /api/fixtures/:id/new", {}, { params: { id: 7 } }, book),
    lifeOf("POST /api/admin/new", {}, {}, book),
    lifeOf(
      "POST /api/admin/seasons",
      GUARDED_LIST.get("POST /api/admin/seasons")!,
      { body: { voidOpen: true } },
      book,
    ),
  ]).toEqual([
    { watched: { ...nothing, fixtureIds: [7] }, forADay: true },
    { watched: nothing },
    { watched: nothing },
  ]);
});

it("a result waits only until its match begins if one of its grades returns the stakes", async () => {
  const { book } = (await start()).node.node.services.machine;
  const lifeWith = (...grades: string[]) =>
    lifeOf(
      "POST /api/games/:id/settle",
      GUARDED_LIST.get("POST /api/games/:id/settle")!,
      { params: { id: 7 }, body: { grades } },
      book,
    );
  expect(lifeWith("won", "lost")).toEqual({});
  expect(lifeWith("won", "void")).toEqual({ watched: { fixtureIds: [], gameIds: [7] }, forADay: true });
});

it("a cashier cannot approve, and once they have lost their role their request ends and hides no payment", async () => {
  const { node, day, inbox, first, press } = await start();
  const carl = { as: "carl", role: "cashier" };
  await node.post("/api/deposits", { amount: 500 }, { as: "cy" });
  await node.post("/api/admin/payments/1/confirm", { reference: "one" }, carl);
  const entry = await first();
  for (const who of [carl, { as: "cora", role: "cashier" }])
    expectProblem(await press(entry, who), 403, "forbidden");
  await day.pass(HOUR);
  node.revoked = [{ userId: "carl", notBefore: Math.floor(Date.parse(day.time()) / 1_000) }];
  // A node asks for revocations once it listens.
  await node.port();
  await expect.poll(async () => (await first()).state).toBe("outdated");
  expect([(await first()).approval, (await inbox()).payments]).toMatchObject([undefined, [{ id: 1 }]]);
  expect((await press(entry)).body["detail"]).toContain("the logins of its author");
});
