// @module-tag long
import { freePort, newFolder, testFetch, waitFor } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { newestBook } from "../../../betting-core/test/fixtures.ts";
import { snapshotWithImages, stateOf } from "../../../betting-core/test/support/reload.ts";
import { probedWhile } from "../../src/app/load-progress.ts";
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

test("a loading node is live while it makes progress, and frees its port afterwards", async () => {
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
  expect((await get("/healthz")).status).toBe(503);
  machine.loadSteps++;
  expect((await get("/healthz")).status).toBe(200);
  opening.resolve("log");
  expect(await probed).toBe("log");
  await expect(get("/healthz")).rejects.toThrow("fetch failed");
});
