// @module-tag feature
// The cases that the system simulator cannot play: older books, other keys, cloned processes, and a day of storage requests.
import { createPublicKey } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { type Command, SYSTEM } from "@quorumbook/betting-core";
import { LEADERSHIPS_MAX } from "@quorumbook/betting-core/internal";
import { createBackupKey } from "@quorumbook/server-kit";
import { expect, onTestFinished, test, vi } from "vitest";
import { BookCopy, NO_SNAPSHOT } from "../../src/backup/book-copy.ts";
import { ClaimGuard } from "../../src/backup/history/claim-guard.ts";
import { HistoryState } from "../../src/backup/history/history-state.ts";
import { HistoryWatch } from "../../src/backup/history/history-watch.ts";
import { prune } from "../../src/backup/prune.ts";
import { Secrets } from "../../src/backup/secrets.ts";
import { Shipment } from "../../src/backup/shipment.ts";
import { BookNotes } from "../../src/backup/succession/notes.ts";
import { receiptKeyFor } from "../../src/security/receipt-key.ts";
import { BettingStateMachine } from "../../src/replication/book/betting-state-machine.ts";
import { Deadline } from "../../src/replication/log/deadline.ts";
import { beginComparison } from "../../src/security/accounts-witness.ts";
import { MemoryPlace } from "../support/memory-place.ts";
import { permissionsOf } from "../support/permissions.ts";

const [KEY, OTHER_KEY] = [receiptKeyFor("ours", "hush"), receiptKeyFor("ours", "other")];
const publicKeys = [(await createBackupKey()).publicKey];
const TICK: Command = { type: "expire", actor: SYSTEM };
const OPEN = {
  type: "openBook",
  actor: SYSTEM,
  openingBankroll: 1_000,
  welcomeBalance: 0,
  refuseUnsafePricing: false,
} as Command;
let clock = Date.now() + 3_600_000;

type Entry = { index: number; at: number; version: number; command?: Command };

/** A cluster of one node that starts on a copy of this log. */
async function start(
  place: MemoryPlace,
  image: readonly Entry[] = [],
  {
    logsLeadership = true,
    version = 8,
    key = KEY,
    retired = [] as (typeof KEY)[],
    dataDir = undefined as string | undefined,
  } = {},
) {
  const [machine, entries] = [new BettingStateMachine(), [] as Entry[]];
  const append = (entry: Entry) => ({
    index: entries.push(entry),
    applied: entry.command && machine.apply(entry as Required<Entry>),
  });
  const log = {
    status: () => ({
      role: "leader",
      leader: "a",
      ready: true,
      term: 1,
      commitIndex: entries.length,
      appliedIndex: entries.length,
    }),
    now: () => clock,
    barrier: async () => entries.length,
    submit: async (command: Command) => append({ index: entries.length + 1, at: ++clock, version, command }),
    committedAfter: async (index: number) => entries.slice(index).map(({ index, at }) => ({ index, at })),
  };
  image.forEach(append);
  if (image.length === 0) await log.submit(OPEN);
  const permissions = permissionsOf(() => ({ history: watch }));
  const shared = { machine, permissions, log: log as never };
  const state = new HistoryState({ ...shared, clusterId: "ours", dataDir, onWarning: expect.unreachable });
  const retiredKeys = () => retired.map((one) => createPublicKey(one));
  const watch: HistoryWatch = new HistoryWatch({
    ...shared,
    state,
    place,
    receiptKey: () => key,
    retiredKeys,
    peers: () => new Map(),
    onAlarm() {},
  });
  const [copy, notes] = [watch.copyIn(place, state.bookId!), new BookNotes(place, state.bookId!)];
  const secrets = new Secrets(
    publicKeys,
    () => ({ clusterId: "ours", receiptKey: "k" }),
    new URL("http://auth.example"),
  );
  const look = () => (watch.startOver(), watch.mayUpload(copy.id).catch(() => false));
  await look();
  await expect.poll(() => (watch.advanceStart(), watch.isCompared), { interval: 1 }).toBe(true);
  if (logsLeadership && permissions.allows("duties")) await watch.beginLeadership();
  watch.advanceStart();
  const hasServed = permissions.allows("write");
  async function write(count = 1) {
    for (let left = count; left > 0; left--) await log.submit(TICK);
    const from = {
      ...shared,
      book: () => machine.book,
      files: undefined,
      secrets,
      publicKeys,
      history: watch,
    };
    if (await look()) await (await Shipment.begin(copy, from)).sendEntries();
  }
  const beat = () =>
    notes.writeSign(1, { at: clock, index: entries.length, completeAt: { book: 0, accounts: 0 } }, key);
  return {
    machine,
    watch,
    log,
    permissions,
    copy,
    notes,
    hasServed,
    append,
    look,
    write,
    beat,
    image: () => [...entries],
  };
}

/** A book that has written five entries since its image was taken. */
async function imaged(options = {}) {
  const place = new MemoryPlace();
  const original = await start(place, [], options);
  await original.write();
  const image = original.image();
  await original.write(5);
  return { place, original, image };
}

test.each([4, 7, 8])(
  "a reverted book of version %i is behind, writes nothing, and stays so without its storage",
  async (version) => {
    const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-history-"));
    onTestFinished(() => rmSync(dataDir, { recursive: true }));
    const { place, original, image } = await imaged({ version });
    await original.beat();
    const names = [...place.objects.keys()];
    const { permissions, hasServed } = await start(place, image, { version, dataDir });
    expect(hasServed).toBe(false);
    expect(() => permissions.require("payout")).toThrow(/behind.* 5 log entries/);
    expect([...place.objects.keys()]).toEqual(names);
    expect((await start(new MemoryPlace(), image, { version, dataDir })).hasServed).toBe(false);
  },
);

test("an older book that has overtaken its backup holds payouts permanently, and leaves the backup alone", async () => {
  const { place, image } = await imaged({ version: 7 });
  const names = [...place.objects.keys()];
  const offline = await start(new MemoryPlace(), image, { version: 7 });
  await offline.write(20);
  const reverted = await start(place, offline.image(), { version: 7 });
  await reverted.write(20);
  expect([...place.objects.keys()]).toEqual(names);
  const { hasServed, watch } = await start(new MemoryPlace(), reverted.image(), { version: 7 });
  expect([hasServed, watch.alarm?.kind]).toEqual([true, "forked"]);
});

test("an upgrade raises no alarm, keeps the old names up to the first leadership, and an image from before it is behind", async () => {
  const { place, original } = await imaged({ version: 7 });
  const upgraded = await start(place, original.image());
  await upgraded.log.submit(TICK);
  await upgraded.watch.beginLeadership();
  await upgraded.write();
  expect(upgraded.watch.alarm).toBeUndefined();
  const objects = await Array.fromAsync(
    upgraded.copy.entriesAfter(NO_SNAPSHOT),
    ({ last, position }) => `${last} ${position?.index ?? "none"}`,
  );
  expect(objects).toEqual(["2 none", "7 none", "8 none", "10 10"]);
  expect((await start(place, original.image(), { version: 7 })).watch.isBehind).toBe(true);
});

test("a fork that an older release has left in the storage raises no alarm", async () => {
  const { place, original } = await imaged({ version: 7 });
  const now = vi.spyOn(Date, "now").mockReturnValue(clock + 1);
  onTestFinished(() => now.mockRestore());
  place.objects.set(original.copy.entriesName(3, { index: 4, at: clock }), Buffer.of());
  expect((await start(place, original.image(), { version: 7 })).watch.alarm).toBeUndefined();
});

test("a deposed leader that finds its successor's entries raises no alarm", async () => {
  const { place, original } = await imaged();
  const successor = await start(place, original.image());
  await successor.write();
  original.log.barrier = () => Promise.reject(new Error("no leader"));
  expect([await original.look(), original.watch.alarm]).toEqual([false, undefined]);
  original.log.barrier = async () =>
    successor.image().slice(original.image().length).map(original.append).at(-1)!.index;
  await original.look();
  expect([original.image(), original.watch.alarm]).toEqual([successor.image(), undefined]);
});

test.each([
  ["a retired key stops nothing", [OTHER_KEY], undefined],
  ["an unknown key holds only payouts", [], "forked"],
])("a copy with %s", async (_, retired, kind) => {
  const { place, original } = await imaged();
  await (await start(place, original.image(), { key: OTHER_KEY })).write();
  const { hasServed, watch } = await start(place, original.image(), { retired });
  expect([hasServed, watch.alarm?.kind]).toEqual([true, kind]);
});

/** A book with a guard on its claims. `ask` is one request, and each check ends with a call of `barrier`. */
async function guarded() {
  const { place, original } = await imaged();
  const storage = { token: "first" };
  const barrier = vi.fn(original.log.barrier);
  const listen = vi.fn<BettingStateMachine["listen"]>();
  const guard = new ClaimGuard({
    watch: original.watch,
    machine: { listen },
    log: { barrier },
    storageToken: () => storage.token,
  });
  onTestFinished(() => guard.startOver());
  const ask = async (paymentId: number, waitMs?: number) =>
    (await guard.awaitCheck(paymentId, new Deadline(waitMs)))();
  const apply = (type: string, changed: boolean) =>
    listen.mock.calls[0]![0].onApplied({
      command: { type, paymentId: 1 },
      applied: { outcome: { status: "accepted", changed } },
    } as never);
  /** Lets a request time out during its check, and returns the function that ends that check. */
  async function stall(paymentId: number): Promise<() => void> {
    const [reached, end] = [Promise.withResolvers<void>(), Promise.withResolvers<number>()];
    barrier.mockImplementationOnce(() => (reached.resolve(), end.promise));
    expect(await ask(paymentId, 0)).toBe(false);
    await reached.promise;
    return () => end.resolve(0);
  }
  return { ...original, place, storage, barrier, guard, ask, apply, stall };
}

function sleepMachine(ms: number): void {
  const later = Date.now() + ms;
  const now = vi.spyOn(Date, "now").mockReturnValue(later);
  onTestFinished(() => now.mockRestore());
}

test("a claim notices the clone of a running process, which has the same leadership", async () => {
  const { place, ask, write, image, copy, permissions } = await guarded();
  expect(await ask(1)).toBe(true);
  await write(2);
  const index = image().length - 1;
  place.objects.set(copy.entriesName(index, { index, at: clock + 5 }), Buffer.of());
  expect([await ask(2), permissions.refusal("payout")]).toEqual([false, "forkedAlike"]);
});

test("claims and their retries share a check that outlives its request, although the log grows", async () => {
  const { ask, apply, stall, barrier, log } = await guarded();
  const finish = await stall(1);
  const others = [2, 3].map((id) => ask(id));
  await log.submit(TICK);
  apply("claimPayment", false);
  finish();
  expect(await Promise.all([ask(1), ...others])).toEqual([true, true, true]);
  expect(barrier).toHaveBeenCalledTimes(1);
});

test("a withdrawal that is released and claimed again waits for the backup again", async () => {
  const { ask, apply, log, write } = await guarded();
  expect(await ask(1)).toBe(true);
  await log.submit(TICK);
  apply("releasePayment", true);
  expect(await ask(1, 50)).toBe(false);
  await write(0);
  expect(await ask(1)).toBe(true);
});

test("a claim that reaches the backup during a check needs the next one", async () => {
  const { ask, stall, write, barrier } = await guarded();
  const finish = await stall(1);
  await write();
  const later = ask(2);
  finish();
  expect([await later, barrier.mock.calls.length]).toEqual([true, 2]);
});

test.each<[string, (book: Awaited<ReturnType<typeof guarded>>) => unknown]>([
  ["a new leadership", ({ watch }) => watch.beginLeadership()],
  ["another storage", ({ storage }) => (storage.token = "second")],
  ["a storage that has lost objects", ({ guard }) => guard.startOver()],
  [
    "a new book id",
    ({ watch }) => watch.state.logAcceptance({ from: "", bookId: "b".repeat(16), completeUntil: 1 }),
  ],
  ["the end of the lease", () => sleepMachine(60_000)],
])("%s discards a check, whether it is finished or still runs", async (_, change) => {
  for (const isFinished of [true, false]) {
    const book = await guarded();
    const finish = await book.stall(1);
    if (isFinished) finish();
    const isConfirmed = await book.guard.awaitCheck(1, new Deadline(isFinished ? undefined : 0));
    expect(isConfirmed()).toBe(isFinished);
    await change(book);
    finish();
    await nextTurn();
    expect(isConfirmed()).toBe(false);
  }
});

test("a check that hangs is replaced after a lease", async () => {
  const { ask, stall } = await guarded();
  await stall(1);
  sleepMachine(60_000);
  expect(await ask(1)).toBe(true);
});

test.each([7, 8])(
  "an idle book of version %i adds at most 150 requests a day to a bucket",
  async (version) => {
    const { place, original } = await imaged({ version });
    const list = vi.spyOn(Object.assign(place, { failsIfGone: true }), "list");
    const [began, now] = [performance.now(), vi.spyOn(performance, "now")];
    onTestFinished(() => now.mockRestore());
    for (let ms = 0; ms < 86_400_000; ms += 20_000) {
      now.mockReturnValue(began + ms);
      await original.watch.mayUpload(original.copy.id);
    }
    expect(list.mock.calls.length).toSatisfy((count: number) => count > 100 && count <= 150);
  },
);

test("a copy does not upload its election's no-op under the leadership that it shares with the original", async () => {
  const { place, original } = await imaged();
  const image = original.image();
  const noop = { index: image.length + 1, at: image.at(-1)!.at, version: 8 };
  const copy = await start(place, [...image, noop], { logsLeadership: false });
  await copy.write(0);
  await copy.watch.beginLeadership();
  await copy.write();
  await original.write();
  await original.write();
  expect(original.watch.alarm).toMatchObject({ kind: "forked", last: { index: copy.image().length } });
  expect((await original.copy.endAfter(NO_SNAPSHOT)).index).toBe(original.image().length);
});

test.each([
  ["behindBackup", false],
  ["forkedAlike", false],
  ["trial", false],
  ["forked", true],
  ["fenced", true],
])("with the condition %s, the leader uploads: %s", async (condition, uploads) => {
  const { place, original } = await imaged();
  const { size } = place.objects;
  original.permissions.has = (asked) => asked === condition;
  await original.write();
  expect(place.objects.size > size).toBe(uploads);
});

test("pruning keeps the newest announcement", async () => {
  const { place, original } = await imaged();
  const { copy, notes, write } = await start(place, original.image());
  await write();
  for (const index of [5, 10])
    place.objects.set(copy.snapshotName({ index, at: 1, forgotten: 0 }), Buffer.of());
  const [, newest] = await notes.announcements();
  await prune(copy, [], 2, 2);
  expect(await notes.announcements()).toEqual([newest]);
});

test("the longest announcement can be read back", async () => {
  const notes = new BookNotes(new MemoryPlace(), "a".repeat(16));
  const leaderships = Array.from({ length: LEADERSHIPS_MAX }, (_, at) => ({
    id: `${at}`.padStart(16, "0"),
    after: 1e14 + at,
  }));
  await notes.announce({ index: 2e14, leaderships }, 1, KEY);
  expect((await notes.readAnnouncement((await notes.announcements())[0]!))?.says.leaderships).toEqual(
    leaderships,
  );
});

test("names and announcements have the format of their golden file", async () => {
  const [place, id] = [new MemoryPlace(), "a".repeat(16)];
  const history = { index: 9, leaderships: [{ id: "b".repeat(16), after: 2 }] };
  const copy = new BookCopy(place, id, { history: () => history, key: () => KEY });
  await new BookNotes(place, id).announce(history, 1, KEY);
  const lines = [
    copy.entriesName(3, { index: 10, at: 1 }),
    copy.snapshotName({ index: 5, at: 1, forgotten: 0 }),
    copy.accountsName(1),
    copy.accountChangesName(1, 2),
    ...[...place.objects].flat(),
  ];
  expect(lines.join("\n")).toBe(readFileSync(new URL("../golden/positions-1.txt", import.meta.url), "utf8"));
});

test("alarms, accepted losses and the position of the accounts are stored as in their golden file", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-history-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const { machine, log, watch } = await start(new MemoryPlace(), [], { dataDir, version: 9 });
  const [from, bookId] = [watch.state.bookId!, "b".repeat(16)];
  const last = { leadership: "c".repeat(16), index: 9 };
  const alarm = {
    kind: "forked",
    bookId,
    index: 3,
    missing: "6 log entries",
    completeUntil: 2,
    last,
  } as const;
  await watch.state.logAcceptance({ from, bookId, completeUntil: 1 });
  await watch.state.raise(alarm);
  await watch.state.logAlarm(alarm);
  const sources = { machine, gateway: log, log: { ...log, now: () => 7 }, clusterId: "ours" };
  const position = { baseline: 1, change: { id: 5, at: 6 }, revocation: { id: 3, at: 4 } };
  await beginComparison(sources as never)!.conclude({ position, loss: "revocation" });
  const lines = [
    `history.json ${readFileSync(join(dataDir, "history.json"), "utf8")}`,
    ...machine.book.clusterRecords().map(({ name, text }) => `${name} ${text}`),
  ];
  expect(lines.join("\n")).toBe(readFileSync(new URL("../golden/rollbacks-1.txt", import.meta.url), "utf8"));
  const { state } = (await start(new MemoryPlace(), [], { dataDir })).watch;
  expect([state.bookId, state.alarm]).toEqual([bookId, alarm]);
});
