import { expect, it } from "vitest";
import { shortOfCopies } from "../../src/archive/short-of-copies.ts";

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
