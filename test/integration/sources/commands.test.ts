// `quorumbook demo`, and `quorumbook start` with a feed, as real processes.
import { existsSync } from "node:fs";
import { assertDenied, assertNo, testFetch } from "@quorumbook/test-support";
import { newSystem, startSystem } from "@quorumbook/test-support/system";
import { expect, test } from "vitest";
import { type DemoState, QuorumbookClient } from "@quorumbook/client";
import { listFixtures } from "@quorumbook/sources";
import { localService } from "./local-service.ts";

const SLOWLY = { interval: 250 };

test("the demonstration shows live matches, takes a guest's bet, and loses none when the leader is killed", async () => {
  const demo = await newSystem();
  await demo.launch(["demo"]).ready();
  const guest = new QuorumbookClient({ url: demo.origin });
  const fixtures = () => listFixtures(guest.commands, {});
  // The banner does not wait for the followers. After this read, the client takes no older answer from any node.
  await expect
    .poll(async () => (await guest.http.get("/api/games?limit=1&consistency=linearizable")).ok)
    .toBe(true);
  const opening = await fixtures();
  expect(
    new Set(opening.map(({ state, live }) => (state === "final" ? "ended" : live ? "live" : "to come"))).size,
  ).toBe(3);
  const livePrices = async () =>
    (await fixtures()).flatMap(({ id, live, main }) =>
      live && main?.status === "open" ? [[id, String(main.outcomes.map(({ odds }) => odds))] as const] : [],
    );
  const seen = new Map<number, string>();
  await expect
    .poll(
      async () =>
        (await livePrices()).some(([id, odds]) => (seen.get(id) ?? seen.set(id, odds).get(id)) !== odds),
      SLOWLY,
    )
    .toBe(true);

  await guest.register("guest-1", "the password of a guest");
  const { main } = (await fixtures()).findLast((one) => one.main?.status === "open")!;
  const bet = { gameId: main!.id, outcome: "opt1", stake: 100, odds: main!.outcomes[0]!.odds! };
  expect((await guest.placeBet(bet)).type).toBe("accepted");

  const state = async () => (await (await testFetch(`${demo.origin}/api/demo`)).json()) as DemoState;
  const post = async (path: string) =>
    (await testFetch(`${demo.origin}/api/demo/${path}`, { method: "POST" })).status;
  await expect.poll(() => post("kill-leader"), SLOWLY).toBe(200);
  expect(await post("kill-leader")).toBe(409);
  assertDenied(await post("nodes/node1/kill"), 401, "a guest's kill of a node");
  const { accepted } = (await state()).load;
  await expect.poll(async () => (await state()).load.checked, SLOWLY).toBeGreaterThan(accepted + 50);
  await expect
    .poll(async () => (await state()).nodes.filter(({ logIndex }) => logIndex !== null).length, SLOWLY)
    .toBe(3);
  const end = await state();
  expect(end).toHaveProperty("load");
  assertNo("lost or doubled write", () => expect(end.load).toMatchObject({ lost: 0, doubled: 0 }));
  expect(end).toMatchObject({ kills: 1, lastKill: { pauseMs: expect.any(Number) } });

  expect(await demo.program.stop()).toBe(0);
  expect(existsSync(/data +(\S+)/.exec(demo.program.output)![1]!)).toBe(false);
  expect(existsSync(demo.dataDir)).toBe(false);
}, 400_000);

test("QUORUMBOOK_FEEDS fills a new book, with a key that the start makes", async () => {
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  using service = await localService(() => ({
    body: { name: "League", matches: [{ date, time: "15:00", team1: "North", team2: "South" }] },
  }));
  const system = await startSystem({
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_ADMIN_SECOND_FACTOR: "1",
    QUORUMBOOK_FEEDS: "openfootball:en.1",
    QUORUMBOOK_OPENFOOTBALL_URL: service.url,
  });
  const { commands } = new QuorumbookClient({ url: system.origin });
  await expect
    .poll(() => listFixtures(commands, {}), SLOWLY)
    .toMatchObject([{ name: "North – South", main: { status: "open" } }]);
  await expect
    .poll(() => commands.call("GET /api/feeds", { query: {} }), SLOWLY)
    .toMatchObject({ value: { items: [{ name: "openfootball:en.1" }] } });
  expect(await system.program.stop()).toBe(0);
}, 400_000);
