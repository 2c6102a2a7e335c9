// @module-tag compatibility
// @module-tag feature
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { releasedLibrary } from "../../../../test/released/releases.ts";
import * as present from "../../src/index.ts";
import { PREVIOUS_BOOK_VERSION as PREVIOUS, UPGRADE_DELAY_MS as WEEK } from "../../src/internal/index.ts";
import { DAY } from "../fixtures.ts";
import { NOON } from "./desk.ts";
import { collectWarnings, LOGS, newCluster, type Records, storageIn } from "./logs.ts";

const { BOOK_VERSION, openBookmaker } = present;
const released = await releasedLibrary<typeof present>("betting-core");

const versionOf = (book: present.StoredBookmaker) => book.query((core) => core.version);

/** @returns the book's version after a write */
async function write(book: present.StoredBookmaker): Promise<number> {
  await book.deposit({ customer: "ann", amountCents: 1 });
  return await versionOf(book);
}

/** `pass` moves both clocks, and `jump` only the wall clock. */
function newTime() {
  let [now, passed] = [NOON, 0];
  const steady = performance.now.bind(performance);
  const spy = vi.spyOn(performance, "now").mockImplementation(() => steady() + passed);
  onTestFinished(() => spy.mockRestore());
  const jump = (ms: number) => void (now += ms);
  return { clock: () => now, jump, pass: (ms: number) => jump(((passed += ms), ms)) };
}

const older = (version: number) => openBookmaker({ clock: () => NOON, version }).save();

describe.each(["file", "storage", "raft"])("a book over %s", { timeout: 120_000 }, (kind) => {
  test("goes at once to the previous release's version, and to the newest after a week, also while stopped", async () => {
    const [open, { clock, jump }] = [await LOGS[kind]!(), newTime()];
    const versions: number[] = [];
    const from = await older(5);
    for (const pause of [0, WEEK - 1, 1]) {
      jump(pause);
      const book = await open(pause === 0 ? { clock, from } : { clock });
      versions.push(await versionOf(book), await write(book));
      await book.close();
    }
    expect(versions.slice(0, 4)).toEqual([PREVIOUS, PREVIOUS, PREVIOUS, PREVIOUS]);
    expect(versions.at(-1)).toBe(BOOK_VERSION);
  });

  test("begins its week again after a restore", async () => {
    const { clock, jump } = newTime();
    const first = await (await LOGS["storage"]!())({ clock, from: await older(PREVIOUS) });
    await write(first);
    jump(2 * WEEK);
    expect(await write(await (await LOGS[kind]!())({ clock, from: await first.save() }))).toBe(PREVIOUS);
  });
});

describe("a shared book of the previous release", () => {
  async function newShared() {
    const [records, time] = [[] as Records, newTime()];
    const open = (library = present, options: present.BookmakerOptions = {}) =>
      library.openStoredBookmaker({
        storage: storageIn(records),
        shared: true,
        clock: time.clock,
        ...options,
      });
    const old = await open(released);
    await write(old);
    return { ...time, records, open, old };
  }

  test("reaches the newest version a week after the first write, with no call", async () => {
    const { open, pass } = await newShared();
    const [one, other] = [await open(), await open()];
    pass(WEEK);
    expect(await write(one)).toBe(PREVIOUS);
    pass(WEEK - 1);
    expect([await write(other), await write(one)]).toEqual([PREVIOUS, PREVIOUS]);
    pass(1);
    expect([await write(other), await versionOf(one)]).toEqual([BOOK_VERSION, BOOK_VERSION]);
    expect((await (await open()).account("ann")).balanceCents).toBe(5);
  });

  test("serves both releases, and begins its week again when the older one writes", async () => {
    const { open, pass, old } = await newShared();
    const book = await open();
    await write(book);
    pass(6 * DAY);
    // These are enough for a snapshot.
    await Promise.all(Array.from({ length: 3000 }, () => old.deposit({ customer: "bob", amountCents: 1 })));
    pass(2 * DAY);
    expect(await write(book)).toBe(PREVIOUS);
    pass(WEEK - 1);
    await write(book);
    const digests = [book, old, await open(released)].map((each) => each.query((core) => core.digest()));
    expect(new Set(await Promise.all(digests)).size).toBe(1);
    pass(1);
    expect(await write(book)).toBe(BOOK_VERSION);
  });

  test("keeps its week when the clock jumps, also through a restart", async () => {
    const { open, jump, pass } = await newShared();
    const book = await open();
    await write(book);
    pass(DAY);
    jump(30 * DAY);
    expect(await write(book)).toBe(PREVIOUS);
    pass(6 * DAY - 60_000);
    expect(await write(await open())).toBe(PREVIOUS);
    pass(120_000);
    expect(await write(book)).toBe(BOOK_VERSION);
  });

  test("stays at the version that its option names", async () => {
    const { open, pass } = await newShared();
    const book = await open(present, { version: PREVIOUS });
    await write(book);
    pass(2 * WEEK);
    expect([await write(book), await book.upgrade()]).toEqual([PREVIOUS, BOOK_VERSION]);
  });

  test("stops the older release once it is upgraded, which then changes nothing", async () => {
    const { open, old, records } = await newShared();
    await (await open()).upgrade();
    const before = structuredClone(records);
    const failure = {
      code: "storage_unreadable",
      message: expect.stringContaining("runs books up to version 9, not 10"),
    };
    for (const attempt of [() => write(old), () => old.house(), () => open(released)])
      await expect(attempt()).rejects.toMatchObject(failure);
    expect(records).toEqual(before);
  });

  test("opens where it cannot write, and is upgraded by the next write", async () => {
    const records: Records = [];
    const options = { storage: storageIn(records), shared: true };
    await released.openStoredBookmaker({ ...options, version: 6 });
    const lock = vi.fn((work: () => Promise<void>) => work()).mockRejectedValueOnce(new Error("read-only"));
    const book = await present.openStoredBookmaker({ ...options, storage: storageIn(records, { lock }) });
    expect([await versionOf(book), await write(book)]).toEqual([6, PREVIOUS]);
  });
});

test("a cluster waits for its older member, whose writes begin the week again", {
  timeout: 120_000,
}, async () => {
  const [{ open, stores }, { clock, jump }, warnings] = [await newCluster(), newTime(), collectWarnings()];
  const openOld = (at: number) => open(at, { clock }, {}, released);
  const [, , old] = await Promise.all([0, 1, 2].map(openOld));
  const restart = async (at: number) => {
    await stores[at]!.close({ transfer: true });
    return await open(at, { clock });
  };
  await restart(1);
  await write(await restart(0));
  jump(6 * DAY);
  await write(old!);
  jump(2 * DAY);
  expect([await write(await restart(0)), warnings.filter((text) => /cannot go to/.test(text))]).toEqual([
    PREVIOUS,
    [],
  ]);
  jump(WEEK);
  expect([await write(await restart(0)), await versionOf(old!)]).toEqual([PREVIOUS, PREVIOUS]);
  expect(warnings.join()).toContain("a member runs an older release");
  await restart(2);
  jump(WEEK);
  const book = await restart(0);
  expect(await write(book)).toBe(BOOK_VERSION);
  expect((await book.account("ann")).balanceCents).toBe(5);
  await stores[2]!.close({ transfer: true });
  await expect(openOld(2)).rejects.toThrow("start this node with a newer program");
});
