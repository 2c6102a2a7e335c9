// A bet by plain HTTP takes the short way. Whatever that answers, fastify answers the same, to the byte.
import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { assertDenied, assertNo } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { carrier } from "../../support/carrier.ts";
import {
  type Answer,
  type Call,
  expectProblem,
  freshKey,
  startMemoryNode,
  type TestNode,
} from "../../support/memory-node.ts";

/** A type that means the same, and that the short way leaves to fastify. */
const TO_FASTIFY = { "content-type": "application/json; profile=any" };
/** Headers that depend on the connection, on the time, or on which of two requests came first. */
const MAY_DIFFER = ["book-replay", "date", "content-length", "x-request-id", "book-index"];

let node: TestNode;
let gameId: number;

beforeAll(async () => {
  node = await startMemoryNode({ throughSocket: true });
  gameId = await node.openGame();
  for (const user of ["ann", "poor"]) await node.get("/api/balance", { as: user });
});
afterAll(() => node.close());

type Route = "fast" | "fastify";

/** Sends a bet, and says which of the two routes answered it. */
async function bet(
  body: unknown,
  { headers = {}, ...call }: Call,
): Promise<{ answer: Answer; route: Route }> {
  const handOn = vi.spyOn(node.node.app, carrier() === "uws" ? "inject" : "routing");
  const answer = await node.call("POST", "/api/bets", { as: "ann", ...call, headers, body });
  const route = handOn.mock.calls.length === 0 ? "fast" : "fastify";
  handOn.mockRestore();
  return { answer, route };
}

async function both(body: unknown, call: () => Call): Promise<[Answer, Answer]> {
  const fast = await bet(body, call());
  const slow = await bet(body, { ...call(), headers: TO_FASTIFY });
  expect([fast.route, slow.route]).toEqual(["fast", "fastify"]);
  return [fast.answer, slow.answer];
}

function headersOf(answer: Answer): object {
  return Object.fromEntries(Object.entries(answer.headers).filter(([name]) => !MAY_DIFFER.includes(name)));
}

function expectSame([fast, slow]: readonly [Answer, Answer]): void {
  expect(fast.status).toBe(slow.status);
  if (fast.status === 201)
    assertNo("lost or doubled write", () => expect(fast.body["bet"]).toEqual(slow.body["bet"]));
  expect(headersOf(fast)).toEqual(headersOf(slow));
  expect(fast.text).toBe(slow.text);
}

const good = (): object => ({ gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" });

describe("a bet on the short way", () => {
  it("is answered as on fastify's, and so is its repeat", async () => {
    const key = freshKey();
    const answers = await both(good(), () => ({ key }));
    expectSame(answers);
    const [first] = answers;
    expect(first.status).toBe(201);
    expect(first.bookIndex).toBeGreaterThanOrEqual(first.commandIndex ?? Number.NaN);
    const other = freshKey();
    const [slow, fast] = [
      await bet(good(), { key: other, headers: TO_FASTIFY }),
      await bet(good(), { key: other }),
    ];
    expect([slow.route, fast.route]).toEqual(["fastify", "fast"]);
    expectSame([fast.answer, slow.answer]);
  });

  it.each<[string, number, object]>([
    ["game_not_found", 404, { gameId: 4_000 }],
    ["unknown_outcome", 422, { outcome: "opt9" }],
    ["odds_changed", 409, { odds: 999.99, accept: "exact" }],
    ["invalid_odds", 400, { odds: 1.0101, accept: "exact" }],
    ["stake_too_small", 422, { stake: 1 }],
    ["stake_above_cap", 422, { stake: 100_000_000_000 }],
  ])("is refused as on fastify's: %s", async (code, status, change) => {
    const key = freshKey();
    const answers = await both({ ...good(), ...change }, () => ({ key }));
    expectSame(answers);
    expectProblem(answers[0], status, code);
    expect(answers[0].commandIndex).toBeGreaterThan(0);
  });

  it.each([{ odds: 1.23456 }, { accept: "exact", minOdds: 1.5 }])(
    "is refused as on fastify's with %j",
    async (change) => {
      const answers = await both({ ...good(), ...change }, () => ({ key: freshKey() }));
      expectSame(answers);
      expectProblem(answers[0], 400, "invalid_request");
    },
  );

  it.each(["no_leader", "overloaded", "outcome_unknown"] as const)(
    "is refused as on fastify's where the log fails: %s",
    async (code) => {
      const answers = await both(good(), () => {
        node.log.failNext({ code });
        return { key: freshKey() };
      });
      expectSame(answers);
      expectProblem(answers[0], 503, code);
      expect(answers[0].headers["retry-after"]).toBe("1");
    },
  );

  it("has an unknown outcome after an internal error, without details", async () => {
    const broken = vi.spyOn(node.node.services.machine.book, "game").mockImplementation(() => {
      throw new Error("secret detail at /home/book");
    });
    const key = freshKey();
    const answers = await both(good(), () => ({ key }));
    broken.mockRestore();
    expectSame(answers);
    expectProblem(answers[0], 503, "outcome_unknown");
    expect(answers[0].text).not.toContain("secret");
  });

  it("keeps the request's id", async () => {
    const { answer, route } = await bet(good(), { key: freshKey(), headers: { "x-request-id": "req-17" } });
    expect(route).toBe("fast");
    expect(answer.headers["x-request-id"]).toBe("req-17");
  });

  it("counts against its user's rate", async () => {
    const strict = await startMemoryNode({ rateLimit: 0.002, throughSocket: true });
    const game = await strict.openGame();
    await strict.get("/api/balance", { as: "ann" });
    const statuses: number[] = [];
    for (let i = 0; i < 6; i += 1) {
      const body = { ...good(), gameId: game };
      statuses.push((await strict.call("POST", "/api/bets", { as: "ann", key: freshKey(), body })).status);
    }
    await strict.close();
    expect(statuses.slice(0, 3)).toEqual([201, 201, 201]);
    // Each second allows one more bet, which on a busy machine may be the last one.
    expect(statuses.slice(3)).toContain(429);
  });

  it("is answered during a shutdown, without delaying it", {
    timeout: 20_000,
  }, async () => {
    const stopping = await startMemoryNode({ throughSocket: true });
    const game = await stopping.openGame();
    await stopping.get("/api/balance", { as: "ann" });
    const submit = stopping.log.submit.bind(stopping.log);
    let letGo: () => void = () => undefined;
    const isHeld = new Promise<void>((resolve) => {
      vi.spyOn(stopping.log, "submit").mockImplementation(async (command) => {
        if (command.type === "placeBet") {
          resolve();
          await new Promise<void>((go) => {
            letGo = go;
          });
        }
        return await submit(command);
      });
    });
    const headers = {
      authorization: `Bearer ${await stopping.token("ann")}`,
      "content-type": "application/json",
      "idempotency-key": freshKey(),
    };
    const agent = new Agent({ keepAlive: true });
    const asked = request({ port: await stopping.port(), method: "POST", path: "/api/bets", headers, agent });
    asked.end(JSON.stringify({ ...good(), gameId: game }));
    await isHeld;
    const closed = stopping.close();
    await expect.poll(() => stopping.node.app.server.listening).toBe(false);
    letGo();
    const [answer] = (await once(asked, "response")) as [IncomingMessage];
    expect(await text(answer)).toContain('"status":"open"');
    await closed;
    agent.destroy();
  });

  it("leaves only bodies of other types and sizes to fastify", async () => {
    const cases: [unknown, Call, number][] = [
      [good(), {}, 400],
      [good(), { key: "short" }, 400],
      [good(), { key: freshKey(), headers: { authorization: "Bearer nonsense" } }, 401],
      [good(), { key: freshKey(), headers: { "content-type": "text/plain" } }, 415],
      [good(), { key: freshKey(), headers: { "book-min-index": "999999" } }, 503],
      [good(), { key: freshKey(), headers: { "book-min-index": "" } }, 400],
      [good(), { key: freshKey(), as: "newcomer" }, 201],
      [{ ...good(), more: 1 }, { key: freshKey() }, 400],
      ["{", { key: freshKey() }, 400],
      ["[]", { key: freshKey() }, 400],
      ["x".repeat(70_000), { key: freshKey() }, 413],
    ];
    for (const [body, call, status] of cases) {
      const { answer, route } = await bet(body, call);
      if (status === 401) assertDenied(answer.status, status);
      expect([route, answer.status], answer.text).toEqual([
        status === 413 || status === 415 ? "fastify" : "fast",
        status,
      ]);
    }
  });
});
