import { type Item, itemOf } from "@quorumbook/server-kit";
import { expect, it } from "vitest";
import { Alarm, MAILS_AN_HOUR_MAX } from "../src/check/alarm.ts";
import { StoreError } from "../src/errors.ts";
import { unixMillis } from "../src/units.ts";

const disk = (free: number) => itemOf("disk-full", `${free} MiB are free.`, "Make room.", "node1");
const feed = itemOf("feed-fails", "It fails.", "Read its log.", "en.1");

function server(turns = new Set<string>()) {
  const world = {
    now: 0,
    addresses: ["ann@example.org"],
    hasDatabase: true,
    found: [] as Item[],
    mails: [] as { subject: string; text: string }[],
  };
  const stored = async <Value>(value: () => Value) => {
    if (!world.hasDatabase) throw new StoreError("STORE_UNAVAILABLE", "away");
    return value();
  };
  const alarm = new Alarm({
    findings: async () => world.found,
    audience: () => stored(() => ({ siteName: "Club", addresses: world.addresses })),
    isMyTurn: (name) => stored(() => turns.size < turns.add(name).size),
    outbox: { post: (mail) => world.mails.push(mail) },
    clock: () => unixMillis(world.now),
    onFailure: () => undefined,
  });
  /** Returns the subjects of the new mails. */
  const sees = async (...looks: Item[][]) => {
    const before = world.mails.length;
    for (world.found of looks) await alarm.look();
    return world.mails.slice(before).map(({ subject }) => subject);
  };
  return { world, sees, turns };
}

it("mails a problem that has lasted, each change, and its end, but no change of its figures", async () => {
  const { sees, world } = server();
  expect(await sees([], [], [disk(9)], [], [itemOf("no-backup", "", "")], [])).toEqual([]);
  expect(await sees([disk(9)], [disk(8)], [disk(7)])).toEqual(["Club: something is wrong with disk"]);
  expect(world.mails[0]!.text).toContain("8 MiB are free.\n  Make room.");
  expect(await sees([disk(7), feed], [feed, disk(7)])).toEqual(["Club: something is wrong with feeds, disk"]);
  expect(await sees([], [], [])).toEqual(["Club: all is well again"]);
});

it("what could not be checked raises no alarm, and does not end one", async () => {
  const { sees } = server();
  const unread = [itemOf("book-unchecked", "The book was not read.", "Look again.")];
  expect(await sees(unread, unread)).toEqual([]);
  await sees([feed], [feed]);
  expect(await sees(unread, unread, unread)).toEqual(["Club: not everything could be checked"]);
  expect(await sees([], [])).toEqual(["Club: all is well again"]);
});

it("mails the admins that it last knew while the database is away", async () => {
  const { sees, world } = server();
  await sees([]);
  world.hasDatabase = false;
  expect(await sees([feed], [feed])).toHaveLength(1);
});

it("tells the first admin who confirms an address what was wrong before", async () => {
  const { sees, world } = server();
  world.addresses = [];
  expect(await sees([feed], [feed])).toEqual([]);
  world.addresses = ["bob@example.org"];
  expect(await sees([feed])).toHaveLength(1);
});

it("two servers send one mail", async () => {
  const one = server();
  const other = server(one.turns);
  expect([...(await one.sees([feed], [feed])), ...(await other.sees([feed], [feed]))]).toHaveLength(1);
});

it("bounds the mails about a fault that comes and goes, and sends the last state later", async () => {
  const { sees, world, turns } = server();
  for (let round = 0; round < MAILS_AN_HOUR_MAX; round++) {
    await sees([feed], [feed], [], []);
    turns.clear();
  }
  expect(await sees([disk(1)], [disk(1)])).toEqual([]);
  expect(world.mails).toHaveLength(MAILS_AN_HOUR_MAX);
  world.now += 3_600_000;
  expect(await sees([disk(1)])).toEqual(["Club: something is wrong with disk"]);
});
