// `quorumbook demo`, and `quorumbook start` with a feed, as real processes.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type DemoState, QuorumbookClient } from "@quorumbook/client";
import { listFixtures } from "@quorumbook/sources";
import { freeEntryPort } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { localService } from "./local-service.ts";

const PATIENT = { timeout: 120_000, interval: 250 };

async function launch(command: string, env: Record<string, string> = {}) {
  const port = await freeEntryPort();
  const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-sources-"));
  const child = spawn(process.execPath, [builtProgram("main"), command], {
    env: { ...process.env, PORT: String(port), QUORUMBOOK_DATA: dataDir, ...env },
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  const closed = once(child, "close");
  const stop = async () => {
    child.kill();
    return (await closed)[0] as number;
  };
  return {
    url: `http://127.0.0.1:${port}`,
    dataDir,
    output: () => output,
    stop,
    async [Symbol.asyncDispose]() {
      await stop();
      rmSync(dataDir, { recursive: true });
    },
  };
}

test("the demonstration shows live matches, takes a guest's bet, and loses none when the leader is killed", async () => {
  await using demo = await launch("demo");
  await expect.poll(demo.output, PATIENT).toContain("Quorumbook is ready");
  const guest = new QuorumbookClient({ url: demo.url });
  const fixtures = () => listFixtures(guest.commands, {});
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
      PATIENT,
    )
    .toBe(true);

  await guest.register("guest-1", "the password of a guest");
  const { main } = (await fixtures()).findLast((one) => one.main?.status === "open")!;
  const bet = { gameId: main!.id, outcome: "opt1", stake: 100, odds: main!.outcomes[0]!.odds! };
  expect((await guest.placeBet(bet)).type).toBe("accepted");

  const state = async () => (await (await fetch(`${demo.url}/api/demo`)).json()) as DemoState;
  const post = async (path: string) =>
    (await fetch(`${demo.url}/api/demo/${path}`, { method: "POST" })).status;
  await expect.poll(() => post("kill-leader"), PATIENT).toBe(200);
  expect([await post("kill-leader"), await post("nodes/node1/kill")]).toEqual([409, 401]);
  const { accepted } = (await state()).load;
  await expect.poll(async () => (await state()).load.checked, PATIENT).toBeGreaterThan(accepted + 50);
  await expect
    .poll(async () => (await state()).nodes.filter(({ logIndex }) => logIndex !== null).length, PATIENT)
    .toBe(3);
  expect(await state()).toMatchObject({
    kills: 1,
    lastKill: { pauseMs: expect.any(Number) },
    load: { lost: 0, doubled: 0 },
  });

  expect(await demo.stop()).toBe(0);
  expect(existsSync(/data +(\S+)/.exec(demo.output())![1]!)).toBe(false);
  expect(readdirSync(demo.dataDir)).toEqual([]);
}, 400_000);

test("QUORUMBOOK_FEEDS fills a new book, with a key that the start makes", async () => {
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  using service = await localService(() => ({
    body: { name: "League", matches: [{ date, time: "15:00", team1: "North", team2: "South" }] },
  }));
  await using system = await launch("start", {
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_ADMIN_SECOND_FACTOR: "1",
    QUORUMBOOK_FEEDS: "openfootball:en.1",
    QUORUMBOOK_OPENFOOTBALL_URL: service.url,
  });
  await expect.poll(system.output, PATIENT).toContain("Quorumbook is ready");
  const { commands } = new QuorumbookClient({ url: system.url });
  await expect
    .poll(() => listFixtures(commands, {}), PATIENT)
    .toMatchObject([{ name: "North – South", main: { status: "open" } }]);
  await expect
    .poll(() => commands.call("GET /api/feeds", { query: {} }), PATIENT)
    .toMatchObject({ value: { items: [{ name: "openfootball:en.1" }] } });
  expect(await system.stop()).toBe(0);
}, 400_000);
