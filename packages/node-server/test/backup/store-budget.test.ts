// @module-tag long
// What a book asks of its store, and the two laws that come before that budget.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { createBook } from "@quorumbook/betting-core";
import { createBackupKey } from "@quorumbook/server-kit";
import { expect, onTestFinished, test, vi } from "vitest";
import { ContinuousBackup } from "../../src/backup/continuous-backup.ts";
import { Secrets } from "../../src/backup/secrets.ts";
import { BookNotes } from "../../src/backup/succession/notes.ts";
import { endBook, liftMark, livingAmong, rivalsIn, silenceOf } from "../../src/backup/succession/rivals.ts";
import { MemoryPlace } from "../support/memory-place.ts";
import { SITE_KEY, simulatedSite, simulateTime } from "../support/simulated-site.ts";
import { testJobs } from "../support/test-jobs.ts";
import { holdOf, permissionsOf } from "../support/permissions.ts";

const [A, B] = ["a", "b"].map((letter) => letter.repeat(16)) as [string, string];
const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];

/** Counts requests as S3 would. A list counts as a read, and a deletion as a write. */
class CountingPlace extends MemoryPlace {
  reads = 0;
  writes = 0;
  readonly versions = new Map<string, number>();
  versionsMax = Number.POSITIVE_INFINITY;

  override async put(name: string, data: AsyncIterable<Uint8Array>) {
    this.writes += 1;
    const version = (this.versions.get(name) ?? 0) + 1;
    if (version > this.versionsMax) throw new Error("MaxVersionsExceeded");
    this.versions.set(name, version);
    await super.put(name, data);
  }

  override get(name: string) {
    this.reads += 1;
    return super.get(name);
  }

  override list(folder: string, after?: string) {
    this.reads += 1;
    return super.list(folder, after);
  }

  override remove(names: readonly string[]) {
    this.writes += Math.ceil(names.length / 1_000);
    return super.remove(names);
  }

  override sweep() {
    this.reads += 1;
    return super.sweep();
  }

  async counted(work: () => Promise<unknown>) {
    [this.reads, this.writes] = [0, 0];
    await work();
    return { reads: this.reads, writes: this.writes };
  }
}

class Bucket extends CountingPlace {
  readonly failsIfGone = true;
}

function restoredFrom(from: string) {
  const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-budget-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  writeFileSync(join(dataDir, "origin.json"), JSON.stringify({ from }));
  return { dataDir };
}

/** The continuous backup of a book with one entry, whose accounts never change. */
async function idleBackup(place: MemoryPlace, role: () => string): Promise<ContinuousBackup> {
  const publicKeys = [(await createBackupKey()).publicKey];
  const status = { commitIndex: 1, lastIndex: 1, snapshotIndex: 0, ready: true, term: 1 };
  const log = {
    status: () => ({ ...status, role: role() }),
    now: () => Date.now(),
    takeSnapshot: async () => (status.snapshotIndex = 1),
    committedAfter: async () => [{ index: 1, at: Date.now(), version: 5, command: Buffer.of(1) }],
    backup: async () => ({ index: 1, at: Date.now(), bytes: 1, data: Readable.from([Buffer.of(1)]) }),
  };
  const keys = () => ({ clusterId: "c", receiptKey: "k" });
  const copy = Buffer.concat(
    await Array.fromAsync(new Secrets(publicKeys, keys, new URL("http://auth")).keys()!),
  );
  const secrets = new Secrets(publicKeys, keys, new URL("http://auth"), async (url, { headers }) =>
    "if-none-match" in headers || url.pathname.endsWith("/changes")
      ? new Response(null, { status: 304 })
      : new Response(copy, {
          headers: { "content-type": "application/octet-stream", etag: "1", "accounts-up-to": "1" },
        }),
  );
  const book = createBook();
  const backup = new ContinuousBackup({
    permissions: permissionsOf(),
    log: log as never,
    book: () => book,
    files: undefined,
    secrets,
    publicKeys,
    place,
    keepMs: 7 * DAY,
    bookId: () => A,
    jobs: testJobs(),
  });
  backup.start();
  onTestFinished(() => void backup.stop());
  return backup;
}

test("an idle book of three machines makes at most 2 500 reads and 2 500 writes a day, and rewrites no key", async () => {
  const time = simulateTime(5_000);
  const place = new Bucket();
  await new BookNotes(place, A).write("store", { at: 1, token: "known" }, SITE_KEY);
  const { nodes } = simulatedSite(place, A, { token: "known" });
  const [backup] = await Promise.all(nodes.map(({ role }) => idleBackup(place, role)));
  // Encryption takes real time.
  while ((["book", "accounts", "archive"] as const).some((part) => backup!.completeAgoMs(part) === undefined))
    await time.pass(5_000);
  await time.pass(HOUR);
  const before = new Map(place.versions);
  // A cashier that asks the leader for an unsent withdrawal all day never finds a lapsed lease, and so causes no read.
  const holds = new Set<string | undefined>();
  const { reads, writes } = await place.counted(() =>
    time.pass(DAY, () => holds.add(holdOf(nodes[0]!.standing))),
  );
  expect([...holds]).toEqual([undefined]);
  expect(reads).toBeLessThanOrEqual(2_500);
  expect(writes).toBeLessThanOrEqual(2_500);
  expect([...place.versions].filter(([name, count]) => count > (before.get(name) ?? 1))).toEqual([]);
  expect(place.objects.size).toBeLessThan(70);
  expect(backup!.report?.failing).toBe(false);
  expect(nodes.map(({ standing }) => [standing.signFailure, standing.ended])).toEqual(
    nodes.map(() => [undefined, undefined]),
  );
});

test("a book whose mark was once lifted is as quiet as any other", async () => {
  const time = simulateTime(5_000);
  const place = new CountingPlace();
  simulatedSite(place, A);
  const own = { notes: new BookNotes(place, A), key: SITE_KEY };
  await endBook(own, { at: 1 });
  await time.pass(MINUTE);
  await liftMark(own, { at: 2, replaced: [] });
  await time.pass(MINUTE);
  expect((await place.counted(() => time.pass(HOUR))).reads).toBeLessThan(75);
});

test("an idle node lets its lease lapse, which is no fault, and reads the mark before it offers a payout", async () => {
  const time = simulateTime();
  const place = new CountingPlace();
  const site = simulatedSite(place, A);
  await time.pass(3 * MINUTE);
  const rest = { hold: expect.any(String), lease: "idle" };
  expect(site.nodes.map(({ standing }) => ({ hold: holdOf(standing), lease: standing.lease }))).toMatchObject(
    [rest, rest, rest],
  );
  expect(await site.pays()).toBe(true);
  expect((await place.counted(() => site.pays())).reads).toBe(0);
  await time.pass(MINUTE);
  place.isDown = true;
  expect([await site.pays(), site.nodes[1]!.standing.lease]).toEqual([false, "lost"]);
  place.isDown = false;
  await time.pass(2_000);
  expect(await site.pays()).toBe(true);
});

test("a store that does not answer keeps a payout waiting for three seconds, and then holds it", async () => {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A, { nodes: 1 });
  await time.pass(3 * MINUTE);
  vi.spyOn(place, "get").mockReturnValue(new Promise(() => undefined));
  vi.spyOn(place, "put").mockReturnValue(new Promise(() => undefined));
  const { standing } = site.nodes[0]!;
  expect([await time.during(site.pays()), standing.lease]).toEqual([false, "lost"]);
  await time.pass(2 * MINUTE);
  expect(standing.signFailure).toBe("the backup storage does not respond");
});

test.each([0, 1])("while the book takes writes, node %i sees a mark within five seconds", async (number) => {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A);
  await time.pass(3 * MINUTE);
  await time.pass(1_000, () => site.bet(number));
  await endBook({ notes: new BookNotes(place, A), key: SITE_KEY }, { at: 1 });
  await time.pass(5_000, () => site.bet(number));
  expect(site.bet(number)).toBe(false);
});

test("all nodes of an idle book see a mark within a minute, and a lift when they are asked to write", async () => {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A);
  const own = { notes: new BookNotes(place, A), key: SITE_KEY };
  await time.pass(3 * MINUTE);
  await endBook(own, { at: 1 });
  await time.pass(MINUTE + 1_000);
  expect(site.nodes.map((_, number) => site.bet(number))).toEqual([false, false, false]);
  await time.pass(11 * MINUTE);
  await liftMark(own, { at: 2, replaced: [] });
  await time.pass(6_000, () => site.bet(2));
  expect(site.nodes.map((_, number) => site.bet(number))).toEqual([true, true, true]);
});

const RHYTHMS = [
  ["idle at a folder", {}, MemoryPlace],
  ["idle at a bucket", {}, Bucket],
] as const;

test.each(
  RHYTHMS.flatMap(([name, ...rest]) => [0, 20_000, 59_000].map((ms) => [name, ms, ...rest] as const)),
)(
  "a book that is %s and its successor never both pay, if its last read was %i ms before the restore",
  async (_, readAgoMs, rhythm, Store) => {
    const time = simulateTime(1_000);
    const place: MemoryPlace = new Store();
    const old = simulatedSite(place, A, rhythm);
    await time.pass(3 * MINUTE);
    expect(await old.pays()).toBe(true);
    await time.pass(readAgoMs);
    // Its signs fail, so it is taken for dead. It reads for as long as there is no mark, and never learns of its end.
    const put = place.put.bind(place);
    vi.spyOn(place, "put").mockImplementation(async (name, data) => {
      if (name.startsWith(`${A}/`) || name === `books/${A}.alive`) throw new Error("refused");
      if (name === `books/${A}.ended`) for (const { faults } of old.nodes) faults.lacksStore = true;
      await put(name, data);
    });
    const next = simulatedSite(place, B, restoredFrom(A));
    const payers: string[] = [];
    await time.pass(4 * MINUTE, async () => {
      const now = `${(await old.pays()) ? "old" : ""}${(await next.pays()) ? "new" : ""}`;
      if (now !== "" && now !== payers.at(-1)) payers.push(now);
    });
    expect(payers).toEqual(["old", "new"]);
  },
);

test("an idle book offers nothing after a mark that it has not looked for yet", async () => {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A);
  await time.pass(3 * MINUTE);
  await endBook({ notes: new BookNotes(place, A), key: SITE_KEY }, { at: 1 });
  expect(await site.pays()).toBe(false);
});

test("no restore takes a living book for dead: not when it falls idle, wakes or elects", async () => {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A);
  const watches: Promise<unknown>[] = [];
  const watch = () =>
    void watches.push(rivalsIn(place, [SITE_KEY], {}).then((rivals) => livingAmong(rivals)));
  const elect = async (leader: number): Promise<void> => {
    site.log.leader = -1;
    await time.pass(5_000, watch);
    Object.assign(site.log, { leader, term: site.log.term + 1, behindMs: site.log.behindMs + HOUR });
  };
  await time.pass(2_000);
  for (const event of [() => undefined, () => site.bet(1), () => elect(1)]) {
    await event();
    for (let left = 150_000; left > 0; left -= 2_500) await time.pass(2_500).then(watch);
  }
  const found = await time.during(Promise.all(watches));
  expect(found.filter((living) => living === undefined)).toEqual([]);
});

test.each([
  ["busy", 15_000, 30_000],
  ["idle", 120_000, 3 * MINUTE],
])("a book that was %s counts as dead after %i ms", async (_, watchMs, ranMs) => {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A);
  await time.pass(ranMs);
  site.burn();
  // A login copies the accounts between two signs.
  place.objects.set(`${A}/accounts/${String(Date.now() + 45_000).padStart(16, "0")}.age`, Buffer.of());
  const rivals = await rivalsIn(place, [SITE_KEY], {});
  expect(rivals.map((rival) => silenceOf(rival))).toEqual([watchMs]);
  expect(await time.during(livingAmong(rivals))).toBeUndefined();
});

test("a backup whose only sign states no interval, as release 0.3.0 left it, counts as dead after 20 seconds", async () => {
  const time = simulateTime();
  const [written, place] = [new MemoryPlace(), new MemoryPlace()];
  const site = simulatedSite(written, A);
  await time.pass(30_000);
  site.burn();
  const { everyMs, ...sign } = (await new BookNotes(written, A).lastSign())!;
  expect(everyMs).toBeDefined();
  await new BookNotes(place, A).write("alive", sign, SITE_KEY);
  const rivals = await rivalsIn(place, [SITE_KEY], {});
  expect(rivals.map((rival) => silenceOf(rival))).toEqual([20_000]);
  expect(await time.during(livingAmong(rivals))).toBeUndefined();
});

test("the leader replaces an anchor that was deleted", async () => {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A);
  await time.pass(3 * MINUTE);
  place.objects.clear();
  expect(await site.pays()).toBe(false);
  await time.pass(MINUTE + 2_000);
  expect(await site.pays()).toBe(true);
});
