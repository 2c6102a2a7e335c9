import { expect, test } from "vitest";
import { v8PoolFlags } from "../src/v8-pool.ts";

test.each([
  [1, ["--v8-pool-size=1"]],
  [2, ["--v8-pool-size=1"]],
  [4, ["--v8-pool-size=3"]],
  [5, []],
  [64, []],
])("on %i cores, a server gets the flags %j", (cores, flags) => {
  expect(v8PoolFlags(cores, "--use-env-proxy")).toEqual(flags);
});

test("a size in NODE_OPTIONS is not overridden", () => {
  expect(v8PoolFlags(2, "--no-warnings --v8-pool-size=8")).toEqual([]);
});
