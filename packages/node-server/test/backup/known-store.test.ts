import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { StoreRecord } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { beforeEach, expect, test, vi } from "vitest";
import { placeOf } from "../../src/backup/places/place.ts";
import { sparingDisk } from "../../src/backup/places/sparing-disk.ts";
import { KnownStore } from "../../src/backup/store/known-store.ts";
import { StoreKeeper } from "../../src/backup/store/store-keeper.ts";
import { BookNotes, noteText } from "../../src/backup/succession/notes.ts";
import { endBook } from "../../src/backup/succession/rivals.ts";
import { SuccessionWatch } from "../../src/backup/succession/succession-watch.ts";
import { MemoryPlace } from "../support/memory-place.ts";
import { SITE_KEY } from "../support/simulated-site.ts";
import { holdOf, permissionsOf } from "../support/permissions.ts";

const ID = "a".repeat(16);
const bytes = () => Readable.from([Buffer.of(1)]);
const folderAt = (address: string) => Object.assign(new MemoryPlace(), { address });
const movedTo = async (place: MemoryPlace) => (await new BookNotes(place, ID).read("store"))?.says.movedTo;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["performance"] });
  return () => vi.useRealTimers();
});

/** Node "a" leads a book that has taken the store `old`. */
async function newBook(ids = ["a"]) {
  const [old, fresh] = [folderAt("/old"), folderAt("/new")];
  const book = { id: ID, record: undefined as StoreRecord | undefined };
  const nodes = new Map<string, { store: KnownStore; keeper: StoreKeeper }>();
  function start(nodeId: string, place: MemoryPlace | undefined) {
    const members = ids.map((id) => ({ nodeId: id, voter: true }));
    const status = { nodeId, members, role: nodeId === "a" ? "leader" : "follower", ready: true, term: 1 };
    const log = { status: () => status as never, now: Date.now };
    const onChanged = vi.fn();
    const store = new KnownStore({ place, record: () => book.record, onChanged });
    const others = () => [...nodes].filter(([id]) => id !== nodeId);
    const keeper = new StoreKeeper({
      store,
      place,
      log,
      placeAt: (address) => (address === old.address ? old : fresh),
      peers: () =>
        new Map(others().map(([id, other]) => [id, { reachable: true, store: other.store.report! }])),
      receiptKey: () => SITE_KEY,
      record: {
        read: () => book.record,
        writableAs: () => book.id,
        replace: async (_last, next) => void (book.record = next),
      },
    });
    nodes.set(nodeId, { store, keeper });
    return { store, keeper, log, onChanged };
  }
  async function settle(): Promise<void> {
    for (let round = 0; round < 3; round++) {
      vi.advanceTimersByTime(300_000);
      for (const { keeper } of nodes.values()) await keeper.step();
      await nextTurn();
    }
  }
  const [a] = ids.map((id) => start(id, old));
  await settle();
  return { book, old, fresh, start, settle, a: a! };
}

test("an emptied store gets no write, also after a restart, until its objects are back", async () => {
  const { old, start, settle, a } = await newBook();
  const objects = [...old.objects];
  old.objects.clear();
  await expect(a.store.place!.put("entry", bytes())).rejects.toThrow("lacks what this book has written");
  const { store, onChanged } = start("a", old);
  await settle();
  expect([store.report?.fault, old.objects.size]).toEqual(["gone", 0]);
  for (const object of objects) old.objects.set(...object);
  await settle();
  expect([store.fault, onChanged.mock.calls.length]).toEqual([undefined, 1]);
});

test("the backup starts over at a folder that has kept its note, but lost the last object", async () => {
  const { old, a } = await newBook();
  for (const name of ["first", "second"]) await a.store.place!.put(name, bytes());
  expect(a.onChanged).not.toHaveBeenCalled();
  old.objects.delete("second");
  await a.store.place!.put("third", bytes());
  expect(a.onChanged).toHaveBeenCalledOnce();
});

test("payouts wait for an emptied store until a person accepts it, and the lost one then counts no more", async () => {
  const { old, settle, a } = await newBook();
  const watch = new SuccessionWatch({
    permissions: permissionsOf(),
    ...a,
    place: a.store.place,
    bookId: () => ID,
    receiptKey: SITE_KEY,
    completeAgoMs: () => 0,
    peers: () => [],
    onWarning: () => undefined,
  });
  const notes = new BookNotes(a.store.place!, ID);
  const pays = async () => {
    await settle();
    for (const step of ["look", "signLife", "look"] as const) await watch[step](notes).catch(() => undefined);
    return holdOf(watch) === undefined;
  };
  expect(await pays()).toBe(true);
  const objects = [...old.objects];
  old.objects.clear();
  expect([await pays(), holdOf(watch)]).toEqual([false, expect.stringContaining("storage lacks")]);
  expect([await a.keeper.accept(), await a.keeper.accept()]).toMatchObject([
    { isNew: true },
    { isNew: false },
  ]);
  expect(await pays()).toBe(true);
  for (const object of objects) old.objects.set(...object);
  expect(await pays()).toBe(false);
});

test("a folder that only one machine has not mounted cannot be accepted", async () => {
  const { start } = await newBook(["a", "b"]);
  expect(await start("b", folderAt("/old")).keeper.accept()).toEqual({
    refusal: expect.stringContaining("a still finds the backup storage"),
  });
});

test("the backup moves only with most voters, and takes a mark along", async () => {
  const { book, old, fresh, start, settle } = await newBook(["a", "b", "c"]);
  const a = start("a", fresh);
  await settle();
  expect([a.store.report?.fault, fresh.objects.size]).toEqual(["elsewhere", 0]);
  expect(await a.keeper.accept()).toHaveProperty("refusal");
  await endBook({ notes: new BookNotes(old, ID), key: SITE_KEY }, { at: 1 });
  start("b", fresh);
  await settle();
  expect([await movedTo(old), await new BookNotes(fresh, ID).mark(SITE_KEY)]).toEqual(["/new", { at: 1 }]);
  start("c", fresh);
  start("a", old);
  await settle();
  expect(book.record).toMatchObject({ address: "/new", left: [] });
});

test("a store that was away gets its note later, and loses it when the book comes back", async () => {
  const { book, old, start, settle } = await newBook();
  old.isDown = true;
  start("a", undefined);
  await settle();
  expect(book.record?.left).toMatchObject([{ address: "/old" }]);
  old.isDown = false;
  await settle();
  expect([await movedTo(old), book.record?.left]).toEqual(["", []]);
  const { store } = start("a", old);
  await settle();
  expect([await movedTo(old), store.fault]).toEqual([undefined, undefined]);
});

test("another name for the same store is no move", async () => {
  const { book, old, start, settle } = await newBook();
  start("a", Object.assign(folderAt("/link"), { objects: old.objects }));
  await settle();
  expect([await movedTo(old), book.record]).toMatchObject([undefined, { address: "/link", left: [] }]);
});

test.each(["a recovery", "a move there and back"])(
  "%s does not make an empty folder the store",
  async (way) => {
    const { book, old, fresh, start, settle } = await newBook();
    old.objects.clear();
    if (way === "a recovery") book.id = "b".repeat(16);
    else {
      start("a", fresh);
      await settle();
    }
    const { keeper } = start("a", old);
    await expect(settle()).rejects.toThrow("lacks what this book has written");
    expect([old.objects.size, await keeper.accept()]).toMatchObject([0, { isNew: true }]);
  },
);

test("a copy on the book's own disk leaves 256 MiB free", async () => {
  const put = (free: number) =>
    sparingDisk(placeOf(newFolder(), {}, ""), newFolder(), async () => free).put("entry", bytes());
  await put((256 << 20) + 1);
  await expect(put(256 << 20)).rejects.toThrow("is on the book's own disk");
});

test("a bucket's address leads to the same bucket under other settings, and has no password", () => {
  const login = { AWS_ACCESS_KEY_ID: "id", AWS_SECRET_ACCESS_KEY: "hush" };
  const { address = "" } = placeOf(
    "s3://bucket/a b/c/",
    { ...login, AWS_ENDPOINT_URL: "https://id:hush@s3.example/" },
    "",
  );
  expect(address).toBe("s3://bucket/a%20b/c?endpoint=https://s3.example&region=us-east-1");
  expect(placeOf(address, { ...login, AWS_REGION: "other" }, "").address).toBe(address);
});

test("the note of a move is read and written as its golden file has it", () => {
  const golden = readFileSync(new URL("../golden/moved-note-1.txt", import.meta.url), "latin1");
  const says = { at: 1, movedTo: "/mnt/büro" };
  const note = new BookNotes(new MemoryPlace(), ID).parse("store", golden);
  expect([note?.says, note?.isSignedBy(SITE_KEY), noteText(ID, "store", says, SITE_KEY)]).toEqual([
    says,
    true,
    golden,
  ]);
});
