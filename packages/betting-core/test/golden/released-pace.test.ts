// @module-tag compatibility
// How much work one entry does is a rule of the book: nodes with different bounds get different digests. Only a large book
// reaches these bounds, and the recorded books are small. A new pace needs a constant of its own, behind a name in `SINCE`.

import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const RELEASED_BOUNDS = [
  "BETS_AT_ONCE = 256",
  "BETS_PER_ENTRY_MAX = 4_096",
  "BETS_PER_GAIN = 32",
  "BETS_PER_MS = 128",
  "BETS_PER_NEW_BET = 3",
  "DECIDED_PER_TICK_MAX = 256",
  "DROPPED_PER_TICK_MAX = 20_000",
  "EXPIRED_PER_TICK_MAX = 256",
  "FIXTURES_PER_TICK = 100",
  "GIVE_WAY_MS = 200",
  "IDS_PER_SLICE = 8_192",
  "LEGS_AT_ONCE = 256",
  "MARKETS_PER_SLICE = 512",
  "MERGED_AT_ONCE = 2",
  "MULTIPLES_PER_SLICE = 256",
  "PICKS_PER_TICK = 5_120",
  "REVIEWED_AT_ONCE = 256",
  "ROWS_AT_ONCE = 1_024",
  "ROWS_AT_ONCE = 16",
  "SINGLES_PER_SLICE = 2_048",
  "STOPS_PER_TICK_MAX = 512",
  "VISITS_PER_TICK = 1_024",
];

test("the released bounds on the work of one entry keep their values", () => {
  const sources = new URL("../../src/", import.meta.url);
  const texts = globSync("**/*.ts", { cwd: sources }).map((file) =>
    readFileSync(new URL(file, sources), "utf8"),
  );
  const changed = RELEASED_BOUNDS.filter((bound) => !texts.some((text) => text.includes(`const ${bound};`)));
  expect(changed).toEqual([]);
});
