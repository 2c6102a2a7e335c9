// @module-tag feature
// The emergency stop holds for whatever is opened later, until somebody ends it.
import { hash } from "node:crypto";
import { gameId, SYSTEM, type UnixMillis } from "@quorumbook/betting-core";
import { expect, it, onTestFinished } from "vitest";
import { RecordedEmergencyStop } from "../../src/version-9/emergency-stop.ts";
import { watchCommands } from "../../src/version-9/watch-commands.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";

const admin = { as: "chief", role: "admin" };
const KEY = `qbk_${"8".repeat(43)}`;
const feed = { headers: { authorization: `Bearer ${KEY}` } };
const MARKETS = [{ type: "1x2", pricing: { odds: [1.95, 3.6, 4.1], margin: 50_000 } }];

async function open(options: MemoryNodeOptions = {}) {
  const node = await startMemoryNode({
    version: 9,
    ...options,
    keys: [
      { id: 1, scope: "feed", keyHash: hash("sha256", KEY), userId: "admin", role: "admin", expiresAt: 9e12 },
    ],
  });
  onTestFinished(() => node.close());
  await node.catchUp();
  const { emergencyStop, gateway, machine, clusterId } = node.node.services;
  const offer = async (ref: string, as: object = admin) => {
    const fixture = {
      ref,
      competition: "League",
      participants: [`${ref} H`, `${ref} A`],
      startsAt: "2030-01-01T12:00:00Z",
      markets: MARKETS,
    };
    const [{ fixtureId, gameIds }] = (await node.post("/api/fixtures", { fixtures: [fixture] }, as)).body[
      "items"
    ] as never as [{ fixtureId: number; gameIds: [number] }];
    return { path: `/api/fixtures/${fixtureId}`, id: gameIds[0] };
  };
  const bet = async (id: number, key = crypto.randomUUID()) => {
    const body = { gameId: id, outcome: "opt1", stake: 100, odds: 1.5, accept: "any" };
    const { status, body: answer } = await node.post("/api/bets", body, {
      as: "ann",
      headers: { "idempotency-key": key },
    });
    return status < 300 ? "accepted" : answer["code"];
  };
  const end = async (seenIndex = gateway.index) =>
    (await node.post("/api/admin/emergency-stop/end", { seenIndex }, admin)).body;
  const stands = () => emergencyStop.findings().length > 0;
  const restart = () => watchCommands(gateway, [new RecordedEmergencyStop(machine, gateway, clusterId)]);
  return { node, gateway, offer, bet, end, stands, restart, pull: () => emergencyStop.pull("Fire") };
}

it("suspends what a feed or an admin opens later, and its end reopens all but somebody else's suspension", async () => {
  const { node, offer, bet, end, stands, pull } = await open();
  const [before, outright, rained] = [await offer("a"), await node.openGame(), await node.openGame()];
  await node.post(`/api/games/${rained}/suspend`, { reason: "Rain" }, admin);
  await pull();
  const ids = [before.id, outright, (await offer("b", feed)).id, await node.openGame()];
  for (const id of ids)
    expect((await node.get(`/api/games/${id}`)).body).toMatchObject({ status: "suspended", reason: "Fire" });
  for (const id of ids) expect(await bet(id)).toBe("betting_closed");
  expect(await end()).toEqual({ changed: true, fixtures: 2, games: 2 });
  for (const id of [...ids, (await offer("c", feed)).id]) expect(await bet(id)).toBe("accepted");
  expect([await bet(rained), stands(), (await end())["changed"]]).toEqual(["betting_closed", false, false]);
});

it("refuses the first bet on a market that a dead node has opened, and replays an accepted one", async () => {
  const { node, bet, restart, pull } = await open();
  const [id, key] = [await node.openGame(), crypto.randomUUID()];
  expect(await bet(id, key)).toBe("accepted");
  await pull();
  const game = { question: "Who?", category: "real", outcomes: ["A", "B"], pricing: {} } as const;
  await node.log.submit({ type: "createGame", actor: SYSTEM, ...game });
  restart();
  expect((await node.get(`/api/games/${id + 1}`)).body).toMatchObject({ status: "open" });
  expect([await bet(id + 1), await bet(id + 2), await bet(id, key)]).toEqual([
    "betting_closed",
    "game_not_found",
    "accepted",
  ]);
});

it("no bet gets between the opening of a market and its suspension", async () => {
  const { node, bet, pull } = await open();
  const id = await node.openGame();
  await bet(id);
  await pull();
  for (let next = id + 1; next < id + 10; next++) {
    const racing = Array.from({ length: 10 }, async (_, turns) => {
      while (turns-- > 0) await new Promise(setImmediate);
      return await bet(next);
    });
    await node.openGame();
    expect(await Promise.all(racing)).not.toContain("accepted");
  }
});

it("staff can resume one market or match, a key cannot, and the stop stands all the same", async () => {
  const { node, offer, bet, stands, pull } = await open();
  const [first, second, outright] = [await offer("a"), await offer("b"), await node.openGame()];
  await pull();
  expect((await node.post(`${first.path}/resume`, {}, feed)).body).toMatchObject({ code: "taken_over" });
  await node.post(`/api/games/${outright}/resume`, {}, admin);
  await node.post(`${first.path}/resume`, {}, admin);
  const later = await node.openGame();
  const bets = () => Array.fromAsync([outright, first.id, second.id, later], (id) => bet(id));
  expect([await bets(), stands()]).toEqual([
    ["accepted", "accepted", "betting_closed", "betting_closed"],
    true,
  ]);
  await node.post(`${second.path}/resume`, {}, admin);
  expect([await bet(second.id), await bet(later), stands()]).toEqual(["accepted", "betting_closed", true]);
});

it("a script's key ends its own stop, but leaves a match that a person has taken over", async () => {
  const { node, gateway, offer, bet, stands } = await open();
  const [free, taken, outright] = [await offer("a"), await offer("b"), await node.openGame()];
  await node.call("PUT", `${taken.path}/control`, { ...admin, body: { by: "hand" } });
  await node.post("/api/admin/emergency-stop", {}, feed);
  const ended = await node.post("/api/admin/emergency-stop/end", { seenIndex: gateway.index }, feed);
  expect([ended.body, stands()]).toEqual([{ changed: true, fixtures: 1, games: 1 }, false]);
  expect(await Array.fromAsync([free.id, outright, taken.id], (id) => bet(id))).toEqual([
    "accepted",
    "accepted",
    "betting_closed",
  ]);
});

it("a second pull takes back what was resumed, and outlasts a late request to end the first", async () => {
  const { node, gateway, bet, end, pull } = await open();
  const [id] = [await node.openGame(), await node.openGame()];
  await pull();
  const seen = gateway.index;
  await node.post(`/api/games/${id}/resume`, {}, admin);
  await pull();
  expect([(await end(seen))["changed"], await bet(id)]).toEqual([false, "betting_closed"]);
});

it("new times reopen no closed market or game, even if they were sent before the stop", async () => {
  const { node, offer, bet, end, pull } = await open();
  const ids = [(await offer("a")).id, await node.openGame()];
  const times = { closesAt: "2031-01-01T12:00:00Z", reason: "Later" };
  const reschedule = async (id: number) =>
    (await node.post(`/api/games/${id}/reschedule`, times, admin)).body;
  for (const id of ids) await node.post(`/api/games/${id}/close`, {}, admin);
  await pull();
  for (const id of ids) {
    expect(await reschedule(id)).toMatchObject({ code: "wrong_status" });
    const closesAt = Date.parse(times.closesAt) as UnixMillis;
    await node.log.submit({ type: "rescheduleGame", actor: SYSTEM, gameId: gameId(id), ...times, closesAt });
    expect(await bet(id)).toBe("betting_closed");
    expect(await reschedule(id)).toMatchObject({ status: "suspended" });
  }
  await end();
  for (const id of ids) expect(await bet(id)).toBe("accepted");
});

it("the resumption of an id that does not exist yet exempts nothing", async () => {
  const { node, offer, bet, pull } = await open();
  await offer("a");
  await pull();
  for (const path of ["fixtures/2", "games/3"])
    expect((await node.post(`/api/${path}/resume`, {}, admin)).status).toBe(404);
  for (const id of [(await offer("b")).id, await node.openGame()])
    expect(await bet(id)).toBe("betting_closed");
});

it("only an admin or its sole author ends it", async () => {
  const { node, gateway, stands } = await open();
  const [tom, tina] = ["tom", "tina"].map((as) => ({ as, role: "trader" }));
  const endAs = async (who?: object) =>
    (await node.post("/api/admin/emergency-stop/end", { seenIndex: gateway.index + 1 }, who)).status;
  await node.post("/api/admin/emergency-stop", {}, tom);
  expect([await endAs(tina), await endAs(feed), await endAs(tom), stands()]).toEqual([403, 403, 200, false]);
  for (const who of [tom, feed]) await node.post("/api/admin/emergency-stop", {}, who);
  expect([await endAs(tom), await endAs(feed), await endAs(admin), stands()]).toEqual([403, 403, 200, false]);
});

it.each(["Under investigation", "Fire"])(
  "a match that was suspended before, as %s, stays so after it",
  async (reason) => {
    const { node, offer, bet, end, pull } = await open();
    const [suspended, other] = [await offer("a"), await offer("b")];
    await node.post(`${suspended.path}/suspend`, { reason }, admin);
    await pull();
    await pull();
    await end();
    expect([await bet(suspended.id), await bet(other.id)]).toEqual(["betting_closed", "accepted"]);
    expect((await node.get(`/api/games/${suspended.id}`)).body["reason"]).toBe(reason);
  },
);

it("a feed cannot lift its own suspension while the stop stands, and keeps it if it does not try", async () => {
  const { node, bet, end, pull } = await open();
  const day = new MatchDay(node);
  const matches = [
    await day.open({ feed: { name: "own" } }),
    await day.open({ feed: { name: "own" }, participants: ["Leeds", "Hull"] }),
  ];
  for (const { path } of matches) await node.post(`${path}/suspend`, { reason: "Rain", byFeed: true }, feed);
  await pull();
  await node.post(`${matches[0]!.path}/resume`, { byFeed: true }, feed);
  expect((await node.get(`/api/games/${matches[0]!.result}`)).body["status"]).toBe("suspended");
  await end();
  expect(await Array.fromAsync(matches, ({ result }) => bet(result))).toEqual(["accepted", "betting_closed"]);
});

it("its end keeps the reason in the audit log", async () => {
  const { node, gateway, offer, pull } = await open();
  await offer("a");
  await pull();
  await node.post("/api/admin/emergency-stop/end", { seenIndex: gateway.index, reason: "Put out" }, admin);
  expect((await node.get("/api/admin/audit", admin)).body["items"]).toContainEqual(
    expect.objectContaining({ action: "changeFixture", reason: "Put out" }),
  );
});

it("a trader, who cannot read the check, learns of it from the inbox", async () => {
  const { node, end, pull } = await open();
  const shown = async () =>
    (await node.get("/api/admin/inbox", { as: "tom", role: "trader" })).body["emergencyStop"];
  await pull();
  expect(await shown()).toEqual({
    since: new Date(node.log.now()).toISOString(),
    reason: "Fire",
    mayEnd: false,
    exceptions: [],
    exceptionCount: 0,
  });
  await end();
  expect(await shown()).toBeUndefined();
});

it.each(["before", "during"])(
  "no score or price opens a match in play that was offered %s it",
  async (when) => {
    const { node, bet, end, pull } = await open();
    const day = new MatchDay(node);
    if (when === "during") await pull();
    const { path, result } = await day.open({ inPlay: true, delayMs: 0 });
    if (when === "before") await pull();
    await day.pass(HOUR);
    const live = await day.admin("PUT", `${path}/live`, { phase: "firstHalf", minute: 1, score: [1, 0] });
    const priced = await day.admin("PUT", `/api/games/${result}/prices`, { odds: [1.6, 4, 6] });
    expect([live.status, priced.status, await bet(result)]).toEqual([200, 200, "betting_closed"]);
    await end();
    expect(await bet(result)).toBe("accepted");
  },
);

it.each(["no_leader", "overloaded", "outcome_unknown"] as const)(
  "an end that the log fails with %s says so, and its retry reopens the markets",
  async (code) => {
    const { node, gateway, offer, bet, end, stands, pull } = await open();
    const { id } = await offer("a");
    await pull();
    const seenIndex = gateway.index;
    node.log.failNext({ code });
    expectProblem(await node.post("/api/admin/emergency-stop/end", { seenIndex }, admin), 503, code);
    expect([stands(), await bet(id)]).toEqual([true, "betting_closed"]);
    expect(await end(seenIndex)).toMatchObject({ changed: true, fixtures: 1 });
    expect([stands(), await bet(id)]).toEqual([false, "accepted"]);
  },
);
