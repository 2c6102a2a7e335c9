import { expect, test } from "vitest";
import { youngGenerationFlags } from "../../src/processes/young-generation.ts";

const host = (memoryMiB: number) => ({
  env: {},
  memoryBytes: memoryMiB * 2 ** 20,
});

test.each([
  ["part", 8_192, ["--max-semi-space-size=16"]],
  ["part", 2_048, ["--max-semi-space-size=16"]],
  ["part", 1_024, []],
  ["small", 1_024, ["--max-semi-space-size=2"]],
  ["small", 512, []],
] as const)("the kind %s gets, with %i MiB, the flags %j", (kind, memoryMiB, flags) => {
  expect(youngGenerationFlags(kind, host(memoryMiB))).toEqual(flags);
});

test.each([
  { env: { NODE_OPTIONS: "--no-warnings --max-semi-space-size=64" } },
  { env: { NODE_OPTIONS: "--max_semi_space_size=64" } },
  { flags: ["--min-semi-space-size=64"] },
])("the operator's own size wins: %j", (own) => {
  expect(youngGenerationFlags("small", { ...host(8_192), ...own })).toEqual([]);
});
