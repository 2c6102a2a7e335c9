// @module-tag long
// What only a replicated book has: other nodes, other clocks, other releases and unknown outcomes.
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { freeAddress, newFolder } from "@quorumbook/test-support";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { RaftError, restoreBackup } from "@quorumbook/raft-store";
import { BookMachine } from "../../src/bookmaker/replicated/book-machine.ts";
import { decodeEntry, encodeEntry } from "../../src/bookmaker/replicated/log-entry.ts";
import { BOOK_VERSION, openBookmaker, userId } from "../../src/index.ts";
import { NOON, ODDS } from "./desk.ts";
import { collectWarnings, newCluster } from "./logs.ts";

/** With it, two of three nodes begin a cluster. */
const MAJORITY = { begin: "majority" } as const;
const DEPOSIT = { customer: "ann", amountCents: 5000 };

describe("a replicated book", { timeout: 120_000 }, () => {
  test("does not resend a call with a key whose outcome is unknown, and stays open", async () => {
    const { open, stores } = await newCluster(1);
    const book = await open(0);
    const submitWith = stores[0]!.submitWith.bind(stores[0]);
    vi.spyOn(stores[0]!, "submitWith").mockImplementationOnce((entry, submitter) =>
      submitWith(entry, {
        ...submitter,
        applied: () => submitter.failed(new RaftError("RAFT_OUTCOME_UNKNOWN", "lost")),
      }),
    );
    await expect(book.deposit({ ...DEPOSIT, key: "first" })).rejects.toMatchObject({ code: "write_failed" });
    expect((await book.account("ann")).balanceCents).toBe(5000);
    const last = book.ask({ text: "Closing?", answers: ["Yes", "No"] });
    await book.close();
    expect((await last).status).toBe("open");
    for (const call of [book.house(), book.deposit(DEPOSIT)])
      await expect(call).rejects.toMatchObject({ code: "book_closed" });
  });

  test("waits for a quorum to open, and serves no read without one", async () => {
    const [{ open, stores }, warnings] = [await newCluster(), collectWarnings()];
    const opening = open(0, {}, { ...MAJORITY, timeoutMs: 500 });
    await expect.poll(() => warnings.join()).toContain("waiting for its cluster");
    await open(1, {}, MAJORITY);
    const book = await opening;
    await stores[1]!.close();
    await expect(book.house()).rejects.toMatchObject({ code: "storage_busy" });
  });

  test("is upgraded only once every node supports the version", async () => {
    const { open, stores } = await newCluster();
    const release = (max: number) => ({ machineVersions: { min: 1, max, initial: 7 } });
    const [book] = await Promise.all(
      [BOOK_VERSION, BOOK_VERSION, 7].map((max, at) => open(at, {}, release(max))),
    );
    await expect(book!.upgrade()).rejects.toMatchObject({
      code: "storage_busy",
      cause: { code: "RAFT_VERSION_UNSUPPORTED" },
    });
    await stores[2]!.close({ transfer: true });
    const updated = await open(2);
    await updated.deposit(DEPOSIT);
    expect(await updated.query((core) => core.version)).toBeLessThan(BOOK_VERSION);
    await expect.poll(() => book!.upgrade()).toBe(BOOK_VERSION);
    expect(await updated.query((core) => core.version)).toBe(BOOK_VERSION);
  });

  test("takes its options and its time from the log, whatever a node has", async () => {
    const [{ open }, warnings] = [await newCluster(), collectWarnings()];
    await Promise.all([0, 1].map((at) => open(at, { clock: () => NOON, welcomeCents: 100 }, MAJORITY)));
    const late = await open(2, { clock: () => NOON + 3_600_000, welcomeCents: 999 });
    const match = await late.offerMatch({ home: "Ajax", away: "PSV", odds: ODDS });
    expect(await late.settle({ match, score: [1, 0] })).toMatchObject({
      status: "settled",
      startsAt: new Date(NOON),
    });
    expect((await late.deposit(DEPOSIT)).balanceCents).toBe(5100);
    expect(warnings).toEqual([expect.stringContaining("welcomeCents: 999 was ignored")]);
  });

  test("that began with a backup replaces a dead member by one that lacks the backup", async () => {
    const old = openBookmaker();
    old.deposit(DEPOSIT);
    const [{ open, stores, members }, from] = [await newCluster(), await old.save()];
    await Promise.all([0, 1].map((at) => open(at, { from }, MAJORITY)));
    const n3 = await freeAddress();
    const [book] = await Promise.all([
      open(3, {}, { join: true, members: { ...members, n3 } }),
      stores[0]!.replaceMember("n2", "n3", n3),
    ]);
    await stores[1]!.close({ transfer: true });
    expect((await book.deposit(DEPOSIT)).balanceCents).toBe(10_000);
  });

  test("says why the others refuse a node", async () => {
    const [{ open, stores }, warnings] = [await newCluster(), collectWarnings()];
    await Promise.all([0, 1].map((at) => open(at, {}, { ...MAJORITY, secret: "right" })));
    const opening = open(2, {}, { secret: "wrong", timeoutMs: 100 });
    await expect.poll(() => warnings.join("\n")).toMatch(/raft-store n2: .*secret/);
    await expect.poll(() => warnings.join()).toContain("waiting for its cluster");
    expect(warnings.join()).not.toContain("majority");
    stores[2]!.replaceSecret("right");
    await expect(opening).resolves.toBeDefined();
  });

  test("two nodes that lost their folders open no second book", async () => {
    const [{ open, stores, folder }, warnings] = [await newCluster(), collectWarnings()];
    const [book] = await Promise.all([0, 1, 2].map((at) => open(at)));
    await book!.deposit(DEPOSIT);
    await Promise.all(stores.splice(0).map((store) => store.close()));
    for (const at of [1, 2]) rmSync(join(folder, `${at}`), { recursive: true });

    const openings = Promise.allSettled([0, 1, 2].map((at) => open(at)));
    await expect.poll(() => Object.keys(stores)).toHaveLength(3);
    await expect.poll(() => warnings.join("\n")).toMatch(/raft-store n[12]: .*data directory/);
    await expect(stores[1]!.readBarrier({ timeoutMs: 3000 })).rejects.toMatchObject({ retry: "safe" });
    expect(stores[1]!.status().waitsFor).toEqual(["n0"]);
    await Promise.all(stores.map((store) => store.close()));
    expect((await openings).map(({ status }) => status)).not.toContain("fulfilled");
  });

  test.each([
    ["takes a snapshot after 4 MiB of log", {}, true],
    ["leaves snapshots to the store's own option", { snapshotAfterBytes: 64 << 20 }, false],
  ])("%s", async (_what, tuning, isTaken) => {
    const { open, stores } = await newCluster(1);
    const snapshots = vi.spyOn(BookMachine.prototype, "snapshot");
    onTestFinished(() => snapshots.mockRestore());
    const book = await open(0, {}, tuning);
    // An open book skips these entries.
    for (let entry = 0; entry < 9; entry++) await stores[0]!.submit({ backup: "x".repeat(1 << 19) });
    await book.deposit(DEPOSIT);
    expect(snapshots).toHaveBeenCalledTimes(Number(isTaken));
  });

  test("gives a current backup at any time", async () => {
    const { open, stores, members } = await newCluster(1);
    const book = await open(0);
    await Array.fromAsync((await stores[0]!.backup())!.data);
    await book.deposit(DEPOSIT);
    const restored = { clusterId: "restored", nodeId: "n0", dataDir: newFolder(), members };
    await restoreBackup({ ...restored, source: (await stores[0]!.backup())!.data });
    await book.close();
    expect((await (await open(0, {}, restored)).account("ann")).balanceCents).toBe(5000);
  });
});

test("a first member that lacks the backup with which its log begins is told what to do", () => {
  const machine = new BookMachine({}, undefined);
  expect(() => machine.apply({ command: { backup: "other" }, at: NOON })).toThrow('the same bytes in "from"');
});

test("a recorded log keeps its bytes, and replays to the same money", () => {
  const golden = JSON.parse(
    readFileSync(new URL("../golden/replicated-log-v1.json", import.meta.url), "utf8"),
  );
  const machine = new BookMachine({}, undefined);
  for (const [at, text] of golden.entries) {
    const command = decodeEntry(Buffer.from(text, "base64"));
    expect(Buffer.from(encodeEntry(command)).toString("base64")).toBe(text);
    machine.apply({ at, command });
  }
  expect([machine.book.account(userId("ann"))!.balance, machine.digest()]).toEqual([
    golden.balance,
    golden.digest,
  ]);
});

test("a leader whose clock is a year ahead closes no question", { timeout: 120_000 }, async () => {
  collectWarnings();
  const [{ open, stores }, day] = [await newCluster(), 86_400_000];
  const [book] = await Promise.all([
    open(0, {}, { wallClock: () => Date.now() + 365 * day }),
    open(1),
    open(2),
  ]);
  await stores[0]!.transferLeadership("n0");
  await book.ask({ text: "Rain?", answers: ["Yes", "No"], closesAt: new Date(Date.now() + day) });
  await book.deposit({ customer: "ann", amountCents: 5 });
  expect(await book.questions({ status: "open" })).toHaveLength(1);
});
