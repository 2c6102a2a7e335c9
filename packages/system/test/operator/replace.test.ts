// @module-tag feature
// `restore --replace` against the nodes of a living book, in simulated time.
import { expect, test } from "vitest";
import { MemoryPlace } from "../../../node-server/test/support/memory-place.ts";
import {
  SITE_KEY,
  type SiteOptions,
  simulatedSite,
  simulateTime,
} from "../../../node-server/test/support/simulated-site.ts";
import { takingAddress } from "../../src/operator/backup/take-address.ts";

const A = "a".repeat(16);

async function idleSite(options?: SiteOptions) {
  const time = simulateTime();
  const place = new MemoryPlace();
  const site = simulatedSite(place, A, options);
  await time.pass(200_000);
  const said: string[] = [];
  const progress = (line: string) => void said.push(line);
  const takeover = { place, key: SITE_KEY, from: A, replaces: true, startsNow: true, progress };
  /** @returns the last entry that the restore has read */
  const replace = (meanwhile?: () => unknown, restore = async () => site.log.commitIndex) =>
    time.during(takingAddress(takeover, restore), meanwhile);
  const takesBets = () => site.nodes.map((_, number) => site.bet(number));
  return { time, place, site, said, takeover, replace, takesBets };
}

test("restore refuses an idle book that lives", async () => {
  const { time, takeover } = await idleSite();
  await expect(time.during(takingAddress({ ...takeover, replaces: false }, async () => 0))).rejects.toThrow(
    "is still running",
  );
});

test.each([
  ["idle", false],
  ["busy", true],
])("--replace loses no bet of a book that is %s", async (_, isBusy) => {
  const { site, said, replace, takesBets } = await idleSite();
  const restored = await replace(() => isBusy && takesBets());
  expect([takesBets(), site.log.commitIndex]).toEqual([[false, false, false], restored]);
  expect(said.join("\n")).not.toContain("may be lost");
});

test("a node that the leader cannot hear has stopped too", async () => {
  const { site, replace, takesBets } = await idleSite();
  site.nodes[2]!.faults.isCutOff = true;
  await replace();
  expect(takesBets()).toEqual([false, false, false]);
});

test("--replace gives up while one node cannot read the mark, and the book goes on", async () => {
  const { time, site, replace, takesBets } = await idleSite();
  site.nodes[2]!.faults.lacksStore = true;
  await expect(replace()).rejects.toThrow("has not confirmed that all its nodes have stopped");
  await time.pass(6_000);
  expect(takesBets()).toEqual([true, true, true]);
});

test("--replace gives up while the backup lacks entries", async () => {
  const { replace } = await idleSite({ completeAgoMs: () => performance.now() });
  await expect(replace()).rejects.toThrow("could lose bets");
});

test("a book that dies while it is replaced is restored with a warning", async () => {
  const { place, site, said, replace } = await idleSite();
  await replace(() => place.objects.has(`books/${A}.ended`) && site.burn());
  expect(said.at(-1)).toContain("may be lost");
});
