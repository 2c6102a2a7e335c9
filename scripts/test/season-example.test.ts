// @module-tag feature
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { seasonMatches } from "../../examples/season/matches.ts";
import { readSeason } from "../../test/trials/season/read-season.ts";

test("the examples read the same season as the trial does", async () => {
  expect(seasonMatches()).toEqual(await readSeason());
});

test.each([
  [
    "2023-08-11,A,B,,",
    "2023-08-11,A,B,5000,3000,2000",
    '24.csv, line 2: must end with 2 whole numbers, not ","',
  ],
  [
    "2023-08-11,A,B,P,P",
    "2023-08-11,A,B,5000,3000,2000",
    '24.csv, line 2: must end with 2 whole numbers, not "P,P"',
  ],
  ["2023-08-11,A,B,1,0", "2023-08-11,B,A,5000,3000,2000", "must have A v B on 2023-08-11 in the same line"],
  ["2023-08-11,A,B,1,0", "2023-08-11,A,B,50,30,20", "prior.csv, line 2: the chances must sum to 10000"],
])("the examples refuse the result %s with the chances %s", (result, chances, message) => {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-season-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "premier-league-2023-24.csv"), `head\n${result}\n`);
  writeFileSync(join(folder, "premier-league-2023-24-prior.csv"), `head\n${chances}\n`);
  expect(() => seasonMatches(folder)).toThrow(message);
});
