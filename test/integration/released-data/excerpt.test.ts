// @module-tag compatibility
// What any release has stored opens whole. These are the most telling samples, and others.test.ts has the rest.
import { test } from "vitest";
import { isInExcerpt } from "./excerpt.ts";
import { SAMPLES } from "./open-sample.ts";

for (const { release, kind, open } of SAMPLES.filter(isInExcerpt))
  test(`the sample "${kind}" of ${release} opens whole`, { timeout: 300_000 }, open);
