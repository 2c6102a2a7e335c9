import { expect, test } from "vitest";
import { readTimeZone, zoneUsed } from "../../src/operator/report/report-options.ts";

test("--time-zone means what it did, and an ambiguous name gets a warning", () => {
  const lines: string[] = [];
  const output = { progress: (line: string) => void lines.push(line) };
  const zones = ["europe/rome", "BST"].map((name) => zoneUsed(readTimeZone(name), output));
  expect(zones).toEqual(["Europe/Rome", "Asia/Dhaka"]);
  expect(lines).toEqual([expect.stringMatching(/^Warning: .*BST.*Asia\/Dhaka/)]);
});
