import { assertNo } from "@quorumbook/test-support";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { MatchDay } from "../../support/match-day.ts";
import { startMemoryNode, type TestNode } from "../../support/memory-node.ts";
import { SocketClient } from "../support/socket-client.ts";

let node: TestNode;
let day: MatchDay;

beforeAll(async () => {
  node = await startMemoryNode({ rules: {} });
  day = new MatchDay(node);
});
afterAll(() => node.close());

async function connect(): Promise<SocketClient> {
  const client = await SocketClient.connect(await node.port());
  onTestFinished(() => client.terminate());
  return client;
}

it("a page gets the markets that it names whole, then their prices and suspensions, and no others", async () => {
  const [shown, other] = [await day.open(), await day.open()];
  const page = await connect();
  const first = await page.ask({ type: "show", games: [shown.result] }, "games");
  expect(first["games"]).toEqual([(await node.get(`/api/games/${shown.result}`)).body]);
  for (const { result } of [other, shown])
    await day.admin("PUT", `/api/games/${result}/prices`, { odds: [2, 3, 4] });
  expect((await page.next("prices"))["games"]).toEqual([[shown.result, expect.any(Number), 2, 3, 4]]);
  for (const { path } of [other, shown]) await day.admin("POST", `${path}/suspend`, {});
  await page.next("gameSuspended");
  expect(page.of("gameSuspended", "oddsChanged")).toMatchObject([{ gameId: shown.result }]);
  const second = await page.ask({ type: "show", games: [shown.result, other.result] }, "games");
  expect(second["games"]).toMatchObject([{ id: other.result, status: "suspended" }]);
});

it("a page gets a game without a fixture again when its countdown starts, and other pages do not", async () => {
  const [id, page, other] = [await node.openGame(), await connect(), await connect()];
  await page.ask({ type: "show", games: [id], inFull: [id] }, "games");
  await other.ask({ type: "show", games: [] }, "games");
  const heard = page.heard.length;
  const closesAt = new Date(node.log.now() + 3_600_000).toISOString();
  await day.admin("POST", `/api/games/${id}/reschedule`, { closesAt, reason: "A countdown" });
  const { body } = await node.get(`/api/games/${id}`);
  expect(body).toHaveProperty("closesAt");
  expect((await page.next("games", {}, heard))["games"]).toEqual([body]);
  await other.ask({ type: "ping" }, "pong");
  expect(other.of("games")).toHaveLength(1);
});

it("a page that was hidden gets what its lists have missed, or is told to read them again", async () => {
  const { result } = await day.open();
  const page = await connect();
  const { index } = await page.ask({ type: "show", games: [result] }, "games");
  await page.ask({ type: "unsubscribe" }, "unsubscribed");
  const { fixtureId } = await day.open();
  const special = await node.openGame();
  await page.ask({ type: "show", games: [result], from: index }, "games");
  assertNo("gap in a stream", () =>
    expect(page.of("fixtureChanged", "gameCreated", "snapshot")).toMatchObject([
      { fixture: { id: fixtureId }, replay: true },
      { game: { id: special }, replay: true },
    ]),
  );
  const stranger = await connect();
  await stranger.ask({ type: "show", games: [], from: 1_000_000 }, "games");
  expect(stranger.of("snapshot")).toMatchObject([{ games: [] }]);
});

it("a page learns of a match that returns to the offer, because a closed market has opened again", async () => {
  const { fixtureId, path, result } = await day.open();
  const { body } = await node.get(path);
  for (const id of body["gameIds"] as number[]) await day.admin("POST", `/api/games/${id}/close`, {});
  expect((await node.get("/api/offer")).text).not.toContain(`{"id":${fixtureId},`);
  const page = await connect();
  await page.ask({ type: "show", games: [] }, "games");
  await day.admin("POST", `/api/games/${result}/reschedule`, { reason: "Closed by mistake" });
  expect((await page.next("fixtureChanged"))["fixture"]).toMatchObject({
    id: fixtureId,
    main: { status: "open" },
  });
});

it("a market that the page holds is sent again only if it has changed, or is wanted in full", async () => {
  const games = [(await day.open()).result, (await day.open()).result, (await day.open()).result];
  const [, moved, picked] = games;
  const held = await Promise.all(
    games.map(async (id) => [id, (await node.get(`/api/games/${id}`)).body["version"]]),
  );
  await day.admin("PUT", `/api/games/${moved}/prices`, { odds: [2, 3, 4] });
  const page = await connect();
  const answer = await page.ask({ type: "show", games, inFull: [picked], held }, "games");
  expect(answer["games"]).toMatchObject([{ id: moved }, { id: picked }]);
});
