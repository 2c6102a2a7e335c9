// Each break of the previous release is declared in one list, and has its upgrade step in the changelog.
import { readFileSync } from "node:fs";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { expect, test } from "vitest";
import { differencesAt, faultsOfList, mismatchesWithList } from "../check-breaks.ts";

const CHANGELOG = readFileSync(new URL("../../../CHANGELOG.md", import.meta.url), "utf8");

test("each declared break has its step in the changelog", () => {
  expect(faultsOfList(CHANGELOG)).toEqual([]);
});

test("the tests compare with the release before the changelog's newest section", () => {
  expect(CHANGELOG.match(/(?<=^## )\S+/gm)?.[1]).toBe(PREVIOUS_RELEASE);
});

test("a difference passes only if the list names it for that comparison, and only while it exists", () => {
  const list = [{ step: "", differences: { types: ["a is gone", "b is gone"], usage: ["c fails"] } }];
  expect(mismatchesWithList("types", ["a is gone", "b is gone"], list)).toEqual([]);
  expect(mismatchesWithList("types", ["a is gone", "c fails"], list)).toEqual([
    "not declared: c fails",
    "stale in declared-breaks.ts: b is gone",
  ]);
});

test.each([
  ["Call b instead of a", []],
  ["The book is faster", ['is not under "You must" in the newest section: The book is faster']],
  ["Rename the old file", ['is not under "You must" in the newest section: Rename the old file']],
  ["Call b", ["quotes too little of its step: Call b"]],
])("an entry that quotes %j has the faults %j", (step, faults) => {
  const newest = "## 3.0.0\n### You gain\n- The book is faster.\n### You must\n- Call b instead of a.\n";
  const changelog = `# Changelog\n${newest}## 2.0.0\n### You must\n- Rename the old file.\n`;
  expect(faultsOfList(changelog, [{ step, differences: { types: ["a is gone"] } }])).toEqual(faults);
  expect(faultsOfList(changelog, [{ step, differences: {} }])).toEqual([`names no difference: ${step}`]);
});

test("an outcome may gain a field, and every other change is a difference", () => {
  const before = { kept: 1, changed: "a", lost: null, rows: [1], nested: [{ id: 1 }] };
  const now = { kept: 1, changed: "b", added: 2, rows: [1, 2], nested: [{ id: 2, added: 3 }] };
  expect(differencesAt("gave", before, now)).toEqual([
    'gave.changed was "a", is "b"',
    "gave.lost was null, is undefined",
    "gave.rows had 1 items, has 2",
    "gave.nested.0.id was 1, is 2",
  ]);
});
