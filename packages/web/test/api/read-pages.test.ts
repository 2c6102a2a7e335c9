import { networkProblem } from "@quorumbook/client";
import { expect, test } from "vitest";
import { type ReadPage, readPages } from "../../src/api/read-pages.ts";

const failsAtSecondPage: ReadPage<number> = async (cursor) =>
  cursor === null
    ? { ok: true, index: 1, value: { items: [1, 2], nextCursor: "2" } }
    : { ok: false, problem: networkProblem("cut") };

test("a list with a missing page is a failure, not a shorter list", async () => {
  expect(await readPages(failsAtSecondPage)).toMatchObject({ ok: false });
});

test("no page is read beyond the items that are wanted", async () => {
  expect(await readPages(failsAtSecondPage, 2)).toMatchObject({ value: { items: [1, 2], nextCursor: "2" } });
});
