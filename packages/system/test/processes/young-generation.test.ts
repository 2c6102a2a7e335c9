import { expect, test } from "vitest";
import { youngGenerationFlags } from "../../src/processes/young-generation.ts";

const host = (memoryMiB: number, nodeVersion = "24.0.0") => ({
  env: {},
  memoryBytes: memoryMiB * 2 ** 20,
  nodeVersion,
});

test.each([
  ["part", 8_192, "24.0.0", ["--max-semi-space-size=16"]],
  ["part", 2_048, "24.0.0", ["--max-semi-space-size=16"]],
  ["part", 2_048, "22.18.0", []],
  ["part", 1_024, "26.0.0", []],
  ["small", 1_024, "22.18.0", ["--max-semi-space-size=2"]],
  ["small", 512, "24.0.0", []],
] as const)("the kind %s gets, with %i MiB on Node %s, the flags %j", (kind, memoryMiB, version, flags) => {
  expect(youngGenerationFlags(kind, host(memoryMiB, version))).toEqual(flags);
});

test.each([
  { env: { NODE_OPTIONS: "--no-warnings --max-semi-space-size=64" } },
  { env: { NODE_OPTIONS: "--max_semi_space_size=64" } },
  { flags: ["--min-semi-space-size=64"] },
])("the operator's own size wins: %j", (own) => {
  expect(youngGenerationFlags("small", { ...host(8_192), ...own })).toEqual([]);
});
