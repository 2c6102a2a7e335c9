// @module-tag feature
import { generateKeyPairSync } from "node:crypto";
import { Readable } from "node:stream";
import { BookCopy, BookNotes, endBook } from "@quorumbook/node-server/operations";
import { createBackupKey } from "@quorumbook/server-kit";
import { expect, onTestFinished, test, vi } from "vitest";
import { MemoryPlace } from "../../../node-server/test/support/memory-place.ts";
import { simulateTime } from "../../../node-server/test/support/simulated-site.ts";
import { booksIn, booksTable, chooseBook } from "../../src/operator/backup/choose-book.ts";
import { lineOf } from "../../src/operator/backup/line-of-books.ts";
import { giveBack } from "../../src/operator/backup/succession-commands.ts";
import { takingAddress } from "../../src/operator/backup/take-address.ts";

const [A, B, C] = ["a", "b", "c"].map((letter) => letter.repeat(16)) as [string, string, string];
const newKey = () => generateKeyPairSync("ed25519").privateKey;
const ours = newKey();
const progress = () => undefined;
const open = (_name: string, data: AsyncIterable<Uint8Array>) => data;

/** A book that has run between two times, with an entry for each index after `start` up to `end`. */
async function book(
  place: MemoryPlace,
  id: string,
  [start, end] = [0, 10],
  [from, until] = [100, 200],
  key = ours,
) {
  const copy = new BookCopy(place, id);
  const put = (name: string, text = "") => place.put(name, Readable.from([Buffer.from(text)]));
  await put(copy.keysName, JSON.stringify({ receiptKey: key.export({ format: "pem", type: "pkcs8" }) }));
  if (start > 0) await put(copy.snapshotName({ index: start, at: start, forgotten: 0 }));
  if (end > 0) await put(copy.entriesName(start + 1, { index: end, at: until }));
  await put(copy.accountsName(from));
  const notes = new BookNotes(place, id);
  let at = until;
  const sign = (more = {}) =>
    notes.write("alive", { at: at++, index: end, completeAt: { book: at, accounts: at }, ...more }, key);
  await sign();
  /** From now on, each read finds a new sign of life. */
  const live = (more = {}) => {
    const get = place.get.bind(place);
    vi.spyOn(place, "get").mockImplementation(async (name) => {
      await sign({ hasStopped: place.objects.has(`books/${id}.ended`), ...more });
      return await get(name);
    });
  };
  const follow = async (source: string, ...replaced: { notes: BookNotes; key: typeof ours }[]) => {
    for (const old of replaced) await endBook(old, { at: from, successor: id });
    await notes.write(
      "began",
      { at: from, from: source, replaced: replaced.map((old) => old.notes.id) },
      key,
    );
  };
  return { notes, key, live, follow };
}

async function site() {
  const place = new MemoryPlace();
  const takeover = { place, key: ours, from: A, replaces: false, startsNow: true, progress, watchMs: 1 };
  return { place, takeover, a: await book(place, A) };
}

const fail = () => Promise.reject(new Error("no room"));

test("a silent book is ended once the restore has succeeded, and only if that starts a system", async () => {
  const { takeover, a } = await site();
  await expect(takingAddress(takeover, fail)).rejects.toThrow("no room");
  expect(await takingAddress({ ...takeover, startsNow: false }, async (ids) => ids)).toEqual([]);
  expect(await a.notes.mark()).toBeUndefined();
  expect(await takingAddress(takeover, async (ids) => ids)).toEqual([A]);
  expect(await a.notes.mark(ours)).toBeDefined();
});

test("a living book is ended only with --replace, before the backup is read, and goes on if that fails", async () => {
  const { takeover, a } = await site();
  a.live();
  await expect(takingAddress(takeover, fail)).rejects.toThrow(/is still running.*--trial.*--replace/);
  const replacing = { ...takeover, replaces: true };
  await expect(takingAddress(replacing, fail)).rejects.toThrow("no room");
  expect(await a.notes.mark()).toBeUndefined();
  expect(await takingAddress(replacing, () => a.notes.mark(ours))).toBeDefined();
});

test("the confirmation of an earlier mark does not count for this one", async () => {
  const time = simulateTime(1_000);
  const { takeover, a } = await site();
  a.live({ hasStopped: true, stoppedBy: 1 });
  const replacing = takingAddress({ ...takeover, replaces: true }, async () => "restored");
  await expect(time.during(replacing)).rejects.toThrow("has not confirmed");
});

test("a restore that starts nothing succeeds next to a living book, warns of it, and leaves no mark", async () => {
  const { takeover, a } = await site();
  a.live();
  const said: string[] = [];
  const rehearsal = { ...takeover, startsNow: false, progress: (line: string) => void said.push(line) };
  expect(await takingAddress(rehearsal, async (ids) => ids)).toEqual([]);
  expect([said.at(-1), await a.notes.mark()]).toEqual([
    expect.stringMatching(/is still running.*--trial/),
    undefined,
  ]);
});

test("a living book of the release before, which reads no mark, is not replaced", async () => {
  // Only 300 ms of its watch are left, and they must not pass before it begins.
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const { place, takeover, a } = await site();
  // Its sign of life is from before the operator went back to that release.
  const copyAccounts = (at: number) => place.put(new BookCopy(place, A).accountsName(at), Readable.from([]));
  await copyAccounts(Date.now() - 39_700);
  const said = () => void copyAccounts(Date.now());
  await expect(takingAddress({ ...takeover, replaces: true, progress: said }, fail)).rejects.toThrow(
    "Stop it first",
  );
  expect(await a.notes.mark()).toBeUndefined();
});

test("a second restore of an old book does not overlook its living successor", async () => {
  const { place, takeover, a } = await site();
  const b = await book(place, B, [10, 20], [300, 400]);
  await b.follow(A, a);
  b.live();
  await expect(takingAddress(takeover, fail)).rejects.toThrow(`book ${B} is still running`);
});

test("a restore from before a rotation finds the book by its history, and warrants its mark", async () => {
  const place = new MemoryPlace();
  const rotated = async (id: string, origin: string) => {
    const { notes, key } = await book(place, id, undefined, undefined, newKey());
    const receiptKey = `origin: ${origin}\nretired: key handover\n${key.export({ format: "pem", type: "pkcs8" })}`;
    await place.put(
      new BookCopy(place, id).keysName,
      Readable.from([Buffer.from(JSON.stringify({ receiptKey }))]),
    );
    return notes;
  };
  const [own, strangers] = [await rotated(A, "ours"), await rotated(B, "theirs")];
  const [offSite, line] = [await createBackupKey(), await lineOf(place, open, "origin: ours\n")];
  const takeover = { ...(await site()).takeover, place, from: undefined, offSite: [offSite], line };
  expect(await takingAddress(takeover, async (_ids, marks) => Object.keys(marks))).toEqual([A]);
  expect((await own.read("ended"))?.hasWarrantOf([offSite.publicKey])).toBe(true);
  expect(await strangers.mark()).toBeUndefined();
});

test("a lifted mark ends the successor, also one with a key of its own", async () => {
  const { place, a } = await site();
  const lift = (more = {}) => giveBack(place, open, { book: A, watchMs: 1, ...more }, progress);
  await expect(lift()).rejects.toThrow("is not fenced");
  await expect(lift({ book: "../x" })).rejects.toThrow("has no book");
  const b = await book(place, B, [10, 20], [300, 400], newKey());
  await b.follow(A, a);
  b.live();
  await expect(lift()).rejects.toThrow("--replace");
  expect(await lift({ replace: true })).toEqual([B]);
  expect([await a.notes.mark(), (await b.notes.mark(b.key))?.successor]).toEqual([undefined, A]);
  expect((await a.notes.read("began"))?.says.hasGap).toBe(true);
  expect((await chooseBook(place, undefined, {})).id).toBe(A);
});

test("after restores to a time, the last book is chosen, and an earlier target finds the book of that time", async () => {
  const { place, a } = await site();
  const b = await book(place, B, [8, 20], [300, 400]);
  await b.follow(A, a);
  await (await book(place, C, [5, 7], [500, 600])).follow(A, b);
  const chosen = async (target: object) => (await chooseBook(place, undefined, target)).id;
  const targets = [{}, { time: 500 }, { time: 499 }, { time: 299 }, { index: 5 }, { index: 4 }];
  expect(await Promise.all(targets.map(chosen))).toEqual([C, C, B, A, C, A]);
  expect(booksTable(await booksIn(place))).toMatch(new RegExp(`^${B} .* ${A} +${C}$`, "m"));
});

test("a successor that burnt before its first upload gives way to the book before it", async () => {
  const { place, a } = await site();
  await (await book(place, B, [0, 0], [300, 300])).follow(A, a);
  expect((await chooseBook(place, undefined, {})).id).toBe(A);
});
