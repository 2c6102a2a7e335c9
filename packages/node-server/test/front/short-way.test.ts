// Two equal books get each request: one on a stream, the other by fastify. Their answers must agree in every byte.
import { expect, it, onTestFinished, vi } from "vitest";
import type { Route } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { leastValueOf } from "../support/least-value.ts";
import { MatchDay } from "../support/match-day.ts";
import { freshKey, startMemoryNode } from "../support/memory-node.ts";
import { openRequestStream } from "../support/request-stream.ts";

const ROUTES = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes));
const CALLERS = { anyone: "bettor", user: "bettor", admin: "admin", operator: "operator" };

async function openBook() {
  const node = await startMemoryNode({ rules: {} });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const fixtures = ["Köln", "Łódź"].map((ref, at) =>
    day.match({ ref: `match-${at}`, participants: [ref, "⚽"] }),
  );
  await day.admin("POST", "/api/fixtures", { fixtures }, "the-matches");
  await day.bet("bettor", 1, "opt1", 1_000, "the-first-bet");
  return node;
}

async function twins() {
  // A leader's timers would write into the two books at different moments, and a book that is idle reports another digest.
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const [short, long] = [await openBook(), await openBook()];
  const stream = await openRequestStream(short);
  return async (
    method: string,
    url: string,
    role?: string,
    body?: string,
    more: Record<string, string> = {},
  ) => {
    const common = {
      "idempotency-key": freshKey(),
      "x-request-id": "one",
      ...(body && { "content-type": "application/json" }),
    };
    const headersAt = async (node: typeof short) => ({
      ...common,
      ...(role && { authorization: `Bearer ${await node.token(role, role)}` }),
      ...more,
    });
    const streamed = await stream.ask(method, url, await headersAt(short), body);
    if (streamed.status === 0) return streamed;
    const inject = async (node: typeof short) =>
      node.node.app.inject({
        method: method as "GET",
        url,
        headers: await headersAt(node),
        ...(body && { body }),
      });
    const ofTwin = await inject(long);
    // Receipts have random salts and figures have times, so a read is compared at one book.
    const asked = method === "GET" ? await inject(short) : ofTwin;
    const lines = Object.entries(asked.headers)
      .filter(([name]) => name !== "date" && name !== "connection")
      .map(([name, value]) => `${name}: ${String(value)}\r\n`);
    expect
      .soft(
        [streamed.status, streamed.lines, streamed.body],
        `${method} ${url} ${role} ${body} ${JSON.stringify(more)}`,
      )
      .toEqual([asked.statusCode, lines.join(""), asked.rawPayload.toString("latin1")]);
    return streamed;
  };
}

it("every route but the downloads and the imports takes the short way, and answers and refuses as on fastify", async () => {
  const both = await twins();
  const leftToFastify: string[] = [];
  const statuses = new Set<number>();
  for (const [name, route] of ROUTES) {
    const [method = "", pattern = ""] = name.split(" ");
    const query = new URLSearchParams(
      (route.query ? leastValueOf(route.query) : {}) as Record<string, string>,
    );
    const url = `${pattern.replace("users/:id", "users/bettor").replaceAll(/:\w+/g, "1")}?${query.toString()}`;
    const [role, body] = [CALLERS[route.access], route.body && JSON.stringify(leastValueOf(route.body))];
    const answers = [
      await both(method, url, role, body, { "accept-encoding": "br" }),
      await both(method, url, route.access === "user" ? undefined : "support", body, {
        "book-id": "another",
      }),
      await both(method, `${url}&%C3%BC=%`, role, body && '{"ü":1}'),
    ];
    for (const { status } of answers) statuses.add(status);
    if (answers[0]?.status === 0 && route.answer !== null) leftToFastify.push(name);
  }
  expect(leftToFastify.toSorted()).toEqual([
    "POST /api/admin/approvals/preview",
    "POST /api/admin/payments/reconcile",
    "POST /api/fixtures",
  ]);
  expect([...statuses]).toEqual(expect.arrayContaining([200, 201, 400, 401, 403, 404, 409]));
});

it("unusual headers, ids and bodies get fastify's answers", async () => {
  const both = await twins();
  const { headers } = await both("GET", "/api/games", undefined, undefined, { "accept-encoding": "gzip" });
  expect(headers["content-encoding"]).toBe("gzip");
  const bet = JSON.stringify({ gameId: 1, outcome: "opt1", stake: 100, odds: 1.95, accept: "any" });
  const cases: [number, ...Parameters<typeof both>][] = [
    [304, "GET", "/api/games", undefined, undefined, { "if-none-match": headers["etag"]! }],
    [200, "GET", "/api/games/%31?consistency=linearizable"],
    [404, "GET", "/api/games/one?limit=x"],
    [400, "GET", "/api/games?limit=1&limit=2"],
    [400, "GET", "/api/balance", "bettor", undefined, { "book-min-index": "x" }],
    [401, "POST", "/api/bets", "bettor", "{", { authorization: "Bearer a.b.c" }],
    [400, "POST", "/api/bets/one/cash-out", "bettor", "{"],
    [400, "POST", "/api/bets", "bettor"],
    [400, "POST", "/api/bets", "bettor", "null"],
    [400, "POST", "/api/bets", "bettor", bet, { "idempotency-key": "short" }],
    [403, "POST", "/api/bets", "bettor", bet, { "book-approval": "e30.abc" }],
    [403, "POST", "/api/bets", "trader", bet],
    [201, "POST", "/api/bets", "bettor", bet, { "idempotency-key": '"in-quotes"' }],
  ];
  for (const [status, ...request] of cases)
    expect.soft((await both(...request)).status, JSON.stringify(request)).toBe(status);
});
