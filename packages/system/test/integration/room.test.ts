// `start --room` through its routes, with the rate limits on.
import { writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { movingPricing, reserveOfDepth } from "@quorumbook/betting-core/internal";
import { testFetch } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, it } from "vitest";

const ROOM = ["start", "--room", "--host", "127.0.0.1"];

it("admits 200 guests of one address, and takes thirty bets at one signal", async () => {
  const system = await newSystem({ settings: { QUORUMBOOK_NODES: "1", QUORUMBOOK_RATE_LIMIT: "1" } });
  system.forbidWarnings();
  // These settings are another book's.
  writeFileSync(join(system.folder, "quorumbook.env"), "DATABASE_URL=wrong\nQUORUMBOOK_SOCKETS=wrong\n");
  const call = async (token: string | null, route: string, body?: object) => {
    const [method = "", path = ""] = route.split(" ");
    const headers = {
      "idempotency-key": crypto.randomUUID(),
      ...(body && { "content-type": "application/json" }),
      ...(token && { authorization: `Bearer ${token}` }),
    };
    const response = await testFetch(system.origin + path, {
      method,
      headers,
      ...(body && { body: JSON.stringify(body) }),
    });
    return { ...JSON.parse(await response.text()), status: response.status };
  };
  const printed = (name: string) => new RegExp(`#${name}=(\\S+)`).exec(system.program.output)?.[1];
  await system.launch(ROOM).ready();
  const [key, invitation] = [printed("host"), printed("invitation")];
  const host = (await call(null, "POST /api/auth/room/host", { key })).accessToken;
  const enter = (shownName: string, code = invitation) =>
    call(null, "POST /api/auth/room/join", { invitation: code, shownName });

  const guests = [];
  for (let first = 0; first < 200; first += 20)
    guests.push(...(await Promise.all(Array.from({ length: 20 }, (_, at) => enter(`Zoë ${first + at}`)))));
  expect(guests.filter(({ status }) => status !== 201)).toEqual([]);
  expect(await enter("zoe 7")).toMatchObject({ code: "name_taken" });
  expect(await enter("  ")).toMatchObject({ code: "invalid_request" });
  expect(await call(host, "GET /api/auth/room/code")).toMatchObject({ code: invitation, placesLeft: 300 });

  const attempt = { invitation, shownName: "Twice", retryKey: crypto.randomUUID() };
  const retry = () => call(null, "POST /api/auth/room/join", attempt);
  const attempts = [...(await Promise.all([retry(), retry()])), await retry()];
  expect(new Set(attempts.map(({ user }) => user.id)).size).toBe(1);
  expect(await call(host, "GET /api/auth/room/code")).toMatchObject({ placesLeft: 299 });
  await call(host, `PATCH /api/auth/users/${attempts[0].user.id}`, { disabled: true });
  expect(await retry()).toMatchObject({ code: "name_taken" });
  expect(await enter("twice")).toMatchObject({ status: 201 });
  expect(await enter("Twice")).toMatchObject({ code: "name_taken" });
  expect((await call(host, "GET /api/auth/users?q=ZOË+199")).items).toMatchObject([{ shownName: "Zoë 199" }]);

  const post = (way: string, body: object, cookie = "") =>
    testFetch(`${system.origin}/api/auth/room/${way}`, {
      method: "POST",
      headers: { "content-type": "application/json", cookie },
      body: JSON.stringify(body),
    });
  const joined = await post("join", { invitation, shownName: "Back" });
  const device = joined.headers
    .getSetCookie()
    .find((cookie) => cookie.includes("_device="))
    ?.split(";")[0];
  const { user: back } = JSON.parse(await joined.text());
  const returning = async (username: string, cookie?: string) =>
    (await post("return", { username }, cookie)).status;
  await call(host, `PATCH /api/auth/users/${back.id}`, { disabled: true });
  expect(await returning(back.username, device)).toBe(401);
  await call(host, `PATCH /api/auth/users/${back.id}`, { disabled: false });
  expect([await returning(back.username), await returning(guests[0].user.username, device)]).toEqual([
    401, 401,
  ]);
  expect(await returning(back.username, device)).toBe(200);
  await call(host, `PATCH /api/auth/users/${back.id}`, { disabled: true });

  const last = guests[199].accessToken;
  expect((await call(last, "POST /api/deposits", { amount: 100 })).code).toBe("payments_off");
  expect((await call(last, "POST /api/demo/playground/kill-leader", {})).status).toBe(403);
  for (const payments of ["cashier", "self"])
    expect((await call(host, "PUT /api/admin/rules", { payments, reason: "a test" })).code).toBe(
      "invalid_request",
    );

  for (const answers of [2, 12, 32]) {
    const outcomes = Array.from({ length: answers }, (_, at) => `Answer ${at}`);
    const pricing = movingPricing(reserveOfDepth("room", answers));
    const { id: gameId } = await call(host, "POST /api/games", {
      question: "Who?",
      category: "real",
      outcomes,
      pricing,
    });
    const [odds] = (await call(host, `GET /api/games/${gameId}/odds?stake=1000`)).odds;
    const order = { gameId, stake: 1_000, odds, accept: "any" };
    // The worst order: all of the majority come first.
    const bets = await Promise.all(
      guests
        .slice(0, 30)
        .map(({ accessToken }, at) =>
          call(accessToken, "POST /api/bets", { ...order, outcome: at < 20 ? "opt1" : "opt2" }),
        ),
    );
    expect(bets.filter(({ status }) => status !== 201)).toEqual([]);
  }

  // The first bet on the favourite is now worth more than its stake.
  const { items } = await call(host, "GET /api/admin/games/2/bets");
  const first = items.findLast(({ outcome }: { outcome: string }) => outcome === "opt1");
  const owner = guests.find(({ user }) => user.id === first.userId).accessToken;
  expect((await call(owner, `POST /api/bets/${first.id}/cash-out`, { price: 1, accept: "any" })).code).toBe(
    "no_cash_out",
  );
  expect((await call(last, "PUT /api/auth/me/name", { shownName: null })).code).toBe("invalid_request");
  const hidden = { username: "demo.me", password: "a fine long password", invitation };
  expect((await call(null, "POST /api/auth/register", hidden)).code).toBe("username_taken");

  const refill = async () => (await call(last, "POST /api/room/refill", {})).balance;
  const allIn = { gameId: 1, stake: 10_000, odds: 2, accept: "any" };
  expect(await refill()).toBe(10_000);
  await call(last, "POST /api/bets", { ...allIn, outcome: "opt1" });
  await call(host, "POST /api/bets", { ...allIn, outcome: "opt2" });
  expect(await refill()).toBe(0);
  await call(host, "POST /api/games/1/close", {});
  await call(host, "POST /api/games/1/settle", { winner: "opt2" });
  expect(await Promise.all([refill(), refill(), refill()])).toEqual([1_000, 1_000, 1_000]);
  const board = await call(last, "GET /api/room?gameId=1");
  expect(board).toMatchObject({
    newestGameId: 3,
    guests: [],
    ranked: 31,
    own: { rank: 31, result: -10_000 },
  });
  expect(board.winners).toHaveLength(10);
  expect(board.winners).toEqual(expect.arrayContaining(board.leaderboard));
  await call(host, "POST /api/games/1/resettle", { winner: "opt1", reason: "a wrong press" });
  expect((await call(last, "GET /api/room?gameId=1")).winners[0]).toMatchObject({ name: "Zoë 199" });

  expect(board).not.toHaveProperty("ranking");
  // The host's own bet does not count.
  expect(await call(host, "GET /api/room?gameId=1")).toMatchObject({
    backers: [21, 10],
    ranking: { length: 31 },
  });

  // On an easy question, thirty guests stake all that they have.
  for (const [answers, majority, from] of [
    [4, 27, 30],
    [2, 30, 60],
  ] as const) {
    const outcomes = ["A", "B", "C", "D"].slice(0, answers);
    const pricing = movingPricing(reserveOfDepth("room", answers));
    const { id: gameId } = await call(host, "POST /api/games", {
      question: "Easy?",
      category: "real",
      outcomes,
      pricing,
    });
    const bets = await Promise.all(
      guests
        .slice(from, from + 30)
        .map(({ accessToken }, at) =>
          call(accessToken, "POST /api/bets", { ...allIn, gameId, outcome: at < majority ? "opt1" : "opt2" }),
        ),
    );
    expect(bets.filter(({ status }) => status !== 201)).toEqual([]);
  }

  const guesses = [];
  for (let count = 0; count < 12; count++)
    guesses.push(
      (await call(null, "POST /api/auth/login", { username: "host", password: "a wrong password" })).status,
    );
  expect(guesses).toContain(429);

  const { code } = await call(host, "PUT /api/auth/room/code", { open: true });
  expect(await enter("Late")).toMatchObject({ code: "invitation_required" });
  expect(await enter("Late", code.toLowerCase())).toMatchObject({ status: 201 });
  await call(host, "PUT /api/auth/room/code", { open: false });
  await system.stop();
  await system.launch(ROOM).ready();
  expect(printed("invitation")).toBeUndefined();
  expect(await enter("Later", code)).toMatchObject({ code: "invitation_required" });
  expect(await call(null, "POST /api/auth/room/host", { key })).toMatchObject({ code: "link_invalid" });
});

it("with a public address, the host's link works once and through no proxy, and the page gets its WebSocket", async () => {
  const origin = "http://localhost:1";
  const settings = {
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_ORIGIN: origin,
    QUORUMBOOK_GATEWAY_BALANCERS: "127.0.0.1",
  };
  const system = await newSystem({ settings });
  await system.launch(ROOM).ready();
  const statusOf = (path: string, headers: Record<string, string>, body?: object) =>
    new Promise<number | undefined>((resolve, reject) => {
      request(system.origin + path, { method: body ? "POST" : "GET", headers })
        .on("response", (response) => resolve(response.resume().statusCode))
        .on("upgrade", ({ statusCode }, socket) => {
          socket.destroy();
          resolve(statusCode);
        })
        .on("error", reject)
        .end(JSON.stringify(body));
    });
  const signsIn = async (printed: string, headers = {}) =>
    (await statusOf(
      "/api/auth/room/host",
      { "content-type": "application/json", ...headers },
      { key: /#host=(\w+)/.exec(printed)?.[1] },
    )) === 200;

  const banner = system.program.output;
  expect(banner).toContain(`${origin}/join#invitation=`);
  for (const proxy of [
    { "x-forwarded-for": "127.0.0.1" },
    { "x-forwarded-host": "room.example" },
    { host: "room.example" },
    { origin: "https://room.example" },
  ])
    expect(await signsIn(banner, proxy)).toBe(false);
  expect([await signsIn(banner), await signsIn(banner)]).toEqual([true, false]);
  const { out } = await system.run(["host-link"]);
  expect([await signsIn(out), await signsIn(out)]).toEqual([true, false]);

  const handshake = {
    connection: "upgrade",
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": Buffer.alloc(16).toString("base64"),
  };
  expect(await statusOf("/ws", { ...handshake, origin })).toBe(101);
  expect(await statusOf("/ws", { ...handshake, origin: "https://other.example" })).toBe(403);
});
