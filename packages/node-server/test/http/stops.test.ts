// @module-tag feature
// The stops of markets through the routes. betting-core/test/stops has their rules.
import { SYSTEM } from "@quorumbook/betting-core";
import { describe, expect, it, onTestFinished } from "vitest";
import { MatchDay } from "../support/match-day.ts";
import { type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";

const [ADMIN, TRADER] = [{ as: "admin" }, { as: "tom", role: "trader" }];
const STOP = "/api/admin/emergency-stop";

async function start(options: MemoryNodeOptions = {}) {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  await node.catchUp();
  const day = new MatchDay(node);
  const takesBets = async (id: number) => (await day.bet("ann", id)).status === 201;
  const end = (who: object = ADMIN) => node.post(`${STOP}/end`, { seenIndex: 1_000_000 }, who);
  return { node, day, takesBets, end, book: () => node.node.services.machine.book };
}

describe.each([9, 10])("at version %i", (version) => {
  it("the end of the emergency stop leaves what was suspended during it", async () => {
    const { node, day, takesBets, end } = await start({ version });
    const [fed, leaked, other] = [
      await day.open({ feed: { name: "one" } }),
      await node.openGame(),
      await node.openGame(),
    ];
    await node.post(STOP, {}, ADMIN);
    await node.post(`/api/games/${leaked}/suspend`, { reason: "The answer has leaked" }, TRADER);
    await node.post(
      `${fed.path}/suspend`,
      { byFeed: true, feed: "one", code: "unsure", reason: "Awarded" },
      ADMIN,
    );
    expect((await end(TRADER)).status).toBe(403);
    expect((await end()).body).toEqual({ changed: true, fixtures: 0, games: 1 });
    expect(await Array.fromAsync([fed.result, leaked, other], takesBets)).toEqual([false, false, true]);
  });

  it("support sees the emergency stop and its exceptions", async () => {
    const { node, day } = await start({ version });
    const { path, fixtureId } = await day.open();
    await node.post(STOP, { reason: "Fire" }, ADMIN);
    await node.post(`${path}/resume`, {}, TRADER);
    expect((await node.get(STOP, { as: "sue", role: "support" })).body).toMatchObject({
      emergencyStop: { reason: "Fire", mayEnd: false, exceptions: [{ fixtureId }], exceptionCount: 1 },
    });
  });

  it("a waiting non-runner stops its race, and a resume names the request", async () => {
    const { node, day, takesBets } = await start({ version, secondPerson: ["void", "settle"] });
    const markets = [{ type: "outright", line: 1, pricing: { odds: [1.7, 4, 6, 9] } }];
    const race = await day.open({
      name: "Stakes",
      sport: "racing",
      participants: ["A", "B", "C", "D"],
      markets,
    });
    const { inboxId } = (await node.post(`${race.path}/withdraw`, { participant: 1, reason: "Lame" }, ADMIN))
      .body;
    expect(await takesBets(race.result)).toBe(false);
    const stop = { cause: "request", owner: "admin", requestId: inboxId, gameIds: [race.result] };
    expect((await node.post(`${race.path}/resume`, {}, TRADER)).body["stops"]).toMatchObject([stop]);
    expect((await node.get("/api/admin/stops?cause=request", TRADER)).body["items"]).toMatchObject([stop]);
    expect((await node.get(`/api/games/${race.result}`)).body["stopCause"]).toBe("request");
    await node.call("DELETE", `/api/admin/inbox/${String(inboxId)}`, ADMIN);
    expect(await takesBets(race.result)).toBe(true);
  });
});

it("at version 10, the emergency stop is one entry, and a bet under it is another", async () => {
  const { node, day, takesBets, book } = await start();
  const { result } = await day.open();
  await takesBets(result);
  const { index } = book();
  await node.post(STOP, {}, ADMIN);
  expect([await takesBets(result), book().index]).toEqual([false, index + 2]);
});

it("a stop that stands through the upgrade ends by the same route", async () => {
  const { node, day, takesBets, end } = await start({ version: 9 });
  const { result } = await day.open();
  await node.post(STOP, {}, TRADER);
  expect((await node.post("/api/cluster/version", { version: 10 }, ADMIN)).status).toBe(200);
  expect([await takesBets(result), await takesBets(await node.openGame())]).toEqual([false, false]);
  expect((await end(TRADER)).body["changed"]).toBe(true);
  expect(await takesBets(result)).toBe(true);
});

it("a request from version 8 stops its market at version 9, and holds up the next step", async () => {
  const game = { question: "Who wins?", category: "real", outcomes: ["A", "B"], pricing: {} };
  const request = JSON.stringify({
    method: "POST",
    path: "/api/games/1/void",
    body: { reason: "Off" },
    by: "admin",
  });
  const past = [
    { type: "createGame", actor: SYSTEM, ...game },
    { type: "askApproval", actor: "admin", fingerprint: "a", request },
  ];
  const { node, takesBets } = await start({ version: 8, past });
  await node.node.services.upgrade.job.run(new AbortController().signal);
  await node.catchUp();
  expect(
    (
      await node.post(
        "/api/bets",
        { gameId: 1, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" },
        { as: "ann" },
      )
    ).body["code"],
  ).toBe("betting_closed");
  expect((await node.post("/api/cluster/version", { version: 10 }, ADMIN)).text).toContain("still protect");
  node.advance(86_400_000);
  expect((await node.post("/api/cluster/version", { version: 10 }, ADMIN)).status).toBe(200);
  expect(await takesBets(1)).toBe(false);
});
