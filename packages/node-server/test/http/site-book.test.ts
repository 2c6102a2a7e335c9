// @module-tag feature
// What a site's key and its users' tokens reach, and that no other book takes either.
import { SYSTEM } from "@quorumbook/betting-core";
import { SITE_USER_ROLE } from "@quorumbook/server-kit";
import { expect, it, onTestFinished } from "vitest";
import type { Route } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { SITE_USER_ROUTES } from "../../src/security/site-access.ts";
import {
  expectProblem,
  freshKey,
  type MemoryNodeOptions,
  startMemoryNode,
  type TestNode,
} from "../support/memory-node.ts";
import { SITE_KEY, siteOptions } from "../support/site-node.ts";
import { disabledMembersJob } from "../../src/features/club/disabled-members-job.ts";

const GUARDED = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes))
  .filter(([, { access }]) => access !== "anyone")
  .map(([name]) => name);
const QUESTION = { question: "Rain?", outcomes: ["Yes", "No"] };
const ADMIN = { as: "1800000000001", role: "admin" };
const reason = "A test";

async function open(options: MemoryNodeOptions = {}) {
  const node: TestNode = await startMemoryNode({
    ...siteOptions((user, role) => node.token(user, role)),
    ...options,
  });
  onTestFinished(() => node.close());
  const send = (token: string, request: string, body?: object) => {
    const [method = "", url = ""] = request.split(" ");
    return node.call(method, url, { body, key: freshKey(), headers: { authorization: `Bearer ${token}` } });
  };
  const byKey = async (request: string, body?: object) => {
    const answer = await send(SITE_KEY, request, body);
    expect(answer.status, `${request}: ${answer.text}`).toBeLessThan(300);
    return answer.body;
  };
  const move = (userId: string, kind: string, amount: number) =>
    byKey("POST /api/admin/payments", { userId, kind, amount, reference: freshKey() });
  const join = async (userId: string) => {
    await move(userId, "deposit", 1_000);
    return (await byKey("POST /api/site/tokens", { userId, name: `Fan ${userId.length}` }))[
      "accessToken"
    ] as string;
  };
  const bet = (token: string, outcome = "opt1", gameId = 1) =>
    send(token, "POST /api/bets", { gameId, outcome, stake: 100, odds: 2, accept: "any" });
  const settle = async (winner: string) => {
    await byKey("POST /api/games/1/close", {});
    await byKey("POST /api/games/1/settle", { winner });
  };
  /** Authorization comes before a body is read, so any other answer means that the caller may use the route. */
  const reachOf = async (token: string) => {
    const reached: string[] = [];
    for (const name of GUARDED) {
      const { body } = await send(
        token,
        name.replaceAll(/:\w+/g, "99"),
        name.startsWith("GET") ? undefined : { no: 1 },
      );
      if (body["code"] !== "forbidden") reached.push(name);
    }
    return reached.toSorted();
  };
  return { node, send, byKey, move, join, bet, settle, reachOf };
}

it("the key reaches no route for staff, rules, guards or the cluster, and a token only its own account", async () => {
  const { join, reachOf } = await open();
  expect(await reachOf(await join("ann"))).toEqual([...SITE_USER_ROUTES].toSorted());
  const runsGames = /\/(?:games|fixtures|facts|prices|model|feeds|stops|emergency-stop)\b/;
  expect((await reachOf(SITE_KEY)).filter((name) => !runsGames.test(name))).toEqual([
    "DELETE /api/site/users/:id",
    "GET /api/admin/audit",
    "GET /api/admin/book",
    "GET /api/admin/changes",
    "GET /api/admin/payments",
    "GET /api/admin/restore",
    "GET /api/admin/users/:id",
    "GET /api/admin/users/:id/bets",
    "GET /api/admin/users/:id/transactions",
    "GET /api/site/leaderboard",
    "GET /api/site/users",
    "GET /api/table",
    "POST /api/admin/payments",
    "POST /api/admin/payments/report",
    "POST /api/admin/users/:id/credit",
    "POST /api/admin/users/:id/reverse-credit",
    "POST /api/requests/:key/give-up",
    "POST /api/site/end-hold",
    "POST /api/site/tokens",
    "PUT /api/site/users/:id",
  ]);
});

it("another kind of book takes neither the key nor a token, not even to read a private book", async () => {
  const { node, send, reachOf } = await open({ rules: { payments: "cashier", membersOnly: true } });
  for (const token of [SITE_KEY, await node.token("ann", SITE_USER_ROLE)]) {
    expect(await reachOf(token)).toEqual([]);
    expectProblem(await send(token, "GET /api/games"), 403, "forbidden");
  }
  expectProblem(await node.post("/api/site/tokens", { userId: "ann" }, { as: "admin" }), 404, "not_found");
});

it("neither an admin nor a login gets a user's account, and no user gets that of staff", async () => {
  const { node, send, join } = await open();
  await join("4711");
  expectProblem(await node.post("/api/site/tokens", { userId: "4711" }, ADMIN), 403, "forbidden");
  expectProblem(await node.get("/api/balance", { as: "4711" }), 401, "unauthenticated");
  expectProblem(await node.get("/api/table", { as: "1800000000002" }), 403, "forbidden");
  expectProblem(await send(SITE_KEY, "POST /api/site/tokens", { userId: ADMIN.as }), 400, "invalid_request");
  expectProblem(
    await send(await node.token(ADMIN.as, SITE_USER_ROLE), "GET /api/balance"),
    401,
    "unauthenticated",
  );
});

it("a user sees neither the bets nor the id of another, and renewing a token logs nothing", async () => {
  const { node, send, byKey, join, bet, settle } = await open();
  const [ann, bob] = [await join("ann"), await join("secret-bob")];
  await byKey("POST /api/games", { ...QUESTION, competition: "Cup" });
  await bet(ann);
  await bet(bob, "opt2");
  for (const request of ["GET /api/bets/2", "GET /api/bets/2/receipt", "GET /api/bets/2/cash-out"])
    expectProblem(await send(ann, request), 404, "bet_not_found");
  expectProblem(
    await send(ann, "POST /api/bets/2/cash-out", { price: 1, accept: "any" }),
    404,
    "bet_not_found",
  );
  await settle("opt2");
  const board = await send(ann, "GET /api/site/leaderboard?competition=Cup");
  expect(board.body).toMatchObject({
    items: [{ name: "Fan 10" }, { name: "Fan 3", userId: "ann" }],
    own: { rank: 2 },
  });
  expect(board.text).not.toContain("secret-bob");
  expect(await byKey("GET /api/site/leaderboard")).toMatchObject({ items: [{ userId: "secret-bob" }, {}] });
  const { index } = node.node.services.machine.book;
  await byKey("POST /api/site/tokens", { userId: "ann", name: "Fan 3" });
  await byKey("POST /api/site/tokens", { userId: "ann" });
  expect(node.node.services.machine.book.index).toBe(index);
});

it("a block ends a token, and erasing waits until the account is empty", async () => {
  const { node, send, byKey, move, join } = await open();
  const ann = await join("ann");
  await byKey("PUT /api/site/users/ann", { blocked: true });
  expectProblem(await send(ann, "GET /api/balance"), 403, "user_blocked");
  expectProblem(await send(SITE_KEY, "POST /api/site/tokens", { userId: "ann" }), 403, "user_blocked");
  expectProblem(await send(SITE_KEY, "DELETE /api/site/users/ann"), 409, "account_not_empty");
  await join("twitch|1");
  const blocked = await node.get("/api/admin/customers?state=blocked", ADMIN);
  expect(blocked.body).toMatchObject({ items: [{ userId: "ann" }] });
  expect((await byKey("GET /api/site/users?ids=twitch%7C1,nobody,1800000000000"))["items"]).toEqual([
    { userId: "twitch|1", name: "Fan 8", blocked: false },
  ]);
  await move("ann", "withdrawal", 1_000);
  await byKey("DELETE /api/site/users/ann");
  expect((await byKey("GET /api/site/users"))["items"]).toEqual([
    { userId: "twitch|1", name: "Fan 8", blocked: false },
    { userId: "ann", name: null, blocked: true },
  ]);
});

it("the change feed names the debt that a correction leaves", async () => {
  const { byKey, move, join, bet, settle } = await open();
  await byKey("POST /api/games", { ...QUESTION, odds: [1.9, 1.9] });
  await bet(await join("ann"));
  await settle("opt1");
  await move("ann", "withdrawal", 1_090);
  await byKey("POST /api/games/1/resettle", { winner: "opt2", reason });
  const items = (await byKey("GET /api/admin/changes"))["items"] as { money?: { debt?: number } }[];
  expect(items.filter(({ money }) => money?.debt)).toMatchObject([
    { type: "betCorrected", money: { userId: "ann", balance: -190, debt: 190 } },
  ]);
});

it("the same ref gets the first question, and refuses another", async () => {
  const { send, byKey } = await open();
  const asked = { ...QUESTION, ref: "rain", competition: "Cup" };
  expect([await byKey("POST /api/games", asked), await byKey("POST /api/games", asked)]).toMatchObject([
    { id: 1, ref: "rain", competition: "Cup" },
    { id: 1 },
  ]);
  expectProblem(
    await send(SITE_KEY, "POST /api/games", { ...asked, question: "Snow?" }),
    400,
    "invalid_request",
  );
  expectProblem(
    await send(SITE_KEY, "POST /api/games", { ...QUESTION, odds: [2.1, 2.1] }),
    400,
    "invalid_request",
  );
  expect((await byKey("GET /api/games?ref=rain"))["items"]).toMatchObject([{ id: 1 }]);
});

it("a disabled customer leaves the leaderboard of a book with money too, and a site's block is left alone", async () => {
  const node = await startMemoryNode({ rules: { table: true }, listedUsers: { disabled: ["ann"] } });
  onTestFinished(() => node.close());
  await node.get("/api/balance", { as: "ann" });
  const site = await open();
  await site.byKey("PUT /api/site/users/ann", { blocked: true });
  for (const { services } of [node.node, site.node.node]) {
    await disabledMembersJob(services).run(new AbortController().signal);
    expect(services.machine.book.club.disabledMembers()).toEqual(["ann"]);
  }
});

it("after a restore, the key ends only that restore's hold, and resumes the suspended questions", async () => {
  const { node, send, byKey, join, bet } = await open();
  const ann = await join("ann");
  await byKey("POST /api/games", QUESTION);
  const { machine, bookId = "b".repeat(16) } = node.node.services;
  const name = {
    type: "nameBook",
    actor: SYSTEM,
    completeUntil: machine.book.at,
    dropped: [],
    droppedCount: 0,
  } as const;
  node.advance(600_000);
  for (const id of ["a".repeat(16), bookId]) await node.log.submit({ ...name, bookId: id });
  await node.catchUp();
  expect(await byKey("GET /api/games/1")).toMatchObject({ stopCause: "restore" });
  expect(await byKey("POST /api/games/1/resume", {})).toMatchObject({ status: "open" });
  expectProblem(await bet(ann), 409, "payouts_held");
  const { lacksFrom, lacksUntil } = (await byKey("GET /api/admin/restore"))["restore"] as Record<
    string,
    string
  >;
  expectProblem(
    await send(SITE_KEY, "POST /api/site/end-hold", { lacksUntil: lacksFrom }),
    400,
    "invalid_request",
  );
  // A user may have been blocked after a deposit that the backup lacks, and the hold must be able to end all the same.
  await byKey("PUT /api/site/users/bob", { blocked: true });
  for (const [kind, amount] of [
    ["withdrawal", 30],
    ["deposit", 50],
  ])
    await byKey("POST /api/admin/payments/report", {
      userId: "bob",
      kind,
      amount,
      reference: `lost-${kind}`,
      status: "done",
    });
  expect(await byKey("GET /api/admin/users/bob")).toMatchObject({ balance: 20 });
  await byKey("POST /api/site/end-hold", { lacksUntil });
  expect((await bet(ann)).status).toBe(201);
});

it("two ids gain nothing by moving the odds, neither before a void nor after it", async () => {
  const { byKey, send, join, bet } = await open();
  await byKey("POST /api/games", { ...QUESTION, odds: "moving" });
  const [first, second] = [await join("first"), await join("second")];
  await bet(first);
  for (let count = 0; count < 8; count++) await bet(second);
  expect((await send(first, "POST /api/bets/1/cash-out", { price: 1, accept: "any" })).status).toBeLessThan(
    300,
  );
  const balances = async () =>
    Promise.all(
      [first, second].map(async (token) => (await send(token, "GET /api/balance")).body["balance"]),
    );
  expect((await balances())[0]).toBe(1_000);
  await byKey("POST /api/games/1/void", {});
  expect(await balances()).toEqual([1_000, 1_000]);
});
