import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { createBook } from "@quorumbook/betting-core";
import { type AccountsRecord, createBackupKey, encrypt } from "@quorumbook/server-kit";
import { expect, onTestFinished, test, vi } from "vitest";
import { AccountsShipment, type ShippedAccounts } from "../../src/backup/accounts-shipment.ts";
import { BookCopy } from "../../src/backup/book-copy.ts";
import { FolderPlace } from "../../src/backup/places/folder-place.ts";
import { prune } from "../../src/backup/prune.ts";
import { Secrets } from "../../src/backup/secrets.ts";

const DAY = 86_400_000;
const ENCRYPTED = await buffer(encrypt([Buffer.of(1)], [(await createBackupKey()).publicKey]));

/** A leader, and an auth-server whose journal has the batches from `first` to `last`. */
async function leading(more: Partial<ShippedAccounts> = {}) {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-place-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const copy = new BookCopy(new FolderPlace(folder), "0123456789abcdef");
  const auth = { first: 1, last: 1, wholeFrom: 0, canWait: false, status: 200, byHand: 0 };
  let [now, body] = [0, ENCRYPTED];
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const bare = (status: number) => new Response(null, { status });
  async function answer({ pathname, searchParams }: URL, asked: { headers: Record<string, string> }) {
    if (auth.status !== 200) return bare(auth.status);
    if (more.accountsRecord?.()?.loss && "book-accounts-position" in asked.headers) return bare(409);
    const etag = `"${auth.last}-${auth.byHand}"`;
    const journal = { "accounts-up-to": `${auth.last}`, "accounts-whole-from": `${auth.wholeFrom}` };
    const headers = { etag, "content-type": "application/octet-stream", ...journal };
    const data = new Response(body, { headers });
    if (pathname === "/internal/backup") return asked.headers["if-none-match"] === etag ? bare(304) : data;
    const after = Number(searchParams.get("after") ?? auth.first);
    if (after < auth.first) return bare(410);
    if (after === auth.last) return bare(304);
    return auth.canWait && searchParams.has("patient") ? bare(202) : data;
  }
  const secrets = new Secrets(
    [],
    () => ({ clusterId: "c", receiptKey: "k" }),
    new URL("http://auth"),
    answer,
  );
  const book = createBook();
  const wall = { aheadMs: 0 };
  const log = { now: () => now + wall.aheadMs, status: () => ({ commitIndex: 9 }) as never };
  const elect = () => new AccountsShipment({ log, book: () => book, secrets, ...more });
  let shipment = elect();
  const put = vi.spyOn(copy.place, "put");
  const sendChanges = () => shipment.sendChanges(async () => copy);
  /** Lets time pass, runs both jobs, and returns the folders that were written to. */
  async function round(ms = 1) {
    now += ms;
    put.mockClear();
    await sendChanges();
    await shipment.sendWhole(copy);
    return put.mock.calls.map(([name]) => name.split("/")[1]);
  }
  const restart = () => (shipment = elect());
  return {
    copy,
    auth,
    wall,
    shipment,
    restart,
    put,
    round,
    sendChanges,
    empty: () => (body = Buffer.alloc(0)),
  };
}

test("after one whole copy, only changes are sent, and idle accounts ask the place for nothing", async () => {
  const { copy, auth, shipment, round } = await leading();
  expect(await round()).toEqual(["accounts"]);
  const list = vi.spyOn(copy.place, "list");
  for (const ms of [1, 60_000, DAY, DAY]) expect(await round(ms)).toEqual([]);
  auth.last += 1;
  expect([await round(), await round()]).toEqual([["account-changes"], []]);
  expect([list.mock.calls, shipment.completeAt]).toEqual([[], performance.now()]);
});

test("logins are collected for half a minute, and meanwhile the accounts are not complete", async () => {
  const { auth, shipment, round } = await leading();
  await round();
  Object.assign(auth, { last: 2, canWait: true });
  expect([await round(29_999), shipment.completeAt, shipment.waitingSince]).toEqual([[], 1, undefined]);
  expect(await round()).toEqual(["account-changes"]);
});

test("a whole copy follows within a day of any change, also of one that the journal has not seen", async () => {
  const { auth, round } = await leading();
  await round();
  auth.last += 1;
  expect([await round(DAY - 1), await round()]).toEqual([["account-changes"], ["accounts"]]);
  auth.byHand += 1;
  expect([await round(DAY - 1), await round()]).toEqual([[], ["accounts"]]);
});

test("a change that the journal could not name brings one whole copy", async () => {
  const { auth, round } = await leading();
  await round();
  Object.assign(auth, { last: 2, wholeFrom: 2 });
  expect([await round(), await round()]).toEqual([["account-changes", "accounts"], []]);
});

test("a change that the place refuses counts as waiting, until a whole copy makes up for the lost journal", async () => {
  const { auth, shipment, put, round, sendChanges } = await leading();
  await round();
  auth.last = 2;
  put.mockRejectedValueOnce(new Error("away"));
  await expect(round()).rejects.toThrow("away");
  Object.assign(auth, { first: 3, last: 3 });
  await sendChanges();
  expect([shipment.waitingSince, shipment.completeAt]).toEqual([2, 1]);
  expect([await round(), shipment.waitingSince]).toEqual([["accounts"], undefined]);
  auth.last = 4;
  expect(await round()).toEqual(["account-changes"]);
});

test("a change does not wait for the upload of a whole copy", async () => {
  const { copy, auth, shipment, put, sendChanges } = await leading();
  const upload = Promise.withResolvers<void>();
  put.mockReturnValueOnce(upload.promise);
  const whole = shipment.sendWhole(copy);
  await expect.poll(() => put.mock.calls).toHaveLength(1);
  auth.last = 2;
  await sendChanges();
  expect(await Array.fromAsync(copy.accountChanges())).toHaveLength(1);
  upload.resolve();
  await whole;
});

test.each(["accounts", "account-changes"])("a deleted object of %s brings a whole copy", async (folder) => {
  const { copy, auth, shipment, round } = await leading();
  await round();
  auth.last = 2;
  await round();
  await shipment.compareWith(copy);
  expect(await round()).toEqual([]);
  const [name] = await Array.fromAsync(copy.place.list(`${copy.id}/${folder}/`));
  await copy.place.remove([`${copy.id}/${folder}/${name}`]);
  await shipment.compareWith(copy);
  expect(await round()).toEqual(["accounts"]);
});

test("emptied accounts are never stored, and a short silence of auth-server is no failure", async () => {
  const { auth, round } = await leading();
  await round();
  Object.assign(auth, { last: 2, status: 409 });
  expect(await round(5_000)).toEqual([]);
  await expect(round()).rejects.toThrow("has lost the accounts");
});

test("an empty answer is stored neither as the accounts nor as their changes", async () => {
  const { copy, auth, round, empty } = await leading();
  empty();
  await expect(round()).rejects.toThrow("the accounts came as 0 bytes");
  auth.last = 2;
  await expect(round()).rejects.toThrow("the changes of the accounts came as 0 bytes");
  expect(await Array.fromAsync(copy.place.list(""))).toEqual([]);
});

test("a reverted database replaces the newer copy only when that must go for the sake of erasure", async () => {
  let record: AccountsRecord = { position: { baseline: 0 }, revertedAt: [] };
  const { copy, auth, round } = await leading({ accountsRecord: () => record, keepMs: 7 * DAY });
  const kept = async () => {
    await prune(copy, [], performance.now() - 7 * DAY, performance.now(), record.revertedAt);
    return (await copy.accounts()).map(({ at }) => at / DAY);
  };
  await round(DAY);
  record = { ...record, loss: "revocation", revertedAt: [2 * DAY] };
  Object.assign(auth, { first: 5, last: 5 });
  await expect(round(8 * DAY - 1)).rejects.toThrow("keeps its last copy");
  expect(await kept()).toEqual([1]);
  await round(1);
  expect(await kept()).toEqual([9]);
});

test.each([
  ["a new leader's clock is behind", true],
  ["the leader's clock steps back", false],
])("names keep the order of the uploads when %s", async (_, isNewLeader) => {
  const { auth, wall, restart, put, round } = await leading();
  const names: string[] = [];
  const change = async () => {
    auth.last += 1;
    const folders = await round(DAY / 24);
    names.push(...put.mock.calls.map(([name]) => name.split("/")[2]!.slice(0, 16)));
    return folders;
  };
  wall.aheadMs = 365 * DAY;
  await change();
  await change();
  wall.aheadMs = 0;
  if (isNewLeader) restart();
  expect([await change(), await change()]).toEqual([["account-changes", "accounts"], ["account-changes"]]);
  expect(names).toEqual([...new Set(names)].toSorted());
});

test("after a clock that was a year ahead, copies stay for their days, and then go", async () => {
  const { copy, auth, wall, restart, round } = await leading();
  wall.aheadMs = 365 * DAY;
  await round();
  wall.aheadMs = 0;
  restart();
  const stored = () => Array.fromAsync(copy.place.list(`${copy.id}/`));
  const firstSeen = new Map<string, number>();
  for (let day = 1; day <= 20; day++) {
    auth.last += 1;
    await round(DAY);
    for (const name of await stored()) firstSeen.set(name, firstSeen.get(name) ?? day);
    await prune(copy, [], performance.now() - 7 * DAY, performance.now());
    const ages = (await stored()).map((name) => day - (firstSeen.get(name) ?? day));
    expect(Math.max(...ages)).toBe(Math.min(day - 1, 7));
  }
});

test("a clock that was wrongly behind for a while costs no copy", async () => {
  const { copy, auth, wall, round } = await leading();
  wall.aheadMs = 400 * DAY;
  for (; auth.last <= 3; auth.last++) await round(DAY);
  for (const now of [DAY, 403 * DAY]) await prune(copy, [], now - 7 * DAY, now);
  expect(await copy.accounts()).toHaveLength(3);
  expect(await Array.fromAsync(copy.place.list(`${copy.id}/account-times/`))).toEqual([]);
});

test("a heartbeat may claim only what has arrived", async () => {
  const { auth, shipment, put, round } = await leading();
  expect(shipment.stored).toBeUndefined();
  await round();
  expect(shipment.stored).toEqual({ copyAt: 1, batch: 1, index: 9 });
  auth.last = 2;
  put.mockRejectedValueOnce(new Error("away"));
  await expect(round()).rejects.toThrow("away");
  expect(shipment.stored?.batch).toBe(1);
  await round();
  expect(shipment.stored?.batch).toBe(2);
});
