// A short, deterministic run of `npm run fuzz`.
import { expect, test } from "vitest";
import { fuzzFiles } from "./files.ts";
import { fuzzWire } from "./wire.ts";

test("corrupt or random bytes are never accepted as a message", async () => {
  const tally = await fuzzWire(1, 5000);
  // A fuzz that reaches nothing would find nothing.
  for (const count of Object.values(tally)) expect(count).toBeGreaterThan(400);
});

test("corruption of a data directory never causes silent data loss", async () => {
  const { recovered, refused } = await fuzzFiles(1, 800);
  expect(recovered + refused).toBe(800);
  expect(recovered).toBeGreaterThan(100);
  expect(refused).toBeGreaterThan(300);
});
