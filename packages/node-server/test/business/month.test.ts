// @module-tag long
// Today, the reports and the list of customers, against the statements of a month with corrections and an archive.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { GameId } from "@quorumbook/betting-core";
import { waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { HOUR } from "../support/match-day.ts";
import { startMemoryNode, type TestNode } from "../support/memory-node.ts";
import { BEGINS_AT, CUSTOMERS, type Line, Month, NOTHING, TIME_ZONE } from "./month.ts";

type Row = typeof NOTHING & { key: string; name?: string; day: string };

let folder: string;
let node: TestNode;
let month: Month;
let lines: Line[];
const book = () => node.node.services.machine.book;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "quorumbook-month-"));
  node = await startMemoryNode({
    listedUsers: { staff: ["admin"] },
    beginsAt: BEGINS_AT,
    rules: { payments: "cashier", timeZone: TIME_ZONE },
    archive: { folder, policy: { rows: 32 }, pace: { idleMs: 5, slowMs: 20, freeBytesMin: 0 } },
  });
  month = new Month(node);
  await month.play(() => read("today"));
  for (const gameId of [2, 3])
    await waitFor("the first games are archived", () => book().archive.gamesAtRest({ gameId }).length > 0);
  await month.score(2, [9, 0]);
  await month.score(2, [0, 9]);
  lines = month.lines();
});

afterAll(async () => {
  await node.close();
  await rm(folder, { recursive: true });
});

async function read(path: string): Promise<Record<string, unknown>> {
  const { status, body, text } = await node.get(`/api/admin/${path}`, { as: "admin" });
  expect(status, text).toBe(200);
  return body["progress"] === 1 ? body : await read(path);
}

async function allRows(path: string, cursor = ""): Promise<Row[]> {
  const { items, nextCursor } = (await read(path + cursor)) as { items: Row[]; nextCursor: string | null };
  return nextCursor === null ? items : [...items, ...(await allRows(path, `&cursor=${nextCursor}`))];
}

function sumOf(some: readonly Line[]) {
  const sum = { ...NOTHING };
  for (const line of some)
    for (const name of Object.keys(sum) as (keyof typeof sum)[]) sum[name] += line[name] ?? 0;
  return sum;
}

function activeIn(some: readonly Line[]): number {
  return new Set(some.filter(({ bets }) => bets === 1).map(({ groups }) => groups["customer"])).size;
}

describe.each(["as the rows came", "back through the archive"])("counted %s", (way) => {
  beforeAll(async () => {
    for (const timeZone of way === "as the rows came" ? [] : ["UTC", TIME_ZONE]) {
      await month.send("setRules", { timeZone, reason: "Makes the node count again" });
      expect(await read("today")).toMatchObject({ timeZone });
    }
  });

  it("Today agrees with the ledger", async () => {
    const { days, liability } = (await read("today")) as { days: Row[]; liability: object };
    expect([days.length, days[0]!.day, days[29]!.day]).toEqual([30, "2027-03-20", "2027-04-18"]);
    for (const row of days) {
      const own = lines.filter(({ groups }) => groups["day"] === row.day);
      expect(row).toEqual({ day: row.day, ...sumOf(own), customers: activeIn(own) });
    }
    const lossOn = (id: number) =>
      -Math.min(
        ...book()
          .exposure(id as GameId)!
          .outcomes.map(({ result }) => result),
      );
    const largest = [58, 59, 60]
      .map((id) => ({ of: "match", id, name: `Match ${id}`, loss: lossOn(id) }))
      .filter(({ loss }) => loss > 0)
      .toSorted((one, other) => other.loss - one.loss);
    const singles = largest.reduce((sum, { loss }) => sum + loss, 0);
    expect(liability).toEqual({
      singles,
      largest,
      multiples: book().multiples.get(20)!.potentialPayout - 1_200,
    });
  });

  it.each(["day", "sport", "competition", "match", "type", "customer"])(
    "the report by %s does",
    async (by) => {
      for (const [from, to] of [
        ["2027-03-13", "2027-04-04"],
        ["2027-03-13", "2027-03-13"],
        ["2027-01-01", "2027-12-31"],
      ] as const) {
        const inPeriod = lines.filter(
          ({ groups }) => by in groups && groups["day"]! >= from && groups["day"]! <= to,
        );
        const expected = Map.groupBy(inPeriod, ({ groups }) => groups[by]);
        const path = `reports/betting?by=${by}&from=${from}&to=${to}&sort=result&limit=13`;
        const rows = await allRows(path);
        expect(await read(path)).toMatchObject({ sum: sumOf(inPeriod), total: expected.size });
        expect(rows.map(({ result }) => result)).toEqual(
          Array.from(expected.values(), (own) => sumOf(own).result).toSorted((one, other) => other - one),
        );
        for (const { key, name = key, ...figures } of rows) {
          const own = expected.get(name)!;
          expect(figures, name).toEqual({ ...sumOf(own), ...(by === "day" && { customers: activeIn(own) }) });
        }
      }
    },
  );

  it("the list of customers does", async () => {
    const expected = CUSTOMERS.map((userId) => {
      const own = lines.filter(({ groups }) => groups["customer"] === userId);
      const { result, deposits, withdrawals } = sumOf(own);
      const lastBet = Math.max(...own.filter(({ bets }) => bets === 1).map(({ at }) => at));
      return {
        userId,
        result,
        netDeposits: deposits - withdrawals,
        balance: book().account(userId)!.balance,
        lastBet,
      };
    });
    for (const sort of ["balance", "netDeposits", "result", "lastBet"] as const)
      expect(await allRows(`customers?sort=${sort}&order=asc&limit=2`)).toMatchObject(
        expected
          .toSorted((one, other) => one[sort] - other[sort])
          .map(({ lastBet, ...row }) => Object.assign(row, { lastBetAt: new Date(lastBet).toISOString() })),
      );
  });
});

it("deleted records leave the report, which says so, and later days stay as they were", async () => {
  const [all, later] = ["reports/betting?from=2027-01-01", "reports/betting?from=2027-03-25&to=2027-04-15"];
  const before = await read(later);
  node.advance(400 * 24 * HOUR);
  await month.send("expire", { actor: "system" });
  await expect.poll(() => book().archive.next({ rows: 32 })).toBeUndefined();
  const { status, text } = await node.post(
    "/api/admin/archive/forget",
    { before: "2027-03-16T00:00:00Z", reason: "Too old" },
    { as: "admin" },
  );
  expect(status, text).toBe(200);
  expect(await read(all)).toHaveProperty("deletedUntil");
  expect((await allRows(all)).map(({ key }) => key)).not.toContain("2027-03-10");
  expect(await read(later)).toEqual(before);
});
