import type { Multiple } from "@quorumbook/client";
import { expect, test } from "vitest";
import { MultiplesStore } from "../../src/stores/multiples.ts";

const multiple = (status: Multiple["status"], payout: number | null) =>
  ({ id: 1, status, payout }) as Multiple;

test("a correction opens a multiple again, and a late answer does not", () => {
  const store = new MultiplesStore();
  const told: unknown[] = [];
  store.onSettled = ({ status }, paidBefore) => told.push([status, paidBefore]);
  store.putAll([multiple("open", null)], 10);
  store.putAll([multiple("lost", 0)], 20);
  store.putAll([multiple("open", null)], 10);
  expect(store.all.value[0]?.status).toBe("lost");
  store.putAll([multiple("open", null)], 30);
  expect(told).toEqual([
    ["lost", null],
    ["open", 0],
  ]);
});
