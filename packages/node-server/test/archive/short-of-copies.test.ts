// @module-tag feature
import { expect, it } from "vitest";
import { shortOfCopies, stillToCopy } from "../../src/archive/short-of-copies.ts";

const member = (nodeId: string, has: boolean | "silent", voter = true) => ({
  nodeId,
  voter,
  files: has === "silent" ? undefined : Uint8Array.of(Number(has)),
});

it.each([
  { staying: [true, true], leaving: true, voter: true, refused: false },
  { staying: [true, false], leaving: true, voter: true, refused: true },
  { staying: [true, "silent"], leaving: true, voter: true, refused: true },
  { staying: [true, false], leaving: "silent", voter: true, refused: true },
  { staying: [false, false], leaving: "silent", voter: true, refused: false },
  { staying: [true, false], leaving: false, voter: true, refused: false },
  { staying: [true, false, false], leaving: true, voter: false, refused: true },
  { staying: [true, false, false], leaving: false, voter: false, refused: false },
  { staying: [true, false, false], leaving: "silent", voter: false, refused: false },
  { staying: [], leaving: true, voter: true, refused: false },
] as const)("a file on $staying, and $leaving on the leaving member (voter: $voter)", (row) => {
  const members = [
    ...row.staying.map((has, at) => member(`n${at}`, has)),
    member("x", row.leaving, row.voter),
  ];
  expect(shortOfCopies(members, "x", [0])).toEqual(row.refused ? [0] : []);
});

it("a learner copies all old files before it votes, and those new ones that would be on no majority", () => {
  const holder = (nodeId: string, voter: boolean, files: string) => ({
    nodeId,
    voter,
    files: Uint8Array.from(files, Number),
  });
  const members = [holder("a", true, "011111"), holder("b", true, "011110"), holder("c", false, "001000")];
  expect(stillToCopy(members, "c", [0, 1, 2, 3, 4, 5])).toEqual([1, 5]);
});

it.each([
  { reachable: true, waitsFor: [0] },
  { reachable: false, waitsFor: [] },
])("a learner waits for a silent voter's files only if that voter is reachable ($reachable)", (row) => {
  const members = [{ ...member("a", "silent"), reachable: row.reachable }, member("b", false, false)];
  expect(stillToCopy(members, "b", [0])).toEqual(row.waitsFor);
});
