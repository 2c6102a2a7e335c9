import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createBackupKey } from "@quorumbook/server-kit";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { BookNotes } from "../../src/backup/succession/notes.ts";
import { isSignedOffSite, signOffSite } from "../../src/backup/succession/off-site-key.ts";
import { endBook, liftMark, newMark } from "../../src/backup/succession/rivals.ts";
import {
  SuccessionWatch,
  type SuccessionWatchOptions,
} from "../../src/backup/succession/succession-watch.ts";
import { receiptKeyFile, receiptKeyFor } from "../../src/security/receipt-key.ts";
import { MemoryPlace } from "../support/memory-place.ts";
import { holdOf, permissionsOf } from "../support/permissions.ts";

const [A, B, C] = ["a", "b", "c"].map((letter) => letter.repeat(16)) as [string, string, string];
const key = receiptKeyFor("ours", "hush");
const otherKey = receiptKeyFor("theirs", "hush");
const pass = (ms: number) => vi.advanceTimersByTime(ms);
let place: MemoryPlace;

beforeEach(() => {
  place = new MemoryPlace();
  vi.useFakeTimers({ toFake: ["Date", "performance"] });
  return () => vi.useRealTimers();
});

function folder(origin?: object): string {
  const path = mkdtempSync(join(tmpdir(), "quorumbook-standing-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  if (origin) writeFileSync(join(path, "origin.json"), JSON.stringify(origin));
  return path;
}

/** The leader of a book, whose clock may be wrong. */
function node(id: string, more: Partial<SuccessionWatchOptions> = {}, aheadMs = 0) {
  const notes = new BookNotes(place, id);
  const standing = new SuccessionWatch({
    permissions: permissionsOf(),
    log: {
      status: () => ({ role: "leader", ready: true, term: 1, commitIndex: 7 }) as never,
      now: () => Date.now() + aheadMs,
    },
    bookId: () => id,
    receiptKey: key,
    place,
    completeAgoMs: () => 0,
    peers: () => [],
    onWarning: () => undefined,
    watchMs: 1,
    ...more,
  });
  const look = () => standing.look(notes).catch(() => undefined);
  const live = async () => {
    await look();
    await standing.signLife(notes);
    await look();
  };
  return { standing, notes, key, look, live, takeOver: () => standing.takeOver(notes) };
}

async function running(id: string, more?: Partial<SuccessionWatchOptions>, aheadMs?: number) {
  const one = node(id, more, aheadMs);
  await one.live();
  await one.takeOver();
  return one;
}

const restored = (from: string) => ({ dataDir: folder({ from }) });

test("a book pays for one minute after it has read the store, and never without a read", async () => {
  const a = node(A);
  await a.look();
  expect(holdOf(a.standing)).toContain("has not read the backup storage");
  await a.live();
  place.isDown = true;
  pass(59_999);
  await a.look();
  expect(holdOf(a.standing)).toBeUndefined();
  pass(1);
  expect(holdOf(a.standing)).toContain("quorumbook lift-hold");
  place.isDown = false;
  await a.look();
  expect(holdOf(a.standing)).toBeUndefined();
});

test("a starting node holds its payouts, and blames the store only if that fails or gives no lease for long", async () => {
  const [a, b] = [node(A), node(B)];
  expect([a.standing.lease, holdOf(a.standing)]).toEqual(["pending", expect.any(String)]);
  await a.look();
  pass(14_999);
  expect([a.standing.lease, holdOf(a.standing)]).toEqual(["pending", expect.any(String)]);
  pass(1);
  expect(a.standing.lease).toBe("lost");
  place.isDown = true;
  await b.look();
  expect(b.standing.lease).toBe("lost");
});

test("the sleep of a machine counts for that minute, and so does a slow read", async () => {
  const a = await running(A);
  vi.setSystemTime(Date.now() + 60_000);
  expect(holdOf(a.standing)).toBeDefined();
  const slow = a.look();
  pass(60_000);
  await slow;
  expect(holdOf(a.standing)).toBeDefined();
});

test("a book without a backup holds nothing, and a trial pays nothing", () => {
  const alone = node(A, { place: undefined }).standing;
  expect([holdOf(alone), alone.hasLooked]).toEqual([undefined, true]);
  for (const trial of [{ isTrial: true }, { dataDir: folder({ isTrial: true }) }]) {
    const { standing } = node(B, trial);
    standing.lift(60_000);
    expect(holdOf(standing)).toContain("trial");
    expect(permissionsOf(() => ({ succession: standing })).allows("notify")).toBe(false);
  }
});

test.each([-86_400_000, 0, 86_400_000])(
  "an old book that is cut off and its successor never pay at the same time (clock %i ms ahead)",
  async (aheadMs) => {
    const a = await running(A);
    const b = await running(B, restored(A), aheadMs);
    const payers = new Set<string>();
    for (let second = 0; second <= 60; second++) {
      payers.add([a, b].flatMap(({ standing, notes }) => (holdOf(standing) ? [] : notes.id)).join());
      pass(1_000);
      await b.live();
    }
    expect([...payers]).toEqual([A, B]);
    await a.look();
    expect(a.standing.ended).toContain(`the book ${B} has taken over its backup storage`);
  },
);

test("a restored book pays nothing before it has left its mark, and does not wait again after a later restart", async () => {
  await running(A);
  const origin = restored(A);
  const b = node(B, origin);
  await b.live();
  expect(holdOf(b.standing)).toContain("not yet taken over its backup storage");
  await b.takeOver();
  pass(600_000);
  expect(holdOf((await running(B, origin)).standing)).toBeUndefined();
});

test("a restore ends every book of its line, and leaves a stranger's alone", async () => {
  const stranger = await running("d".repeat(16), { receiptKey: otherKey });
  const a = await running(A);
  const b = await running(B, restored(A));
  await running(C, restored(A));
  expect((await a.notes.mark(key))?.successor).toBe(B);
  expect((await b.notes.mark(key))?.successor).toBe(C);
  expect(await stranger.notes.mark()).toBeUndefined();
});

test("a cluster that was not given the old receipt key signs the mark with it all the same", async () => {
  const a = await running(A);
  const { dataDir } = restored(A);
  writeFileSync(join(dataDir, "receipts.key"), receiptKeyFile(key, "origin"));
  await running(B, { dataDir, receiptKey: otherKey });
  await a.look();
  expect(a.standing.ended).toContain(B);
});

test("a restored book that finds the old one alive ends itself", async () => {
  const a = await running(A);
  const b = node(B, { ...restored(A), watchMs: 20 });
  await b.live();
  const get = place.get.bind(place);
  // The old book writes its next sign right after the first was read.
  vi.spyOn(place, "get").mockImplementation(async (name) => {
    const found = await get(name);
    pass(10_000);
    await a.standing.signLife(a.notes);
    return found;
  });
  await b.takeOver();
  expect([await a.notes.mark(), b.standing.ended]).toEqual([undefined, expect.stringContaining(A)]);
});

test("a mark counts only with the book's signature, under its own name", async () => {
  const a = await running(A);
  await endBook({ notes: new BookNotes(place, B), key }, { at: 1 });
  await endBook({ notes: a.notes, key: otherKey }, { at: 1 });
  const texts = [`${A}.ended`, `${B}.ended`, `${A}.alive`].map((name) => place.objects.get(`books/${name}`)!);
  for (const text of [...texts, "", "null\n", '{"at":1e99}\nx', "x".repeat(70_000)]) {
    place.objects.set(`books/${A}.ended`, Buffer.from(text));
    await a.standing.look(a.notes);
    expect(a.standing.ended).toBeUndefined();
  }
});

test("a book stays ended without the store and without the mark, until that is lifted", async () => {
  const dataDir = folder();
  const a = await running(A, { dataDir });
  await endBook(a, { at: 5 });
  await a.look();
  place.isDown = true;
  const again = node(A, { dataDir });
  await again.look();
  again.standing.lift(60_000);
  expect(holdOf(again.standing)).toContain("This book was fenced");
  place.isDown = false;
  await liftMark(a, { at: Date.now(), replaced: [B] });
  await place.remove([`books/${A}.ended`]);
  await a.look();
  expect([a.standing.ended, holdOf(a.standing)]).toEqual([
    undefined,
    expect.stringContaining("60 more seconds"),
  ]);
  await endBook(a, { at: 5 });
  await a.look();
  await place.remove([`books/${A}.ended`]);
  await a.look();
  expect(a.standing.ended).toBeDefined();
});

test("an admin's lift ends by itself, and holds on the other nodes too", () => {
  const first = node(A).standing;
  const second = node(A, {
    peers: () => [{ role: "leader", reachable: true, holdLiftedUntil: first.liftedUntil ?? 0 }],
  }).standing;
  first.lift(120_000);
  first.lift(1);
  second.notePeerReports();
  pass(119_999);
  expect([holdOf(first), holdOf(second)]).toEqual([undefined, undefined]);
  pass(1);
  expect([holdOf(first), holdOf(second)]).not.toContain(undefined);
});

test("a node skips the minute after a takeover only if another has waited out that same takeover", async () => {
  const [first, at] = [await running(A), Date.now()];
  await first.notes.write("began", { at, replaced: [B] }, first.key);
  let takeoverWaitedOut = at - 1;
  const late = node(A, { peers: () => [{ role: "leader", reachable: true, takeoverWaitedOut }] });
  await late.look();
  expect(holdOf(late.standing)).toContain("60 more seconds");
  late.standing.lift(1);
  expect(late.standing.takeoverWaitedOut).toBeUndefined();
  pass(1);
  takeoverWaitedOut = at;
  late.standing.notePeerReports();
  expect([holdOf(late.standing), late.standing.takeoverWaitedOut]).toEqual([undefined, at]);
});

test("a node that joins a restored book before its takeover waits for that, and for the minute after it", async () => {
  await running(A);
  const at = Date.now();
  const [leader, joined] = [node(B, restored(A)), node(B, { restoredAt: () => at })];
  await leader.live();
  await joined.look();
  expect(holdOf(joined.standing)).toContain("not yet taken over");
  await leader.takeOver();
  await joined.look();
  expect(holdOf(joined.standing)).toContain("60 more seconds");
  pass(60_000);
  await joined.look();
  expect(holdOf(joined.standing)).toBeUndefined();
});

test("a joined node that finds no note of the takeover pays once another has waited, or after ten minutes", async () => {
  const at = Date.now();
  const reports = [{ role: "leader", reachable: true, takeoverWaitedOut: at } as const];
  const told = await running(B, { restoredAt: () => at, peers: () => reports });
  expect(holdOf(told.standing)).toBeUndefined();
  reports.pop();
  expect(holdOf(told.standing)).toBeUndefined();
  pass(599_999);
  const alone = await running(B, { restoredAt: () => at });
  expect(holdOf(alone.standing)).toContain("not yet taken over");
  pass(1);
  expect(holdOf(alone.standing)).toBeUndefined();
});

test("a new leader whose backup fails does not call it complete", async () => {
  const { notes } = await running(A);
  const at = Date.now();
  pass(3_600_000);
  await running(A, { completeAgoMs: () => undefined });
  expect(await notes.lastSign()).toMatchObject({ at: Date.now(), completeAt: { book: at } });
});

test("an ended book says that it has stopped only after all its nodes can have read the mark", async () => {
  const a = await running(A);
  await endBook(a, { at: 1 });
  await a.look();
  const said = [];
  for (let round = 0; round < 2; round++) {
    pass(10_000);
    await a.live();
    said.push((await a.notes.lastSign())?.hasStopped);
  }
  expect(said).toEqual([undefined, true]);
});

const [offSite, thiefs] = [await createBackupKey(), await createBackupKey()];

test("a backup key signs, whichever sign its point has", async () => {
  for (let count = 0; count < 12; count++) {
    const pair = await createBackupKey();
    const signature = signOffSite(pair, "this");
    expect(isSignedOffSite(pair.publicKey, "this", signature)).toBe(true);
    expect(isSignedOffSite(pair.publicKey, "that", signature)).toBe(false);
    expect(isSignedOffSite(offSite.publicKey, "this", signature)).toBe(false);
  }
});

test("a mistyped backup key proves nothing", () => {
  const mistyped = offSite.publicKey.slice(0, -1) + (offSite.publicKey.endsWith("q") ? "p" : "q");
  expect(isSignedOffSite(mistyped, "this", signOffSite(offSite, "this"))).toBe(false);
});

describe("a book with an off-site key", () => {
  const guarded = { publicKeys: [offSite.publicKey] };
  const stateOf = async ({ standing, look }: ReturnType<typeof node>) => {
    await look();
    return standing.ended ? "ended" : holdOf(standing)?.includes("lift-mark") ? "pays nothing" : "runs";
  };

  test("only stops its payouts for a mark without that key's warrant", async () => {
    const a = await running(A, guarded);
    const marks = [
      { at: 1 },
      await newMark(a.notes, 2, [thiefs]),
      await newMark(new BookNotes(place, B), 3, [offSite]),
      { ...(await newMark(a.notes, 4, [offSite])), at: 5 },
      { at: 6, warrant: [null, "", {}] as never },
    ];
    a.standing.lift(60_000);
    for (const mark of marks) {
      await endBook(a, mark);
      expect(await stateOf(a)).toBe("pays nothing");
    }
    await liftMark(a, { at: 7, replaced: [], hasGap: true });
    expect([await stateOf(a), a.standing.gapFrom]).toEqual(["runs", undefined]);
  });

  test("pays nothing after a recovery elsewhere, even once its key is replaced, until the operator lifts that", async () => {
    const own = { ...guarded, dataDir: folder() };
    const a = await running(A, own);
    await running(B, { ...guarded, dataDir: folder({}) });
    expect(await stateOf(a)).toBe("pays nothing");
    const rotated = await running(A, { ...own, receiptKey: otherKey });
    expect(await stateOf(rotated)).toBe("pays nothing");
    await liftMark(a, { at: 1, replaced: [] }, [offSite]);
    expect(await stateOf(rotated)).toBe("runs");
  });

  test("ignores its retired key, and is ended by a restore that has only that key and a warrant", async () => {
    const a = await running(A, { ...guarded, receiptKey: otherKey, retiredKeys: () => [key] });
    await endBook(a, { at: 1 });
    expect(await stateOf(a)).toBe("runs");
    await running(B, {
      ...guarded,
      dataDir: folder({ marks: { [A]: await newMark(a.notes, 2, [offSite]) } }),
    });
    expect([await stateOf(a), a.standing.ended]).toEqual(["ended", expect.stringContaining(B)]);
  });

  test("is revived only by that key, and no copy of an earlier mark ends it again", async () => {
    const own = { ...guarded, dataDir: folder() };
    const a = await running(A, own);
    const marks = [await newMark(a.notes, 1, [offSite]), await newMark(a.notes, 2, [offSite])];
    for (const mark of marks) {
      await endBook(a, mark);
      await liftMark(a, { at: 5, replaced: [] }, [thiefs]);
      expect(await stateOf(a)).toBe("ended");
      await liftMark(a, { at: 5, replaced: [], hasGap: true }, [offSite]);
      expect([await stateOf(a), a.standing.gapFrom]).toEqual(["runs", mark.at]);
    }
    await place.remove([`books/${A}.began`]);
    for (const mark of marks) {
      await endBook(a, mark);
      expect(await stateOf(node(A, own))).toBe("runs");
    }
  });

  test("ends by its own key only before it has begun, which a deleted note does not bring back", async () => {
    const own = { ...guarded, ...restored(A) };
    const b = await running(B, own);
    await place.remove([`books/${B}.began`]);
    await endBook(b, { at: 1 });
    expect(await stateOf(node(B, own))).toBe("pays nothing");
    expect(await stateOf(node(B, { ...guarded, ...restored(A) }))).toBe("ended");
  });
});
