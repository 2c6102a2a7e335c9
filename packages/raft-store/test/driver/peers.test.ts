import { expect, test } from "vitest";
import { peersOf } from "../../src/driver/members/peers.ts";
import { nodeId } from "../../src/units.ts";

const [a, b, c] = [nodeId("a"), nodeId("b"), nodeId("c")];

test("a member is dialled at its configured address and at the one in the options", () => {
  const members = [
    { nodeId: a, address: "a:1" },
    { nodeId: b, address: "b:1" },
    { nodeId: c, address: "c:1" },
  ];
  const named = new Map([
    [a, "a:1"],
    [b, "b:2"],
  ]);
  expect([...peersOf(members, named)]).toEqual([
    [a, ["a:1"]],
    [b, ["b:1", "b:2"]],
    [c, ["c:1"]],
  ]);
});

test("a node in the options is dialled even if it is not a member: it may lead a newer configuration", () => {
  expect([...peersOf([{ nodeId: a, address: "a:1" }], new Map([[b, "b:1"]]))]).toEqual([
    [b, ["b:1"]],
    [a, ["a:1"]],
  ]);
});

test("a node in the options is not dialled once a member has replaced it at its address", () => {
  const [old, successor] = [
    { nodeId: a, address: "x:1" },
    { nodeId: b, address: "x:1" },
  ];
  const named = new Map([[a, "x:1"]]);
  expect([...peersOf([old, successor], named).keys()]).toEqual([a, b]);
  expect([...peersOf([successor], named).keys()]).toEqual([b]);
});
