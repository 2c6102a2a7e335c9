// @module-tag feature
// A key with the scope `games` runs a game from beginning to end, and each refusal on the way names the call that would work.
import { hash } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { MatchDay } from "../support/match-day.ts";
import { expectProblem, freshKey, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";

const KEY = `qbk_${"8".repeat(43)}`;
const reason = "A test";
const GAME = { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing: { odds: [1.8, 2] } };

async function open(options: MemoryNodeOptions = {}) {
  const key = {
    id: 1,
    scope: "games",
    keyHash: hash("sha256", KEY),
    userId: "admin",
    role: "admin",
    expiresAt: 9e12,
  };
  const node = await startMemoryNode({ ...options, keys: [key] });
  onTestFinished(() => node.close());
  const byKey = (method: string, path: string, body?: object, headers: Record<string, string> = {}) =>
    node.call(method, path, {
      body,
      key: freshKey(),
      headers: { authorization: `Bearer ${KEY}`, ...headers },
    });
  const balance = async () => (await node.get("/api/balance", { as: "ann" })).body["balance"];
  return { node, byKey, balance };
}

it("opens, prices, suspends, closes, settles, corrects and voids", async () => {
  const { node, byKey, balance } = await open();
  const act = async (method: string, path: string, body: object = {}) => {
    const answer = await byKey(method, `/api/games${path}`, body);
    expect(answer.status, answer.text).toBeLessThan(300);
  };
  await act("POST", "", GAME);
  await act("PUT", "/1/prices", { odds: [1.5, 2.5] });
  await act("POST", "/1/suspend");
  await act("POST", "/1/resume");
  await node.post("/api/bets", { gameId: 1, outcome: "opt1", stake: 1_000, odds: 1.5 }, { as: "ann" });
  await act("POST", "/1/close");
  await act("POST", "/1/settle", { winner: "opt1" });
  expect(await balance()).toBe(10_500);
  await act("POST", "/1/resettle", { winner: "opt2", reason });
  expect(await balance()).toBe(9_000);
  await act("POST", "", GAME);
  await act("POST", "/2/void");
  expect((await byKey("GET", "/api/admin/games/1/bets")).body["items"]).toMatchObject([{ status: "lost" }]);
});

it("can neither bet nor move money", async () => {
  const { byKey } = await open();
  for (const path of ["/api/bets", "/api/admin/payments", "/api/admin/bankroll", "/api/fixtures"])
    expectProblem(await byKey("POST", path, {}), 403, "forbidden");
});

it("needs a person's approval wherever an admin does, and approves nothing", async () => {
  const { node, byKey } = await open({ secondPerson: ["settle", "void"] });
  await byKey("POST", "/api/games", GAME);
  await byKey("POST", "/api/games/1/close", {});
  const approved = async (path: string, body: object) => {
    const asked = await byKey("POST", path, body);
    expectProblem(asked, 403, "second_person_required");
    const headers = { "book-approval": String(asked.body["approval"]) };
    expect((await node.post(path, body, { as: "bob", role: "admin", headers })).status).toBe(200);
  };
  const ofBob = await node.post("/api/games/1/void", {}, { as: "bob", role: "admin" });
  const headers = { "book-approval": String(ofBob.body["approval"]) };
  expectProblem(await byKey("POST", "/api/games/1/void", {}, headers), 403, "forbidden");
  await approved("/api/games/1/settle", { winner: "opt1" });
  await approved("/api/games/1/resettle", { winner: "opt2", reason });
  await byKey("POST", "/api/games", GAME);
  await approved("/api/games/2/void", {});
});

it("cannot change a market of a match that a person has taken over", async () => {
  const { node, byKey } = await open();
  const day = new MatchDay(node);
  await day.admin("POST", "/api/fixtures", { fixtures: [day.match()] });
  expect((await day.admin("PUT", "/api/fixtures/1/control", { by: "hand" })).status).toBe(200);
  const tries = {
    close: {},
    void: {},
    settle: { winner: "opt1" },
    resettle: { winner: "opt1", reason },
    withdraw: { outcome: "opt1", reason },
    reschedule: { reason },
  };
  for (const [action, body] of Object.entries(tries))
    expectProblem(await byKey("POST", `/api/games/1/${action}`, body), 409, "taken_over");
  await day.admin("PUT", "/api/fixtures/1/control", { by: "feed" });
  expect((await byKey("POST", "/api/games/1/void", {})).status).toBe(200);
});

const BODIES: Readonly<Record<string, object>> = {
  settle: { winner: "opt2" },
  "settle/preview": { winner: "opt2" },
  resettle: { winner: "opt2", reason },
  "resettle/preview": { winner: "opt2" },
  withdraw: { outcome: "opt1", reason },
  reschedule: { closesAt: "2030-01-01T00:00:00Z", reason },
  suspend: {},
  resume: { keepPrices: true },
  close: {},
  void: {},
};
const STEPS = {
  open: [],
  suspended: ["suspend"],
  closed: ["close"],
  settled: ["close", "settle"],
  voided: ["void"],
};

it.each(Object.entries(STEPS))(
  "each refusal of a game that is %s names a call that works",
  async (_status, steps) => {
    const { byKey } = await open();
    let refusals = 0;
    for (const [action, body] of Object.entries(BODIES)) {
      const path = `/api/games/${String((await byKey("POST", "/api/games", GAME)).body["id"])}`;
      for (const step of steps)
        await byKey("POST", `${path}/${step}`, step === "settle" ? { winner: "opt1" } : {});
      const answer = await byKey("POST", `${path}/${action}`, body);
      if (answer.status !== 409) continue;
      refusals++;
      const detail = String(answer.body["detail"]);
      const [, named = ""] = /POST (\/api[\w/]+)/.exec(detail) ?? [];
      const next = detail.includes('"push": true')
        ? { push: true, reason }
        : {
            ...(BODIES[named.slice(path.length + 1)] ?? GAME),
            ...(detail.includes('"voided"') && { voided: true }),
          };
      expect((await byKey("POST", named, next)).status, `${action}: ${detail}`).toBeLessThan(300);
    }
    expect(refusals).toBeGreaterThan(1);
  },
);
