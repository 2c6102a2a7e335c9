import { expect, test } from "vitest";
import { agreementOf } from "../../src/audit/agreement.ts";

const node = (index: number, value: string, reachable = true) => ({ reachable, digest: { index, value } });

test("nodes are compared at the newest entry that at least two report", () => {
  const all = [node(20, "b"), node(20, "b"), node(20, "b")];
  expect(agreementOf(all)).toEqual({ index: 20, same: true, compared: 3 });
  const behind = [node(20, "b"), node(20, "b"), node(10, "a")];
  expect(agreementOf(behind)).toEqual({ index: 20, same: true, compared: 2 });
  expect(agreementOf([node(20, "b"), node(20, "x"), node(10, "a")])).toMatchObject({ same: false });
});

test("an unreachable node is not compared", () => {
  expect(agreementOf([node(20, "b"), node(20, "b"), node(20, "b", false)])).toMatchObject({ compared: 2 });
  expect(agreementOf([node(20, "b"), node(20, "b", false), { reachable: false, digest: null }])).toBeNull();
});

test("there is no comparison unless two nodes report the same entry", () => {
  expect(agreementOf([node(20, "b"), node(10, "a")])).toBeNull();
  expect(agreementOf([node(0, ""), node(0, "")])).toBeNull();
});
