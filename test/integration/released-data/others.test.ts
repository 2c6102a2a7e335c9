// @module-tag slow
// The samples that excerpt.test.ts leaves out.
import { test } from "vitest";
import { isInExcerpt } from "./excerpt.ts";
import { SAMPLES } from "./open-sample.ts";

for (const { release, kind, open } of SAMPLES.filter((sample) => !isInExcerpt(sample)))
  test(`the sample "${kind}" of ${release} opens whole`, { timeout: 300_000 }, open);
