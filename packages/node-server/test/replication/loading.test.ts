// @module-tag long
import { readFileSync } from "node:fs";
import { freePort, newFolder, testFetch, waitFor } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { newestBook } from "../../../betting-core/test/fixtures.ts";
import { snapshotWithImages, stateOf } from "../../../betting-core/test/support/reload.ts";
import { probedWhile, progressHeaders } from "../../src/app/load-progress.ts";
import { BettingStateMachine } from "../../src/replication/book/betting-state-machine.ts";
import { indexesJob, mayTrustIndexes } from "../../src/replication/book/indexes-job.ts";

test("a wrong stored index stops the node, and its next start rebuilds it and takes a snapshot", async () => {
  const [book, dataDir] = [newestBook(), newFolder()];
  stateOf.get(book)!.multiplesIndex.cost = 1;
  const start = async () => {
    const [machine, takeSnapshot, onFatal] = [new BettingStateMachine(), vi.fn(), vi.fn()];
    machine.trustsIndexes = mayTrustIndexes(dataDir);
    await machine.restore(snapshotWithImages(book).encode());
    await indexesJob({ takeSnapshot } as never, machine, dataDir, onFatal).run(new AbortController().signal);
    const { cost } = stateOf.get(machine.book)!.multiplesIndex;
    return { cost, snapshots: takeSnapshot.mock.calls.length, fatal: onFatal.mock.calls[0]?.[0].message };
  };
  expect(await start()).toEqual({
    cost: 1,
    snapshots: 0,
    fatal: expect.stringContaining("the index of multiples"),
  });
  expect(await start()).toEqual({ cost: 0, snapshots: 1, fatal: undefined });
  expect(mayTrustIndexes(dataDir)).toBe(true);
});

test("a loading node passes the Kubernetes probes while it makes progress, and frees its port afterwards", async () => {
  const manifest = readFileSync(
    new URL("../../../../deploy/kubernetes/quorumbook.yaml", import.meta.url),
    "utf8",
  );
  // The game node is the manifest's first container.
  const paths = ["startup", "liveness", "readiness"].map(
    (probe) => new RegExp(`${probe}Probe: .*?path: (/\\w+)`).exec(manifest)![1]!,
  );
  const [machine, port, opening] = [
    new BettingStateMachine(),
    await freePort(),
    Promise.withResolvers<string>(),
  ];
  const probed = probedWhile(opening.promise, machine, "127.0.0.1", port);
  const get = (path: string) => testFetch(`http://127.0.0.1:${port}${path}`);
  machine.loadedBytes = 5 << 20;
  const { status, headers } = await waitFor("it listens", () => get("/readyz"));
  expect([status, headers.get("book-loading")]).toEqual([503, "is loading its book (5 MiB, step 0)"]);
  const later = performance.now() + 301_000;
  const clock = vi.spyOn(performance, "now").mockReturnValue(later);
  onTestFinished(() => clock.mockRestore());
  const probe = () => Promise.all(paths.map(async (path) => (await get(path)).status));
  expect(await probe()).toEqual([503, 503, 503]);
  machine.loadSteps++;
  expect(await probe()).toEqual([200, 200, 503]);
  opening.resolve("log");
  expect(await probed).toBe("log");
  await expect(get("/healthz")).rejects.toThrow("fetch failed");
});

test("a load yields to the event loop, and each turn sees new progress", async () => {
  const [machine, seen] = [new BettingStateMachine(), [] as Record<string, string>[]];
  const chunks = snapshotWithImages(newestBook()).encode();
  // Each step uses up its time slice.
  const clock = vi.spyOn(performance, "now").mockImplementation(() => 10 * machine.loadSteps);
  onTestFinished(() => clock.mockRestore());
  let turn = setImmediate(function look() {
    seen.push(progressHeaders(machine));
    turn = setImmediate(look);
  });
  await machine.restore(chunks).finally(() => clearImmediate(turn));
  expect(new Set(seen.map((headers) => headers["book-progress"])).size).toBe(machine.loadSteps);
  expect(seen.at(-1)!["book-loading"]).toContain("is loading its book");
  expect(progressHeaders(machine)).not.toHaveProperty("book-loading");
});
