// @module-tag long
// A short, deterministic run of `npm run trial -- fuzz`.
import { expect, test } from "vitest";
import { budget } from "@quorumbook/test-support/budget";
import { fuzzFiles } from "./files.ts";
import { fuzzWire } from "./wire.ts";

test("corrupt or random bytes are never accepted as a message", async () => {
  const tally = await fuzzWire(1, 5000);
  // A fuzz that reaches nothing would find nothing.
  for (const count of Object.values(tally)) expect(count).toBeGreaterThan(400);
});

test("corruption of a data directory never causes silent data loss", async () => {
  const tries = budget(800, 20_000, 120);
  const { recovered, refused } = await fuzzFiles(1, tries);
  expect(recovered + refused).toBe(tries);
  expect(recovered).toBeGreaterThan(tries / 8);
  expect(refused).toBeGreaterThan((3 * tries) / 8);
});
