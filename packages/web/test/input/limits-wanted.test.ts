import type { Limits } from "@quorumbook/client";
import { expect, test } from "vitest";
import { limitsWanted } from "../../src/input/limits-wanted.ts";

const NONE: Limits = { deposit: {}, stake: {}, loss: {} };

test("an untouched field sends its latest value, not the one that was shown", () => {
  const shown = { ...NONE, deposit: { day: 100, week: 500 } };
  const latest = { ...NONE, deposit: { day: 50, week: 500 }, loss: { month: 900 } };
  expect(limitsWanted({ ...shown, stake: { day: 20 } }, shown, latest)).toEqual({
    deposit: { day: 50, week: 500 },
    stake: { day: 20 },
    loss: { month: 900 },
  });
});

test("a pending higher limit is kept when another limit changes", () => {
  const pending = { ...NONE, deposit: { day: 300 }, at: "2026-01-02T00:00:00Z" };
  const limits = { ...NONE, deposit: { day: 100 }, pending };
  expect(limitsWanted({ ...NONE, deposit: { day: 300 }, loss: { day: 10 } }, limits, limits)).toEqual({
    deposit: { day: 300 },
    stake: {},
    loss: { day: 10 },
  });
});

test("a changed field is sent, also when it was emptied", () => {
  const shown = { ...NONE, deposit: { day: 100 }, stake: { week: 70 } };
  expect(limitsWanted({ ...NONE, deposit: { day: 80 } }, shown, shown)).toEqual({
    ...NONE,
    deposit: { day: 80 },
  });
});

test("a break from betting continues, unless another one is picked", () => {
  const latest = { ...NONE, excludedUntil: "2026-05-01T00:00:00Z" };
  const picked = { ...NONE, excludedUntil: "2026-06-01T00:00:00Z" };
  expect(limitsWanted(NONE, NONE, latest)).toEqual(latest);
  expect(limitsWanted(picked, NONE, latest)).toEqual(picked);
});
