import type { Answer, Page } from "@quorumbook/client";
import { expect, test } from "vitest";
import { PagedList } from "../../src/stores/paged-list.ts";

const PAGE = 3;

/** A ledger of rows 1 to `count`, served in pages of three, newest first. */
function ledgerOf(count: number) {
  const ledger = { count, asked: [] as (string | null)[], answers: [] as (() => void)[], isHeld: false };
  const list = new PagedList<number>(
    async (cursor) => {
      ledger.asked.push(cursor);
      const from = cursor === null ? ledger.count : Number(cursor);
      if (ledger.isHeld) await new Promise<void>((resolve) => ledger.answers.push(resolve));
      const items = Array.from({ length: Math.min(PAGE, from) }, (_, at) => from - at);
      const value: Page<number> = { items, nextCursor: from > PAGE ? String(from - PAGE) : null };
      return { ok: true, value, index: 1 };
    },
    (row) => row,
  );
  return { ledger, list };
}

test("newer rows come on top of those that were read, also of later pages", async () => {
  const { ledger, list } = ledgerOf(8);
  await list.readNewest();
  await list.readMore();
  ledger.count = 10;
  await list.readNewest();
  expect(list.items.value).toEqual([10, 9, 8, 7, 6, 5, 4, 3]);
  await list.readMore();
  expect(list.items.value).toEqual([10, 9, 8, 7, 6, 5, 4, 3, 2, 1]);
  expect(list.cursor.value).toBeNull();
});

test("the list starts over if more rows arrived than one page holds", async () => {
  const { ledger, list } = ledgerOf(4);
  await list.readNewest();
  ledger.count = 9;
  await list.readNewest();
  await list.readMore();
  expect(list.items.value).toEqual([9, 8, 7, 6, 5, 4]);
});

test("a page that is asked for twice is read once", async () => {
  const { ledger, list } = ledgerOf(9);
  await list.readNewest();
  await Promise.all([list.readMore(), list.readMore()]);
  expect(list.items.value).toEqual([9, 8, 7, 6, 5, 4]);
  expect(ledger.asked).toEqual([null, "6"]);
});

test("a page that arrives after the list started over is dropped", async () => {
  const { ledger, list } = ledgerOf(9);
  await list.readNewest();
  ledger.isHeld = true;
  const late = list.readMore();
  ledger.isHeld = false;
  ledger.count = 20;
  await list.readNewest();
  ledger.answers[0]?.();
  await late;
  expect(list.items.value).toEqual([20, 19, 18]);
  await list.readMore();
  expect(list.items.value).toEqual([20, 19, 18, 17, 16, 15]);
});

test("a failed reading is reported, keeps the rows, and can be repeated", async () => {
  const problem = { code: "no_leader", status: 503, detail: "", facts: {} };
  const answers: Answer<Page<number>>[] = [
    { ok: true, value: { items: [2], nextCursor: "1" }, index: 1 },
    { ok: false, problem },
    { ok: true, value: { items: [1], nextCursor: null }, index: 1 },
  ];
  const list = new PagedList<number>(
    async () => answers.shift() ?? { ok: false, problem },
    (row) => row,
  );
  expect(list.isLoaded.value).toBe(false);
  await list.readNewest();
  await list.readMore();
  expect([list.trouble.value, list.items.value]).toEqual([problem, [2]]);
  await list.readMore();
  expect([list.trouble.value, list.items.value]).toEqual([null, [2, 1]]);
});
