// @module-tag slow
// @module-tag linux
import { existsSync, readdirSync } from "node:fs";
import { newSystem, warningsIn } from "@quorumbook/test-support/system";
import { expect, test } from "vitest";
import type { DrillReport } from "../../src/operator/drill/run-drill.ts";

test("a drill passes its four faults without a warning, and its logs name each leader and cause", async () => {
  const system = await newSystem({ settings: { DATABASE_URL: "mysql://127.0.0.1:1/not-for-a-drill" } });
  const { code, out, err } = await system.run(["drill", "--json", "--keep"], {
    env: { TMPDIR: system.folder },
  });
  expect(code, err).toBe(0);
  const { pauses, bets, dataDir } = JSON.parse(out) as DrillReport & { dataDir: string };
  expect(pauses.map(({ fault }) => fault)).toEqual([
    "kill-leader",
    "pause-leader",
    "lose-quorum",
    "kill-all",
  ]);
  expect(err).toContain(
    `Bets paused for ${pauses[0]?.pauseMs} ms when the leader was killed, and for ${pauses[1]?.pauseMs} ms when the leader was frozen.`,
  );
  expect(pauses[2]?.pauseMs).toBeGreaterThan(2_000);
  expect(bets.refused).toBeGreaterThan(0);
  expect(existsSync(system.dataDir)).toBe(false);
  expect(warningsIn(dataDir)).toEqual([]);
  const log = await system.command(["logs", "--lines", "5000", "--data", dataDir]);
  for (const cause of ["was disconnected", "stopped responding", "lost its quorum"])
    expect(log).toMatch(
      new RegExp(String.raw`leads in term \d+ after node\d ${cause}; .* no leader for \d+ ms`),
    );
});

test("Ctrl-C leaves no process and no folder behind, even while a node is paused", async () => {
  const system = await newSystem();
  await system.launch(["drill"], { TMPDIR: system.folder }).says("freezing the leader");
  expect(await system.stop({ toGroup: "SIGINT" }, "SIGINT")).toEqual({ exitCode: 3, leftBehind: [] });
  expect(readdirSync(system.folder).filter((name) => name.includes("drill"))).toEqual([]);
});
