import { expect, test } from "vitest";
import { SafeStorage } from "../../src/api/storage.ts";

const refuse = (): never => {
  throw new Error("refused");
};
const fullWith = (stored: Map<string, string>) =>
  new SafeStorage(() => ({
    getItem: (key) => stored.get(key) ?? null,
    setItem: refuse,
    removeItem: (key) => stored.delete(key),
  }));

test("a blocked storage is replaced by memory", () => {
  const orders = new SafeStorage(refuse).list<number>("orders");
  expect(orders.load()).toEqual([]);
  orders.save([1]);
  expect(orders.load()).toEqual([1]);
});

test("a full storage does not bring back an older value after a reload", () => {
  const stored = new Map([["orders", "[1]"]]);
  const orders = fullWith(stored).list<number>("orders");
  orders.save([2]);
  expect(orders.load()).toEqual([2]);
  expect(fullWith(stored).list("orders").load()).toEqual([]);
});

test.each(["[1", "{}", "null"])("the stored text %s counts as an empty list", (text) => {
  expect(
    fullWith(new Map([["orders", text]]))
      .list("orders")
      .load(),
  ).toEqual([]);
});
